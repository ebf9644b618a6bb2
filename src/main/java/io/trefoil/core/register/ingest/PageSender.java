package io.trefoil.core.register.ingest;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Backoff;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.InitialValue;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.IngestRequest;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.RegisterAlarm.PageDue;
import io.trefoil.core.register.protocol.RegisterMessage.Ingest;
import io.trefoil.core.register.protocol.RegisterMessage.Ingested;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.ring.ReplicaSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.random.RandomGenerator;

/// The coordinator's side of a restore by pages
/// (docs/internals/transactions.md#restoring-by-pages). A page goes through three phases, each of
/// which needs the answer of every node that it asks:
/// 1. All voters of the cluster confirm that they have this node's map, which is closed.
/// 2. The other voters store their parts.
/// 3. This node stores its own. It comes last, because it may have been frozen since phase 1.
///
/// So a node that has missed the opening stores nothing ([Rule#INGEST_UNDER_ONE_MAP]).
public final class PageSender {

  private static final Backoff BACKOFF = new Backoff(500_000_000, 2_000_000_000);
  private static final long TIMEOUT_NANOS = IngestRequest.TIMEOUT_MILLIS * 1_000_000;

  private final NodeId self;
  private final ClusterDirectory directory;
  private final HybridClock clock;
  private final RandomGenerator random;
  private final Set<Rule> rules;

  /// The pages under way, by the number that the messages of their present phase have.
  private final Map<Long, OpenPage> open = new LinkedHashMap<>();

  private static final class OpenPage {
    final long requestNumber;
    final long beganNanos;

    /// The unanswered questions of the present phase, and the questions of the later ones.
    final Queue<Map<NodeId, Ingest>> phases = new ArrayDeque<>();

    boolean isAlone = true;

    OpenPage(long requestNumber, long beganNanos) {
      this.requestNumber = requestNumber;
      this.beganNanos = beganNanos;
    }
  }

  public PageSender(
      NodeId self,
      ClusterDirectory directory,
      HybridClock clock,
      RandomGenerator random,
      Set<Rule> rules) {
    this.self = self;
    this.directory = directory;
    this.clock = clock;
    this.random = random;
    this.rules = rules;
  }

  /// Begins a page. The request gets exactly one reply.
  public void begin(long requestNumber, IngestRequest request, RegisterTurn turn) {
    Map<NodeId, List<InitialValue>> voters = new LinkedHashMap<>();
    boolean isPossible = directory.isClosed() && clock.knowsTime(turn.now());
    for (int partition = 0; isPossible && partition < directory.partitions(); partition++) {
      ReplicaSet set = directory.replicaSet(partition).orElseThrow();
      isPossible = !set.isMoving() && set.absent().isEmpty();
      set.old().forEach(voter -> voters.putIfAbsent(voter, List.of()));
    }
    if (!isPossible) {
      turn.reply(requestNumber, new Outcome.PageRefused());
      return;
    }
    var page = new OpenPage(requestNumber, turn.nanos());
    Ballot ballot = Ballot.initial(random.nextLong(), clock.wallMillis(turn.now()));
    Map<NodeId, List<InitialValue>> others = partsOf(request.values());
    Map<NodeId, List<InitialValue>> own = new LinkedHashMap<>(others);
    own.keySet().removeIf(voter -> !voter.equals(self));
    others.remove(self);
    boolean isFenced = rules.contains(Rule.INGEST_UNDER_ONE_MAP);
    for (var parts : isFenced ? List.of(voters, others, own) : List.of(own, others)) {
      long number = random.nextLong();
      Map<NodeId, Ingest> phase = new LinkedHashMap<>();
      parts.forEach(
          (voter, part) ->
              phase.put(
                  voter, new Ingest(number, request.restore(), directory.epoch(), ballot, part)));
      page.phases.add(phase);
    }
    advance(page, turn);
  }

  private Map<NodeId, List<InitialValue>> partsOf(List<InitialValue> values) {
    Map<NodeId, List<InitialValue>> parts = new LinkedHashMap<>();
    for (InitialValue value : values) {
      for (NodeId voter :
          directory.replicaSet(directory.partitionOf(value.key())).orElseThrow().old()) {
        parts.computeIfAbsent(voter, _ -> new ArrayList<>()).add(value);
      }
    }
    return parts;
  }

  /// Begins the next phase that asks somebody, or replies if there is none.
  private void advance(OpenPage page, RegisterTurn turn) {
    page.phases.removeIf(Map::isEmpty);
    if (page.phases.isEmpty()) {
      turn.reply(page.requestNumber, new Outcome.PageStored(page.isAlone));
    } else {
      long number = page.phases.element().values().iterator().next().number();
      open.put(number, page);
      due(number, turn);
    }
  }

  /// Asks the voters that have not answered, or gives up if one is down or the time is over.
  public void due(long number, RegisterTurn turn) {
    OpenPage page = open.get(number);
    Map<NodeId, Ingest> unanswered = page.phases.element();
    long waited = turn.nanos() - page.beganNanos;
    if (waited >= TIMEOUT_NANOS || !unanswered.keySet().stream().allMatch(directory::isReachable)) {
      refuse(number, turn);
    } else {
      unanswered.forEach((voter, question) -> turn.send(directory.peer(voter), question));
      long next = Math.min(waited + BACKOFF.afterNanos(waited), TIMEOUT_NANOS);
      turn.wakeAt(new PageDue(number), page.beganNanos + next);
    }
  }

  /// Takes a voter's answer. A late or repeated one is ignored.
  public void heard(NodeId voter, Ingested answer, RegisterTurn turn) {
    OpenPage page = open.get(answer.number());
    Ingest question = page == null ? null : page.phases.element().remove(voter);
    if (question == null) {
      return;
    }
    page.isAlone &= answer.isAlone();
    boolean isStored =
        answer.isStored() && answer.checksum() == InitialValue.checksum(question.values());
    if (!isStored && rules.contains(Rule.INGEST_AT_ALL_VOTERS)) {
      refuse(answer.number(), turn);
    } else if (page.phases.element().isEmpty()) {
      advance(endPhase(answer.number(), turn), turn);
    }
  }

  private void refuse(long number, RegisterTurn turn) {
    turn.reply(endPhase(number, turn).requestNumber, new Outcome.PageRefused());
  }

  private OpenPage endPhase(long number, RegisterTurn turn) {
    turn.cancel(new PageDue(number));
    return open.remove(number);
  }
}
