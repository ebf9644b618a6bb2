package io.trefoil.core.listing;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.listing.client.KeyLister;
import io.trefoil.core.listing.client.SummaryCounter;
import io.trefoil.core.listing.protocol.ListingAlarm;
import io.trefoil.core.listing.protocol.ListingMessage;
import io.trefoil.core.listing.protocol.ListingTurn;
import io.trefoil.core.listing.server.KeyServer;
import io.trefoil.core.listing.server.SummaryServer;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Machine;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.machine.Sink;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.operation.CountRequest;
import io.trefoil.core.operation.IngestRequest;
import io.trefoil.core.operation.ListRequest;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.SnapshotRequest;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.ReplicaDamage;
import java.util.Set;

/// The state machine for listings (docs/internals/watch.md#listings). It plays two roles: a
/// [KeyLister] answers each [ListRequest] of this node's clients with one page, and a [KeyServer]
/// tells listing nodes which keys this node holds. [SummaryCounter] and [SummaryServer] do the same
/// for a [CountRequest].
public final class ListingMachine implements Machine<ListingMessage, ListingAlarm, Void> {

  private final KeyLister lister;
  private final KeyServer server;
  private final SummaryCounter counter;
  private final SummaryServer summaries;
  private long requestIds;

  /// @param run a number that only this run of the node has
  /// @param directory the voters of each partition
  /// @param replicas this node's replicas
  /// @param clock decides which values have expired
  public ListingMachine(
      NodeId self,
      long run,
      ClusterDirectory directory,
      ReplicaDamage replicas,
      HybridClock clock,
      Set<Rule> rules) {
    this.lister = new KeyLister(run, directory, clock, rules);
    this.server = new KeyServer(() -> ++requestIds, directory, replicas, rules);
    this.counter = new SummaryCounter(self, run, directory);
    this.summaries = new SummaryServer(() -> ++requestIds, directory, replicas, clock, rules);
  }

  @Override
  public void on(
      Input<ListingMessage, ListingAlarm> input,
      Now now,
      Sink<ListingMessage, ListingAlarm, Void> out) {
    ListingTurn turn = new ListingTurn(now, out);
    switch (input) {
      case Input.Heard(Peer from, ListingMessage.ListKeys question) ->
          server.asked(from, question, turn);
      case Input.Heard(Peer from, ListingMessage.HeldKeys keys) -> lister.heard(from, keys, turn);
      case Input.Fired(ListingAlarm.RepeatDue(long number), _) -> lister.due(number, turn);
      case Input.Heard(Peer from, ListingMessage.Summarize question) ->
          summaries.asked(from, question, turn);
      case Input.Heard(Peer from, ListingMessage.Summaries answer) ->
          counter.heard(from.id(), answer, turn);
      case Input.Fired(ListingAlarm.CountDue(long number), _) -> counter.conclude(number, turn);
      case Input.Scanned(long requestId, var registers, boolean last)
          when summaries.awaits(requestId) ->
          summaries.scanned(requestId, registers, last, turn);
      case Input.Unreadable(long requestId, int partition) when summaries.awaits(requestId) ->
          summaries.unreadable(requestId, partition, turn);
      case Input.Scanned(long requestId, var registers, boolean last) ->
          server.scanned(requestId, registers, last, turn);
      case Input.Unreadable(long requestId, int partition) ->
          server.unreadable(requestId, partition, turn);
      case Input.Asked(long number, ListRequest request, _) -> lister.begin(number, request, turn);
      case Input.Asked(long number, CountRequest request, _) ->
          counter.begin(number, request, turn);
      case Input.Told(Notice.MapAdopted _) -> lister.mapAdopted(turn);
      case Input.Told(Notice _) -> {
        // Listings depend on the map alone.
      }
      case Input.Persisted<?, ?> _,
          Input.Fetched<?, ?> _,
          Input.Asked(_, SnapshotRequest _, _),
          Input.Asked(_, IngestRequest _, _),
          Input.Asked(_, Request _, _) ->
          Check.that(false, "listings only scan the disk, and serve no single keys");
    }
  }
}
