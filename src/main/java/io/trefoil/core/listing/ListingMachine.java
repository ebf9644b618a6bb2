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
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.model.table.ViewWrite;
import io.trefoil.core.operation.CountRequest;
import io.trefoil.core.operation.IngestRequest;
import io.trefoil.core.operation.ListRequest;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.SnapshotRequest;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.ReplicaChecksums;
import io.trefoil.core.register.protocol.ReplicaDamage;
import java.util.Set;

/// The state machine for listings (docs/internals/watch.md#listings). It plays two roles: a
/// [KeyLister] answers each [ListRequest] of this node's clients with one page, and a [KeyServer]
/// tells listing nodes which keys this node holds. [SummaryCounter] and [SummaryServer] do the same
/// for a [CountRequest].
public final class ListingMachine implements Machine<ListingMessage, ListingAlarm, ViewWrite> {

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
      long run,
      ClusterDirectory directory,
      ReplicaDamage replicas,
      ReplicaChecksums checksums,
      HybridClock clock,
      Set<Rule> rules) {
    this.lister = new KeyLister(run, directory, clock, rules);
    this.server = new KeyServer(() -> ++requestIds, directory, replicas, rules);
    this.counter = new SummaryCounter(run, directory, clock);
    this.summaries = new SummaryServer(() -> ++requestIds, directory, checksums, rules);
  }

  @Override
  public void on(
      Input<ListingMessage, ListingAlarm> input,
      Now now,
      Sink<ListingMessage, ListingAlarm, ViewWrite> out) {
    ListingTurn turn = new ListingTurn(now, out);
    switch (input) {
      case Input.Heard(Peer from, ListingMessage.ListKeys question) ->
          server.asked(from, question, turn);
      case Input.Heard(Peer from, ListingMessage.HeldKeys keys) -> lister.heard(from, keys, turn);
      case Input.Fired(ListingAlarm.RepeatDue(long number), _) -> lister.due(number, turn);
      case Input.Heard(Peer from, ListingMessage.Count question) ->
          summaries.asked(from, question, turn);
      case Input.Heard(Peer from, ListingMessage.Summarize question) ->
          turn.send(from, ListingMessage.Summaries.none(question.number()));
      case Input.Heard(_, ListingMessage.Counting(long number)) -> counter.goOn(number, turn);
      case Input.Heard(Peer from, ListingMessage.Summaries answer) ->
          counter.heard(from.id(), answer, turn);
      case Input.Fired(ListingAlarm.CountDue(long number), _) -> counter.conclude(number, turn);
      case Input.Scanned(long requestId, ScanPage(_, _, var sums)) when sums.isPresent() ->
          summaries.scanned(requestId, sums.get(), turn);
      case Input.Scanned(long requestId, ScanPage(var registers, boolean last, _)) ->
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
          Check.that(false, "listings wait for no write, and serve no single keys");
    }
  }
}
