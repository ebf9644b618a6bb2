package io.trefoil.core.map.council;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.consensus.CouncilPaxos;
import io.trefoil.core.map.consensus.DurabilityBarrier;
import io.trefoil.core.map.consensus.LeaseGrants;
import io.trefoil.core.map.consensus.MapTurn;
import io.trefoil.core.map.consensus.Outbox;
import io.trefoil.core.map.planner.JoinTracker;
import io.trefoil.core.map.planner.LivenessSnapshot;
import io.trefoil.core.map.planner.LivenessTracker;
import io.trefoil.core.map.planner.MapPlanner;
import io.trefoil.core.map.planner.MapPlanner.Absences;
import io.trefoil.core.map.planner.PendingAdminCommands;
import io.trefoil.core.map.planner.PlannerInput;
import io.trefoil.core.map.planner.ReplicaReports;
import io.trefoil.core.map.planner.ReplicationAudit;
import io.trefoil.core.map.planner.StopReservations;
import io.trefoil.core.map.planner.TargetSets;
import io.trefoil.core.map.planner.VersionPlanner;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage.Answered;
import io.trefoil.core.map.protocol.MapMessage.ChangeStatus;
import io.trefoil.core.map.protocol.MapMessage.Force;
import io.trefoil.core.map.protocol.MapMessage.MayStop;
import io.trefoil.core.map.protocol.MapMessage.OfCouncil;
import io.trefoil.core.map.protocol.MapMessage.Open;
import io.trefoil.core.map.protocol.MapMessage.Outdated;
import io.trefoil.core.map.protocol.MapMessage.Replicate;
import io.trefoil.core.map.protocol.MapMessage.Report;
import io.trefoil.core.map.protocol.MapMessage.ReportAnswer;
import io.trefoil.core.map.protocol.MapMessage.Survey;
import io.trefoil.core.map.protocol.MapMessage.Surveyed;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.map.protocol.NodeView;
import io.trefoil.core.map.protocol.PersistedVotes;
import io.trefoil.core.map.protocol.ReplicationHealth;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.PartitionCondition;
import io.trefoil.core.model.Peer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// This node as a member of the council, if the map in force lists it there. It votes on the next
/// map, collects reports and grants leases. The steward also proposes the next map.
public final class Council {

  /// A member that accepted a proposal leaves it to the steward to finish it for at least this
  /// long.
  private static final Duration DEFERENCE = Duration.ofSeconds(2);

  /// Steps of moving partitions wait this long to go into one map, unless all moves are ready. Each
  /// new map has a cost on every node: it is stored, sent and compared, and open operations on its
  /// partitions start again.
  private static final Duration GATHERING = Duration.ofSeconds(2);

  private final NodeId self;
  private final Duration lease;
  private final NodeView view;
  private final Outbox outbox;
  private final RandomGenerator random;
  private final LeaseGrants grants;
  private final CouncilPaxos paxos;
  private final MapPlanner planner;
  private final TargetSets targets = new TargetSets();
  private final JoinTracker joins;
  private final ReplicaReports reports = new ReplicaReports();
  private final LivenessTracker livenessTracker = new LivenessTracker();
  private final PendingAdminCommands pendingCommands = new PendingAdminCommands();
  private final StopReservations reservations = new StopReservations();
  private final AnsweredCommands answeredCommands = new AnsweredCommands();
  private final Nonce nonce;
  private final RollbackDetector stores;
  private final Set<Rule> rules;
  private Optional<ClusterMap> map = Optional.empty();
  private LivenessSnapshot snapshot = LivenessSnapshot.EMPTY;
  private ReplicationAudit.Findings health = ReplicationAudit.Findings.NONE;
  private Optional<AuditInput> lastAudit = Optional.empty();

  /// The absences with which no change was due; empty if the audit's input has changed since.
  private Optional<Absences> nothingDueWith = Optional.empty();

  private long inForceNanos;

  /// Since when this node has been on the council.
  private long seatedNanos;

  /// The members that have not reported to this node for the length of a lease, although this node
  /// was on the council all that time.
  private Set<NodeId> unheard = Collections.emptySet();

  /// The time from which this member finishes the proposal that it accepted; empty if there is
  /// none.
  private Optional<Long> finishNanos = Optional.empty();

  /// Everything that an audit depends on, and the next map apart from time.
  ///
  /// @param alive the members that are alive
  /// @param full those of them whose disks are full
  /// @param silent the members that have not reported for the length of a lease
  /// @param outdated the nodes that came back with an earlier copy of their disk
  /// @param reports how often the nodes' reports have changed
  /// @param commands the admin commands, by member name
  private record AuditInput(
      ClusterMap map,
      List<MapMember> alive,
      List<NodeId> full,
      Set<NodeId> silent,
      List<NodeId> outdated,
      long reports,
      Map<String, MemberStatus> commands,
      int replication) {}

