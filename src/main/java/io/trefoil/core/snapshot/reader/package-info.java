/// Reads the pages of a snapshot for clients.
package io.trefoil.core.snapshot.reader;
