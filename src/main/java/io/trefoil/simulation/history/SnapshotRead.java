package io.trefoil.simulation.history;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.OperationList;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// What a snapshot has shown of some keys.
///
/// It must be what a read could find after a power cut at some moment while the snapshot was taken.
/// So it is checked against the history up to that moment, in which the open calls have unknown
/// outcomes. It is not part of the whole history, because it may show a write that the cluster has
/// later abandoned.
///
/// @param coordinator the number of the node that took it
/// @param asked when the snapshot was asked for
/// @param taken when the client got its id
public record SnapshotRead(
    int coordinator, CallTime asked, CallTime taken, SequencedMap<Key, Optional<Record>> records) {

  private static final int CLIENT = 3_000;

  /// Checks the snapshot. Of the moments between two answers only the last is tried, because it
  /// allows the most.
  ///
  /// @param groups from [History#byGroup]
  /// @return a report if no moment explains it
  public Optional<String> violation(Map<Set<Key>, List<ClientCall>> groups, long clockErrorMillis) {
    List<ClientCall> calls =
        groups.entrySet().stream()
            .filter(group -> !Collections.disjoint(group.getKey(), records.keySet()))
            .flatMap(group -> group.getValue().stream())
            .toList();
    Function<CallTime, Optional<String>> check =
        cut -> Linearizability.violation(records.keySet(), cutAt(cut, calls), clockErrorMillis);
    Stream<CallTime> earlier =
        calls.stream()
            .flatMap(call -> call.returned().stream())
            .map(ClientCall.Return::at)
            .filter(at -> asked.before(at) && at.before(taken));
    return check.apply(taken).filter(_ -> earlier.map(check).allMatch(Optional::isPresent));
  }

  private List<ClientCall> cutAt(CallTime cut, List<ClientCall> calls) {
    Stream<ClientCall> before =
        calls.stream().filter(call -> call.invoked().before(cut)).map(call -> call.asOf(cut));
    return Stream.concat(before, Stream.of(readAt(cut))).toList();
  }

  /// The read comes after all answers, but its expiries may be judged at any time of the request.
  private ClientCall readAt(CallTime cut) {
    var read =
        new OperationList(
            records.keySet().stream()
                .map(key -> Request.of(new Operation.Get(key, Consistency.LINEARIZABLE)))
                .toList());
    var found =
        new Outcome.Transacted(
            records.values().stream().<Outcome>map(Outcome.Found::new).toList(), true);
    var invoked = new CallTime(cut.order(), asked.nanos());
    return new ClientCall(CLIENT, coordinator, read, 0, 0, invoked, Optional.empty(), List.of())
        .returning(new CallTime(cut.order() + 1, taken.nanos()), found);
  }
}
