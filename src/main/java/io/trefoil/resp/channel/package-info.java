/// The subscriptions at this node, and the delivery of messages to them.
package io.trefoil.resp.channel;