  public Council(
      NodeId self,
      MapPolicy policy,
      PersistedVotes votes,
      NodeView view,
      DurabilityBarrier barrier,
      Outbox outbox,
      Set<Rule> rules,
      RandomGenerator random) {
    this.self = self;
    lease = policy.lease();
    this.view = view;
    this.outbox = outbox;
    this.random = random;
    grants = new LeaseGrants(policy, rules);
    paxos = new CouncilPaxos(self, votes.council(), grants, barrier, outbox, rules, random);
    planner = new MapPlanner(policy, targets, rules);
    joins = new JoinTracker(targets, reports, view);
    this.rules = rules;
    nonce = new Nonce(random);
    stores = new RollbackDetector(self, this::isMember, votes.stores(), nonce, rules);
  }

  /// A map came into force.
  public void inForce(ClusterMap next, MapTurn turn) {
    finishNanos = Optional.empty();
    inForceNanos = turn.nanos();
    joins.inForce(next, turn.now());
    if (next.council().contains(self)) {
      seatedNanos = isSeated() ? seatedNanos : turn.nanos();
      map = Optional.of(next);
      paxos.begin(next);
      grants.inForce(next, turn.nanos());
      reports.retain(next);
      pendingCommands.inForce(next);
    } else {
      map = Optional.empty();
      paxos.end();
    }
  }

  /// The joins in the map in force. They are followed even while this node is not on the council.
  public JoinTracker joins() {
    return joins;
  }

  /// Whether this node is a member of the council.
  public boolean isSeated() {
    return map.isPresent();
  }

  /// The next map that this node has accepted, if it is on the council. It may be decided already.
  public Optional<ClusterMap> accepted() {
    return paxos.unfinished();
  }

  /// The next map, if a majority accepted this node's proposal.
  public Optional<ClusterMap> decided() {
    return isSeated() ? paxos.decided() : Optional.empty();
  }

  /// Checks which nodes are alive, and proposes the next map if a change is due.
  ///
  /// @param late whether this round is so late that the view of the other nodes may be old
  public void round(boolean late, MapTurn turn) {
    if (map.isEmpty()) {
      return;
    }
    reports.forgetSilent(map.get(), lease, turn.nanos());
    grants.forgetLapsed(turn.nanos());
    pendingCommands.forgetOld(turn.nanos());
    snapshot = livenessTracker.observe(map.get(), view, turn.now());
    audit(map.get(), turn.nanos());
    boolean blind = late || view.isIsolated();
    paxos.pursue(blind ? Optional.empty() : proposal(map.get(), turn), turn);
  }

  /// Repeats the question to the council members that have not answered.
  public void attemptDue(MapTurn turn) {
    paxos.attemptDue(turn);
  }

  /// A message about the decision of the next map.
  public void heard(Peer from, OfCouncil message, MapTurn turn) {
    paxos.heard(from, message, turn);
  }

  private boolean isMember(NodeId node) {
    return map.filter(known -> known.contains(node)).isPresent();
  }

  /// Handles a node's report of its replicas and of the progress of its store.
  ///
  /// @param mayGrant whether the council has confirmed this member itself. Until then its own disk
  ///   may be an earlier copy, which lacks the votes that would forbid a lease
  public void reported(Peer from, Report report, boolean mayGrant, MapTurn turn) {
    if (map.isEmpty()) {
      return;
    }
    boolean hasLeaseEnded = grants.hasLapsed(from.id(), turn.nanos());
    boolean isConfirmed = isConfirmed(report, map.get());
    switch (stores.judge(from, report, hasLeaseEnded, isConfirmed, turn)) {
      case CURRENT -> {
        if (isAnswered(report.nonces(), turn)) {
          believe(from, report, mayGrant, turn);
        } else {
          answer(from, report, false, List.of(), turn);
        }
      }
      case CONTESTED -> {
        // It reports again.
      }
      case OUTDATED -> {
        reports.forget(from.id());
        refuse(from, report, isDispensable(from.id()), turn);
      }
      case OUTDATED_CLONE -> refuse(from, report, false, turn);
      case DUPLICATE -> outbox.answer(from, Outdated.duplicate(report), turn);
    }
  }

  /// Whether a majority of the council has confirmed a process. The nonces of an older council do
  /// not count: after its members have left, one nonce would be a majority.
  private static boolean isConfirmed(Report report, ClusterMap inForce) {
    return report.replicaReport().epoch() == inForce.epoch()
        && report.nonces().size() * 2 > inForce.council().size();
  }

  private boolean isDispensable(NodeId node) {
    return StopReservations.isDispensable(node, map.orElseThrow(), snapshot, reports);
  }

