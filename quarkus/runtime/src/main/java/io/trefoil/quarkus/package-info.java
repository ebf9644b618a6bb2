/// What a Quarkus application can inject beside the blocking client (docs/guides/quarkus.md).
///
/// The Quarkus extension wraps the ordinary client, so that the rules for safe retries exist only
/// once.
@NullMarked
package io.trefoil.quarkus;

import org.jspecify.annotations.NullMarked;
