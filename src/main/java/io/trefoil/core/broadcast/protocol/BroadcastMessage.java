package io.trefoil.core.broadcast.protocol;

import io.trefoil.core.model.Value;
import java.util.List;

/// A batch of requests on its way to one node, or its answers on the way back.
public sealed interface BroadcastMessage {

  /// The most requests in a batch. With that many, the largest answers still fit into a packet.
  int MAX_ITEMS = 64;

  /// The request that a host hears in place of requests that were lost. No other request is empty.
  Value GAP = Value.of(new byte[0]);

  /// The run of the node that sent the requests.
  long run();

  /// The number of the batch, which rises during that run.
  long batch();

  /// The requests in their order, or one answer for each.
  List<Value> items();

  /// Is repeated unchanged until it is answered or given up.
  record Requests(long run, long batch, List<Value> items) implements BroadcastMessage {}

  /// Answers [Requests].
  record Answers(long run, long batch, List<Value> items) implements BroadcastMessage {}
}