  private void refuse(Peer from, Report report, boolean isDispensable, MapTurn turn) {
    outbox.answer(from, new Outdated(report.store().start(), isDispensable, false), turn);
  }

  /// Stores a report, and grants a lease if that is allowed. Only reports with this member's nonce
  /// get here, because anybody can send a report under a node's name. The first report of a process
  /// is answered only with the nonce.
  private void believe(Peer from, Report report, boolean mayGrant, MapTurn turn) {
    if (!reports.hasRoomFor(from.id(), map.get())) {
      return;
    }
    reports.take(from.id(), report, turn.nanos());
    boolean granted =
        mayGrant
            && grants.grant(
                from.id(), report.replicaReport().epoch(), paxos.unfinished(), turn.nanos());
    answer(from, report, granted, reports.droppable(from.id(), map.get()), turn);
  }

  private void answer(
      Peer from, Report report, boolean granted, List<Integer> droppable, MapTurn turn) {
    outbox.answer(
        from,
        new ReportAnswer(
            report.number(),
            granted,
            health.summary(),
            droppable,
            steward(map.get()),
            nonce.current(turn.nanos())),
        turn);
  }

  /// Handles an admin command that changes a member's status. Only the steward answers, once the
  /// command is refused or a map has fulfilled it. The sender repeats the command until then.
  public void adminCommand(Peer from, ChangeStatus command, MapTurn turn) {
    answer(
        from,
        command.number(),
        command.nonce(),
        () -> pendingCommands.heard(from.id(), command, map.get(), snapshot, turn.nanos()),
        turn);
  }

  /// Handles an admin command that changes the replication factor, in the same way.
  public void adminCommand(Peer from, Replicate command, MapTurn turn) {
    answer(
        from,
        command.number(),
        command.nonce(),
        () -> pendingCommands.heard(from.id(), command, map.get(), snapshot, turn.nanos()),
        turn);
  }

  /// Handles an admin command that opens the cluster, in the same way.
  public void adminCommand(Peer from, Open command, MapTurn turn) {
    answer(
        from,
        command.number(),
        command.nonce(),
        () -> pendingCommands.heard(from.id(), command, map.get(), turn.nanos()),
        turn);
  }

  /// Answers a command that replaces the council. This node need not be the steward for that.
  ///
  /// @param first carries the command out; empty while it is under way
  public void adminCommand(
      Peer from, Force command, Supplier<Optional<Answered>> first, MapTurn turn) {
    if (isAnswered(List.of(command.nonce()), turn)) {
      answerOnce(from, command.number(), first, turn);
    }
  }

  /// The nonce that an admin command to this node must show.
  public long nonce(MapTurn turn) {
    return nonce.current(turn.nanos());
  }

  /// Answers whether a member may be stopped for a while.
  public void mayStop(Peer from, MayStop question, MapTurn turn) {
    answer(
        from,
        question.number(),
        question.nonce(),
        () -> Optional.of(new Answered(question.number(), reserve(question, turn))),
        turn);
  }

  private Optional<String> reserve(MayStop question, MapTurn turn) {
    return rivals()
        .filter(rival -> !rival.equals(question.name()))
        .findFirst()
        .map(rival -> rival + " is cut off from the steward, and may let another member stop")
        .or(() -> reservations.ask(question, map.get(), snapshot, reports, turn.nanos()));
  }

  /// The members that others may still take for the steward: they are alive, but cut off from this
  /// one.
  private Stream<String> rivals() {
    return map.get().council().stream()
        .takeWhile(node -> !node.equals(self))
        .filter(node -> snapshot.isAlive(node) && unheard.contains(node))
        .flatMap(node -> map.get().member(node).stream())
        .map(MapMember::name);
  }

  /// Answers an operator's command, if this node is the steward, and if a nonce shows that the
  /// sender gets its answers. Anybody can send a command under a member's name, but not read what
  /// that member receives.
  ///
  /// @param first answers the command when it comes for the first time; empty if it is under way
  private void answer(
      Peer from, long number, long shown, Supplier<Optional<Answered>> first, MapTurn turn) {
    boolean isSteward = map.isPresent() && steward(map.get()).equals(self);
    if (isSteward && isAnswered(List.of(shown), turn)) {
      answerOnce(from, number, first, turn);
    }
  }

  private void answerOnce(
      Peer from, long number, Supplier<Optional<Answered>> first, MapTurn turn) {
    answeredCommands
        .answer(from.id(), number, first, turn.nanos())
        .ifPresent(answer -> outbox.answer(from, answer, turn));
  }

