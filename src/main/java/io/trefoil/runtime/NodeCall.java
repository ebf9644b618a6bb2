package io.trefoil.runtime;

import io.opentelemetry.context.Context;
import io.trefoil.core.machine.Command;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.operation.ClientRequest;
import io.trefoil.core.operation.ListRequest;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.runtime.view.AdminCommand;
import io.trefoil.runtime.view.BulkOperation;
import io.trefoil.runtime.view.PreviewView.Change;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/// Calls from the facade to the verticle that hosts the node, over the event bus. Objects are
/// passed by reference, because all of them are immutable. A single operation is an [OperationCall]
/// instead.
public sealed interface NodeCall {

  /// Wait for fresh reports of the members; the answer is `true`.
  record GatherReports() implements NodeCall {}

  /// Describe the cluster; the answer is a [ClusterView].
  record DescribeCluster() implements NodeCall {}

  /// Describe the ring; the answer is a [RingView].
  record DescribeRing() implements NodeCall {}

  /// Asks for the `RoutesView`.
  record DescribeRoutes() implements NodeCall {}

  /// Sum up the operations of all members; the answer is a `StatsView`.
  record DescribeStats() implements NodeCall {}

  /// Tell what has happened after the line with this id; the answer is a `TimelineView`.
  record DescribeTimeline(long after) implements NodeCall {}

  /// Put an admin command on the timeline; there is no answer.
  record NoteAdminCommand(AdminCommand command, CommandResult result) implements NodeCall {}

  /// Sum up the traffic of all members; the answer is a `TrafficView`.
  record DescribeTraffic() implements NodeCall {}

  /// Put a bulk operation on the timeline; there is no answer.
  record NoteBulkOperation(BulkOperation operation) implements NodeCall {}

  /// Describe a key; the answer is a [KeyView].
  record ExplainKey(Key key) implements NodeCall {}

  /// A snapshot, a count or a page of a restore; the answer is an `Outcome`.
  record Query(ClientRequest request) implements NodeCall {}

  /// List keys; the answer is a [KeysView].
  record ListKeys(ListRequest request) implements NodeCall {}

  /// Carry out many independent operations at once; the answer is an array of `Outcome`s in the
  /// same order.
  ///
  /// @param parent the trace that they belong to
  record ExecuteAll(List<Request> requests, Source source, Context parent) implements NodeCall {}

  /// Tell a watcher of changes until [Unwatch]; the answer is the watch's number, a `Long`.
  ///
  /// @param position where the watcher is, as it was told; empty to begin now
  /// @param values whether it wants the new values
  /// @param timeoutMillis how long it waits for the beginning
  /// @param context where the watcher is called
  record Watch(
      WatchedKeys keys,
      Optional<String> position,
      boolean values,
      long timeoutMillis,
      io.vertx.core.Context context,
      Consumer<WatchEvent> watcher)
      implements NodeCall {}

  /// Send a request to all members; the answer is a `BroadcastResult`.
  record Broadcast(Value request) implements NodeCall {}

  /// End a watch; the answer is its number.
  record Unwatch(long number) implements NodeCall {}

  /// Compute what a change of members would move; the answer is a [PreviewView], [PreviewView#NONE]
  /// if there is no map or no member has the leaver's name.
  record PreviewChange(Change change) implements NodeCall {}

  /// Carry out an operator's command; the answer is a [CommandResult].
  ///
  /// @param command makes the command, given its number
  /// @param millis how long to wait for an answer
  record RunCommand(LongFunction<Command> command, long millis) implements NodeCall {}

  /// Tell the other nodes that this node stops; the answer is whether it leaves the cluster for
  /// good.
  record AnnounceDeparture() implements NodeCall {}
}
