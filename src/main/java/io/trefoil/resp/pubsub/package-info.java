/// The commands of pub/sub and of Sentinel. Both are broadcasts to all nodes.
package io.trefoil.resp.pubsub;
