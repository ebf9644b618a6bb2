/// The pages of backups and restores: `/v1/snapshots` and `/v1/kv:ingest`.
package io.trefoil.api.snapshot;
