/**
 * Any request to any node, with failover. The typed API is built on {@link
 * io.trefoil.client.http.Transport}. This package is internal.
 */
@NullMarked
package io.trefoil.client.http;

import org.jspecify.annotations.NullMarked;
