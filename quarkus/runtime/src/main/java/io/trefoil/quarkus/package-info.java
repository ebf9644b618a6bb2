/** What a Quarkus application can inject beside the blocking client (docs/guides/quarkus.md). */
package io.trefoil.quarkus;
