package io.trefoil.runtime.report;

import io.trefoil.core.machine.Now;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.report.BlockedPeer;
import io.trefoil.core.model.report.BlockedPeer.IpProtocol;
import io.trefoil.core.model.report.IntervalCounts;
import io.trefoil.core.model.report.NodeLoad;
import io.trefoil.core.model.report.NodeTraffic;
import io.trefoil.core.model.report.ReportMessage;
import io.trefoil.core.model.report.ReportMessage.NodeReport;
import io.trefoil.core.model.report.ReportMessage.PathPadding;
import io.trefoil.core.model.report.ReportMessage.PathQuery;
import io.trefoil.core.model.report.ReportMessage.PathReply;
import io.trefoil.core.model.report.ReportMessage.ReportWanted;
import io.trefoil.runtime.view.Release;
import io.trefoil.runtime.view.StatsView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/// Exchanges statistics, timeline entries and load between nodes. While somebody is viewing them on
/// this node, it asks the members for their reports and sums them up. It also answers the requests
/// of other nodes.
///
/// A report goes only to the address that membership has for the requester, and at most twice a
/// second, so a forged request cannot direct traffic at a third party. A report is accepted only
/// once, and only with the random number of the open request. Each request says what the requester
/// already has, so the next report makes up for a lost one.
final class ReportExchange {

  private static final long SECOND = 1_000_000_000;
  private static final int QUESTIONS_PER_SECOND = 100;
  private static final int MAX_LINES = 1_000;

  /// How often a new process is asked for its release, if it does not answer.
  private static final int GREETINGS = 3;

  /// A report that is at most this much older than one round is fresh, so nobody waits for the
  /// next.
  private static final long FRESH_NANOS = 3 * SECOND;

  /// How long a member has to answer before it counts as silent. An overloaded member needs
  /// hundreds of milliseconds. This must stay below the five seconds for which the facade waits.
  static final long PATIENCE_NANOS = 3 * SECOND;

  /// A member's load is shown until it is this much older than one round.
  private static final long LOAD_NANOS = 10 * SECOND;

  private final NodeId self;
  private final BiConsumer<Peer, ReportMessage> network;
  private final LongSupplier nonces;
  private final LongFunction<NodeLoad> ownLoad;
  private final Supplier<NodeTraffic> ownTraffic;
  private final OperationHistory ownOperations = new OperationHistory();
  private final Timeline ownEntries = new Timeline(NodeReport.MAX_ENTRIES, 0);
  private final Timeline timeline;
  private OperationHistory operations = new OperationHistory();
  private Map<NodeId, Source> sources = new HashMap<>();
  private List<BlockedPeer> ownBlocked = List.of();
  private boolean isOwnDamaged;
  private boolean hasOwnSetAside;
  private Optional<Integer> ownTokens = Optional.empty();
  private long roundNanos = Long.MIN_VALUE / 2;
  private long roundInterval;
  private long clockOffsetMillis;

  /// What is known of one run of a member.
  private static final class Source {
    Claim claim;
    Optional<ReportWanted> question = Optional.empty();
    Optional<String> release = Optional.empty();
    Optional<NodeLoad> load = Optional.empty();
    Optional<NodeTraffic> traffic = Optional.empty();
    List<BlockedPeer> blocked = List.of();
    boolean isDamaged;
    boolean hasSetAside;
    Optional<Integer> tokens = Optional.empty();

    /// Since when this node has been asking, round after round, without an answer.
    OptionalLong askedNanos = OptionalLong.empty();

    long clockOffsetMillis;
    long until;
    long last;
    int greetings;
    long heardNanos = Long.MIN_VALUE / 2;
    long servedNanos = Long.MIN_VALUE / 2;

    boolean isAlive() {
      return claim.state() == MemberState.ALIVE;
    }

    long unansweredNanos(Now now) {
      return now.nanos() - askedNanos.orElse(now.nanos());
    }

    /// An overloaded member can be suspect, and its report then explains why.
    boolean mayAnswer() {
      return isAlive() || claim.state() == MemberState.SUSPECT;
    }
  }

