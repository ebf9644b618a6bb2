/**
 * Any request to any node, with failover. The typed API is built on {@link
 * io.trefoil.client.http.Transport}; applications need it only for requests about the cluster.
 */
package io.trefoil.client.http;
