package io.trefoil.runtime;

import io.opentelemetry.context.Context;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Now;
import io.trefoil.core.operation.ClientRequest;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import java.util.List;
import java.util.function.Consumer;

/// The inputs of the node, for use on its event loop. The package `host` implements them, and
/// depends on this package, not the reverse.
public interface RunningNode {

  /// Gives the node a notice.
  void deliver(Notice notice);

  /// Gives the node a request that belongs to no trace.
  ///
  /// @param client takes the outcome, once; an unknown one if the node ends first
  void execute(ClientRequest request, Consumer<Outcome> client);

  /// Gives the node requests in their order and in one iteration of the event loop, so that they
  /// share packets and syncs.
  ///
  /// @param client takes the outcomes, in the same order
  void executeAll(
      List<Request> requests, Source source, Context parent, Consumer<Outcome[]> client);

  /// The time, as the node is told it.
  Now now();
}