  /// The wall time of each [Now] that is given to an exchange is the cluster's time.
  ///
  /// @param ownLoad gives the load of this node at a monotonic time
  /// @param lastId the number before that of the first line of the timeline
  ReportExchange(
      NodeId self,
      BiConsumer<Peer, ReportMessage> network,
      LongSupplier nonces,
      LongFunction<NodeLoad> ownLoad,
      Supplier<NodeTraffic> ownTraffic,
      long lastId) {
    this.ownTraffic = ownTraffic;
    this.ownLoad = ownLoad;
    this.self = self;
    this.network = network;
    this.nonces = nonces;
    this.timeline = new Timeline(MAX_LINES, lastId);
  }

  /// Takes the operations that this node reports.
  OperationHistory ownOperations() {
    return ownOperations;
  }

  /// Takes the entries that this node reports.
  Timeline ownEntries() {
    return ownEntries;
  }

  /// The entries of all nodes.
  Timeline timeline() {
    return timeline;
  }

  /// Sets the members that this node reports as blocked.
  void setOwnBlocked(List<BlockedPeer> blocked) {
    ownBlocked = blocked;
  }

  /// Sets whether this node reports damaged replicas.
  void setOwnDamaged(boolean isDamaged) {
    isOwnDamaged = isDamaged;
  }

  /// Sets whether this node reports a store that it keeps aside.
  void setOwnSetAside(boolean hasSetAside) {
    hasOwnSetAside = hasSetAside;
  }

  /// Sets the fingerprint of this node's token file.
  void setOwnTokens(int fingerprint) {
    ownTokens = Optional.of(fingerprint);
  }

  /// Follows membership and the clock, and asks each new process for its release.
  ///
  /// @param members all of them, this node included
  void update(List<Claim> members, long offsetMillis) {
    clockOffsetMillis = offsetMillis;
    Map<NodeId, Source> before = sources;
    sources = HashMap.newHashMap(members.size());
    for (Claim claim : members) {
      Source known = before.get(claim.subject());
      Source source = known != null && known.claim.run() == claim.run() ? known : new Source();
      source.claim = claim;
      sources.put(claim.subject(), source);
      boolean isNew = source.release.isEmpty() && !claim.subject().equals(self);
      if (isNew && source.isAlive() && source.greetings < GREETINGS) {
        source.greetings++;
        ask(source, 0, 0);
      }
    }
  }

  /// Asks all members, unless they were asked a moment ago. It does not wait.
  void look(Now now) {
    if (now.nanos() - roundNanos < periodNanos()) {
      return;
    }
    if (!isRecent(roundNanos, FRESH_NANOS, now)) {
      // A question that was lost before the pause says nothing about a member.
      sources.values().forEach(source -> source.askedNanos = OptionalLong.empty());
    }
    if (intervalOf(now) < roundInterval) {
      forgetOperations();
    }
    roundNanos = now.nanos();
    roundInterval = intervalOf(now);
    for (Source source : sources.values()) {
      long from = Math.max(source.until, roundInterval - IntervalCounts.KEPT);
      if (source.claim.subject().equals(self)) {
        ownOperations.counts(from, roundInterval).forEach(operations::add);
        source.until = roundInterval;
        source.traffic = Optional.of(ownTraffic.get());
      } else if (source.mayAnswer()) {
        source.askedNanos = OptionalLong.of(source.askedNanos.orElse(now.nanos()));
        ask(source, from, roundInterval);
      } else {
        source.askedNanos = OptionalLong.empty();
      }
    }
  }

  /// Whether a live member has no fresh report, and has not used up its time to answer. A member
  /// that has come back since the last round has not been asked yet, so it has all of that time.
  boolean isAnyAwaited(Now now) {
    return sources.values().stream()
        .filter(source -> source.isAlive() && !source.claim.subject().equals(self))
        .filter(source -> !isRecent(source.heardNanos, FRESH_NANOS, now))
        .anyMatch(source -> source.unansweredNanos(now) < PATIENCE_NANOS);
  }