  /// Whether a node that shows these nonces gets this member's answers.
  private boolean isAnswered(List<Long> nonces, MapTurn turn) {
    return nonce.isIn(nonces, turn.nanos()) || !rules.contains(Rule.CHECK_SENDERS);
  }

  /// Answers a survey from the reports that this member has. A node outside the council ignores it.
  public void surveyed(Peer from, Survey question, MapTurn turn) {
    map.map(known -> survey(known, question)).ifPresent(told -> outbox.answer(from, told, turn));
  }

  private Surveyed survey(ClusterMap inForce, Survey question) {
    int partition = question.partition();
    boolean isOne = partition >= 0 && partition < inForce.partitions().count();
    var complete = isOne ? reports.complete(partition, inForce) : List.<NodeId>of();
    var each = question.withConditions() ? health.conditions() : List.<PartitionCondition>of();
    return new Surveyed(question.number(), reports.nodeUsages(), complete, stores.outdated(), each);
  }

  /// State of all replicas, computed from the reports to this member.
  public ReplicationHealth summary() {
    return health.summary();
  }

  /// The steward: the first council member that is alive.
  public Optional<NodeId> steward() {
    return map.map(this::steward);
  }

  /// The first council member that is alive, reports to this node, and has no outdated disk. Being
  /// alive is not enough: membership counts a member as alive if others can reach it. If its
  /// reports do not arrive here, its proposals would not arrive either.
  private NodeId steward(ClusterMap inForce) {
    return inForce.council().stream()
        .filter(node -> !unheard.contains(node))
        .filter(node -> snapshot.isAlive(node) && !stores.isOutdated(node))
        .findFirst()
        .orElse(self);
  }

  private Optional<ClusterMap> proposal(ClusterMap inForce, MapTurn turn) {
    var unfinished = paxos.unfinished();
    if (steward(inForce).equals(self)) {
      return unfinished
          .or(() -> pendingCommands.opened(inForce))
          .or(() -> nextMap(inForce, turn))
          .or(() -> joins.next(plannerInput(inForce, turn.nanos()), summary(), turn.nanos()))
          .or(() -> VersionPlanner.next(inForce, snapshot));
    }
    finishNanos = unfinished.map(_ -> finishNanos.orElseGet(() -> deadline(turn.nanos())));
    return unfinished.filter(_ -> turn.nanos() >= finishNanos.orElseThrow());
  }

  private long deadline(long nanos) {
    return nanos + DEFERENCE.toNanos() + random.nextLong(DEFERENCE.toNanos());
  }

  private PlannerInput plannerInput(ClusterMap inForce, long nanos) {
    return new PlannerInput(
        inForce,
        snapshot,
        reports,
        nodes -> grants.areSilent(nodes, nanos),
        stores::isOutdated,
        stores::hasStayed,
        pendingCommands.byName(),
        pendingCommands.replication(inForce));
  }

  private void audit(ClusterMap inForce, long nanos) {
    var silent = reports.silent(inForce, lease, nanos);
    unheard = nanos - seatedNanos > lease.toNanos() ? silent : Collections.emptySet();
    var now =
        Optional.of(
            new AuditInput(
                inForce,
                snapshot.alive(),
                snapshot.full(),
                silent,
                stores.outdated(),
                reports.changes(),
                new TreeMap<>(pendingCommands.byName()),
                pendingCommands.replication(inForce)));
    if (!now.equals(lastAudit)) {
      lastAudit = now;
      var wanted = targets.of(inForce, inForce.members());
      health = new ReplicationAudit(inForce, snapshot, reports, silent, wanted).findings();
      nothingDueWith = Optional.empty();
    }
  }

  /// The next map, if a change is due. The planner's rules look through the whole map, which takes
  /// long for a large one. So they are skipped if nothing has changed since they last found
  /// nothing.
  private Optional<ClusterMap> nextMap(ClusterMap inForce, MapTurn turn) {
    var input = plannerInput(inForce, turn.nanos());
    var absences = Optional.of(planner.absences(input));
    if (absences.equals(nothingDueWith)) {
      return Optional.empty();
    }
    var next = planner.next(input);
    nothingDueWith = absences.filter(_ -> next.isEmpty());
    boolean isGathered = turn.nanos() - inForceNanos >= GATHERING.toNanos();
    return next.filter(map -> isGathered || !isOneStepOfMany(inForce, map));
  }

  /// Whether the next map only finishes some of the moves, while others still go on.
  private static boolean isOneStepOfMany(ClusterMap inForce, ClusterMap next) {
    return next.members().equals(inForce.members())
        && next.council().equals(inForce.council())
        && IntStream.range(0, inForce.replicaSets().size())
            .filter(partition -> inForce.replicaSet(partition).isMoving())
            .anyMatch(p -> next.replicaSet(p).equals(inForce.replicaSet(p)));
  }
}
