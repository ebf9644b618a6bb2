/** What a Quarkus application can inject beside the blocking client (docs/guides/quarkus.md). */
@NullMarked
package io.trefoil.quarkus;

import org.jspecify.annotations.NullMarked;