  /// Whether a live member has had its time to answer, and its load is still unknown.
  boolean isSilent(NodeId member, Now now) {
    Source source = sources.get(member);
    return source != null
        && source.isAlive()
        && isRecent(roundNanos, FRESH_NANOS, now)
        && source.unansweredNanos(now) >= PATIENCE_NANOS
        && loadOf(member, now).isEmpty();
  }

  /// The load of a member that is alive or suspect, if it has told it lately.
  Optional<NodeLoad> loadOf(NodeId member, Now now) {
    return member.equals(self)
        ? Optional.of(ownLoad.apply(now.nanos()))
        : lately(member, now).flatMap(source -> source.load);
  }

  /// The members that a member cannot reach, if it has told them lately.
  List<BlockedPeer> blockedAt(NodeId member, Now now) {
    return member.equals(self)
        ? ownBlocked
        : lately(member, now).map(source -> source.blocked).orElse(List.of());
  }

  /// Whether another member has lately reported damaged replicas.
  boolean isDamaged(NodeId member, Now now) {
    return lately(member, now).filter(source -> source.isDamaged).isPresent();
  }

  /// Whether a member has lately reported a store that it keeps aside.
  boolean hasSetAside(NodeId member, Now now) {
    return member.equals(self)
        ? hasOwnSetAside
        : lately(member, now).filter(source -> source.hasSetAside).isPresent();
  }

  /// The fingerprint of a member's token file, if it has told it lately.
  Optional<Integer> tokensOf(NodeId member, Now now) {
    return member.equals(self) ? ownTokens : lately(member, now).flatMap(source -> source.tokens);
  }

  /// The traffic of this node at the last round, and of the members that have told it lately, by
  /// their names.
  Map<String, NodeTraffic> traffic(Now now) {
    Map<String, NodeTraffic> all = new HashMap<>();
    sources.forEach(
        (member, source) ->
            source
                .traffic
                .filter(_ -> member.equals(self) || lately(member, now).isPresent())
                .ifPresent(traffic -> all.put(source.claim.metadata().name(), traffic)));
    return all;
  }

  private Optional<Source> lately(NodeId member, Now now) {
    return Optional.ofNullable(sources.get(member))
        .filter(source -> source.mayAnswer() && isRecent(source.heardNanos, LOAD_NANOS, now));
  }

  /// Handles a message, whoever has sent it.
  void heard(NodeId from, ReportMessage message, Now now) {
    Source source = sources.get(from);
    if (source == null || from.equals(self)) {
      return;
    }
    switch (message) {
      case ReportWanted wanted -> serve(source, wanted, now);
      case NodeReport report ->
          source
              .question
              .filter(open -> open.nonce() == report.nonce())
              .ifPresent(open -> take(source, open, report, now));
      case PathPadding _, PathQuery _, PathReply _ -> {
        // They belong to the PathChecker.
      }
    }
  }

  /// The release of a member's latest run, if it has told it.
  Optional<String> releaseOf(NodeId member) {
    return member.equals(self)
        ? Optional.of(Release.VERSION)
        : Optional.ofNullable(sources.get(member)).flatMap(source -> source.release);
  }

  /// The offset of a peer's clock in milliseconds, if it has told it in the last minute.
  Optional<Long> clockOffsetOf(NodeId peer, Now now) {
    return Optional.ofNullable(sources.get(peer))
        .filter(source -> source.isAlive() && now.nanos() - source.heardNanos < 60 * SECOND)
        .map(source -> source.clockOffsetMillis);
  }

  /// Whether a member's latest operations and entries are known.
  boolean isCurrent(NodeId member) {
    Source source = sources.get(member);
    long behind = 3 + Math.ceilDiv(periodNanos() / 1_000_000, IntervalCounts.MILLIS);
    return source != null && source.isAlive() && source.until >= roundInterval - behind;
  }

  /// The intervals that all current members have reported. Later ones would look like a drop.
  List<StatsView.Sample> samples() {
    long until =
        sources.keySet().stream()
            .filter(this::isCurrent)
            .mapToLong(member -> sources.get(member).until)
            .min()
            .orElse(roundInterval);
    return LongStream.range(roundInterval - IntervalCounts.KEPT, until)
        .mapToObj(operations::sample)
        .toList();
  }

  /// The cluster's time was set back, so the same intervals come again.
  private void forgetOperations() {
    operations = new OperationHistory();
    for (Source source : sources.values()) {
      source.until = 0;
      source.question = Optional.empty();
    }
  }

  /// An open question keeps its number, so that a slow answer still counts.
  private void ask(Source source, long from, long until) {
    long nonce = source.question.map(ReportWanted::nonce).orElseGet(nonces::getAsLong);
    ReportWanted wanted =
        source
            .question
            .filter(open -> open.until() > until)
            .orElse(new ReportWanted(nonce, from, until, source.last));
    source.question = Optional.of(wanted);
    send(source, wanted);
  }

  /// A member that takes no stream from this node gets no intervals, entries or traffic, so that
  /// the report fits into a datagram. It asks for them again, and gets them when the stream works.
  private void serve(Source source, ReportWanted wanted, Now now) {
    if (now.nanos() - source.servedNanos < SECOND / 2) {
      return;
    }
    source.servedNanos = now.nanos();
    boolean isShort = ownBlocked.contains(new BlockedPeer(source.claim.subject(), IpProtocol.TCP));
    long until = isShort ? 0 : Math.min(wanted.until(), intervalOf(now));
    var intervals = ownOperations.counts(Math.max(0, wanted.from()), until);
    // A member sees for itself what becomes of the others, but not its own absence.
    String asker = source.claim.metadata().name();
    var entries =
        ownEntries.after(wanted.after()).stream()
            .map(Timeline.Line::entry)
            .filter(each -> !Timeline.isSighting(each) || asker.equals(each.fields().get("member")))
            .toList();
    send(
        source,
        new NodeReport(
            wanted.nonce(),
            Release.VERSION,
            clockOffsetMillis,
            until,
            intervals,
            isShort ? List.of() : entries,
            isShort ? wanted.after() : ownEntries.last(),
            ownLoad.apply(now.nanos()),
            ownBlocked.stream().limit(BlockedPeer.MAX_REPORTED).toList(),
            isOwnDamaged,
            hasOwnSetAside,
            ownTokens,
            until > Math.max(0, wanted.from()) ? Optional.of(ownTraffic.get()) : Optional.empty()));
  }

  private void take(Source source, ReportWanted wanted, NodeReport report, Now now) {
    long from = Math.max(wanted.from(), roundInterval - IntervalCounts.KEPT);
    long until = Math.min(report.until(), wanted.until());
    report.intervals().stream()
        .filter(counts -> counts.interval() >= from && counts.interval() < until)
        .forEach(operations::add);
    report.entries().forEach(entry -> timeline.add(source.claim.metadata().name(), entry));
    source.question = Optional.empty();
    source.askedNanos = OptionalLong.empty();
    source.load = Optional.of(report.load());
    source.blocked = report.blocked();
    source.isDamaged = report.isDamaged();
    source.hasSetAside = report.hasSetAside();
    source.tokens = report.tokens();
    source.traffic = report.traffic().or(() -> source.traffic);
    source.release = Optional.of(report.release());
    source.clockOffsetMillis = report.clockOffsetMillis();
    source.until = Math.max(source.until, until);
    source.last = report.last();
    source.heardNanos = now.nanos();
  }

  private void send(Source to, ReportMessage message) {
    network.accept(new Peer(to.claim.subject(), to.claim.metadata().address()), message);
  }

  private boolean isRecent(long nanos, long slackNanos, Now now) {
    return now.nanos() - nanos <= periodNanos() + slackNanos;
  }

  private long periodNanos() {
    return Math.max(SECOND, sources.size() * SECOND / QUESTIONS_PER_SECOND);
  }

  private static long intervalOf(Now now) {
    return now.wallMillis() / IntervalCounts.MILLIS;
  }
}
