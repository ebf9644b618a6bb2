package io.trefoil.wire;

import io.trefoil.core.broadcast.protocol.BroadcastMessage;
import io.trefoil.core.clock.ClockReading;
import io.trefoil.core.listing.protocol.ListingMessage;
import io.trefoil.core.listing.protocol.ListingMessage.HeldKeys;
import io.trefoil.core.listing.protocol.ListingMessage.ListKeys;
import io.trefoil.core.map.protocol.MapMessage;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.MembershipMessage;
import io.trefoil.core.membership.protocol.NodeMetadata;
import io.trefoil.core.membership.protocol.Responsiveness;
import io.trefoil.core.membership.protocol.ViewDigest;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.InitialValue;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Lane;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.PartitionCondition;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.report.BlockedPeer;
import io.trefoil.core.model.report.BlockedPeer.IpProtocol;
import io.trefoil.core.model.report.IntervalCounts;
import io.trefoil.core.model.report.NodeLoad;
import io.trefoil.core.model.report.NodeTraffic;
import io.trefoil.core.model.report.NodeTraffic.Incident;
import io.trefoil.core.model.report.NodeTraffic.Usage;
import io.trefoil.core.model.report.ReportMessage;
import io.trefoil.core.model.report.TimelineEntry;
import io.trefoil.core.model.table.CountedKeys;
import io.trefoil.core.model.table.EarlierRun;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.KeyRange;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.Level;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.Proposal;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RoundId;
import io.trefoil.core.snapshot.protocol.SnapshotMessage;
import io.trefoil.core.snapshot.protocol.SnapshotPart;
import io.trefoil.core.stabilization.protocol.BucketSums;
import io.trefoil.core.stabilization.protocol.StabilizationMessage;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Compare;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.CompareMany;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Compared;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.ComparedMany;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.EpochMismatch;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Fetch;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Fingerprint;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Page;
import io.trefoil.core.watch.protocol.WatchMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// Random valid messages of every kind, from a seed. Each kind is followed by another, in a ring
/// that the compiler keeps complete: a new kind of message does not compile until it is in the
/// ring.
public final class RandomMessages {

  private final RandomValues values;
  private Message last;

  /// The same messages for the same seed.
  public RandomMessages(long seed) {
    this.values = new RandomValues(seed);
    this.last = new Message.OfRegister(new RegisterMessage.Accepted(roundId()));
  }

  /// A message of the next kind in the ring.
  public Message next() {
    last =
        switch (last) {
          case Message.OfRegister(RegisterMessage.Ingested _) ->
              new Message.OfMembership(new MembershipMessage.Nack(values.bits()));
          case Message.OfRegister(var register) -> new Message.OfRegister(after(register));
          case Message.OfMembership(MembershipMessage.Reconcile _) ->
              new Message.OfMap(new MapMessage.Pull(values.count(0), values.bits()));
          case Message.OfMembership(var membership) -> new Message.OfMembership(after(membership));
          case Message.OfMap(MapMessage.Surveyed _) ->
              new Message.OfStabilization(new EpochMismatch(values.bits(), values.count(0)));
          case Message.OfMap(var map) -> new Message.OfMap(after(map));
          case Message.OfStabilization(Page _) ->
              new Message.OfListing(
                  listKeys(
                      new KeyScope.WithPrefix(
                          new Level(values.key().text(), "/", range()), true, values.coin())));
          case Message.OfStabilization(var stabilization) ->
              new Message.OfStabilization(after(stabilization));
          case Message.OfListing(ListingMessage.Summaries _) -> new Message.OfWatch(follow());
          case Message.OfListing(var listing) -> new Message.OfListing(after(listing));
          case Message.OfWatch(WatchMessage.Follow _) -> new Message.OfWatch(changes());
          case Message.OfWatch(WatchMessage.Changes _) ->
              new Message.OfReport(
                  new ReportMessage.ReportWanted(
                      values.bits(), values.count(0), values.count(0), values.count(0)));
          case Message.OfReport(ReportMessage.ReportWanted _) -> new Message.OfReport(nodeReport());
          case Message.OfReport(ReportMessage.NodeReport _) ->
              new Message.OfReport(new ReportMessage.PathPadding(20));
          case Message.OfReport(ReportMessage.PathPadding _) ->
              new Message.OfReport(new ReportMessage.PathQuery(values.bits()));
          case Message.OfReport(ReportMessage.PathQuery _) ->
              new Message.OfReport(
                  new ReportMessage.PathReply(values.bits(), OptionalLong.of(values.count(0))));
          case Message.OfReport(ReportMessage.PathReply _) ->
              new Message.OfSnapshot(new SnapshotMessage.Pause(values.bits(), values.count(0)));
          case Message.OfSnapshot(SnapshotMessage.Gone _) ->
              new Message.OfBroadcast(
                  new BroadcastMessage.Requests(
                      values.count(0), values.count(0), List.of(Value.of(new byte[3]))));
          case Message.OfBroadcast(BroadcastMessage.Requests(long run, long batch, var items)) ->
              new Message.OfBroadcast(new BroadcastMessage.Answers(run, batch, items));
          case Message.OfBroadcast(BroadcastMessage.Answers _) ->
              new Message.OfRegister(new RegisterMessage.Accepted(roundId()));
          case Message.OfSnapshot(var snapshot) -> new Message.OfSnapshot(after(snapshot));
        };
    return last;
  }

  private ReportMessage nodeReport() {
    var counts = new IntervalCounts(values.count(0), 3, 2, 1, List.of(0, 4, 1));
    var entry =
        new TimelineEntry(
            values.time().millis(),
            "disk",
            TimelineEntry.Severity.ERROR,
            "It is full.",
            Map.of("member", "a"));
    return new ReportMessage.NodeReport(
        values.bits(),
        "1.2",
        values.bits(),
        values.count(0),
        List.of(counts),
        List.of(entry),
        values.count(0),
        new NodeLoad(6_000, 5, 4, 3, 95, 100, 300 << 20, 8L << 30),
        List.of(
            new BlockedPeer(values.node(), IpProtocol.TCP),
            new BlockedPeer(values.node(), IpProtocol.UDP)),
        true,
        true,
        values.maybe(() -> values.size(0)),
        Optional.of(
            new NodeTraffic(
                55_000,
                new Usage("", 9, 8, 7),
                List.of(new Usage("a", 6, 5, 4)),
                List.of(new Usage("shop", 3, 2, 1)),
                List.of(new Incident(1, "shop", "read", "a", "It waited.", 300_000, 2)),
                List.of(new Incident(2, "shop", "PUT /v1/kv", "b", "It is large.", 0, 1)))));
  }

  /// The next message with a header of its own.
  public Envelope nextEnvelope(long cluster) {
    return new Envelope(
        values.clusterVersion(),
        cluster,
        values.node(),
        values.count(1),
        (int) values.bits(),
        new NodeId(values.bits()),
        values.count(0),
        values.time(),
        new ClockReading(
            values.count(0), values.count(0), values.count(0), values.count(0), values.count(0)),
        next());
  }

  private StabilizationMessage after(StabilizationMessage previous) {
    return switch (previous) {
      case EpochMismatch _ ->
          new Compare(
              values.bits(),
              values.partition(),
              values.count(1),
              values.count(1),
              sums(),
              values.ballot(),
              List.of(values.key()));
      case Compare _ ->
          new Compared(
              values.bits(),
              values.count(1),
              sums(),
              values.ballotOrZero(),
              List.of(values.key(), values.key()));
      case Compared _ ->
          new CompareMany(
              values.bits(),
              values.count(1),
              List.of(new Fingerprint(values.partition(), values.count(1), values.bits())));
      case CompareMany _ ->
          new ComparedMany(values.bits(), values.count(1), List.of(values.partition()));
      case ComparedMany _ ->
          new Fetch(
              values.bits(),
              values.partition(),
              values.count(1),
              values.bits() | 1,
              values.maybe(values::key),
              values.maybe(values::key).stream().toList());
      case Fetch _ ->
          new Page(
              values.bits(),
              values.maybe(values::key),
              stored(),
              values.maybe(values::key),
              values.ballotOrZero(),
              values.coin());
      case Page _ -> throw new IllegalStateException("another protocol follows");
    };
  }

  private KeyRange range() {
    Optional<Key> one = values.maybe(values::key);
    Optional<Key> other = values.maybe(values::key);
    boolean isReverse = values.bits() % 2 == 0;
    return KeyRange.areInOrder(one, other)
        ? new KeyRange(one, other, isReverse)
        : new KeyRange(other, one, isReverse);
  }

  private ListKeys listKeys(KeyScope scope) {
    int most = (int) Math.min(values.count(1), Integer.MAX_VALUE);
    return new ListKeys(values.bits(), scope, values.maybe(values::key), most);
  }

  private ListingMessage after(ListingMessage previous) {
    return switch (previous) {
      case ListKeys(_, KeyScope.WithPrefix _, _, _) ->
          listKeys(new KeyScope.OfPartition(values.partition()));
      case HeldKeys _ ->
          new ListingMessage.Summarize(
              values.bits(),
              values.count(1),
              List.of(values.partition()),
              values.key(),
              values.key().text() + '\0');
      case ListingMessage.Summarize _ ->
          new ListingMessage.Count(
              values.bits(),
              values.count(1),
              new CountedKeys(values.coin(), range().remaining("", values.maybe(values::key))),
              values.millis(0));
      case ListingMessage.Count _ -> new ListingMessage.Counting(values.bits());
      case ListingMessage.Counting _, ListingMessage.Summaries _ ->
          new ListingMessage.Summaries(
              values.bits(),
              List.of(
                  new ListingMessage.Summary(
                      values.partition(), values.count(0), values.count(0), values.bits())),
              List.of(values.key()));
      case ListKeys _ ->
          new HeldKeys(
              values.bits(),
              values.count(0),
              List.of(heldKey(), heldKey()),
              values.maybe(values::key),
              List.of(values.partition()));
    };
  }

  private SnapshotMessage after(SnapshotMessage previous) {
    long number = values.bits();
    return switch (previous) {
      case SnapshotMessage.Pause _ ->
          new SnapshotMessage.Paused(
              number, values.bits(), values.millis(0), List.of(values.partition()));
      case SnapshotMessage.Paused _ -> new SnapshotMessage.Keep(number, values.bits());
      case SnapshotMessage.Keep _ -> new SnapshotMessage.Kept(number);
      case SnapshotMessage.Kept _ ->
          new SnapshotMessage.Checksums(
              number, values.bits(), Map.of(values.partition(), values.bits()));
      case SnapshotMessage.Checksums _ -> new SnapshotMessage.Drop(number, values.bits());
      case SnapshotMessage.Drop _ ->
          new SnapshotMessage.Locate(number, values.bits(), values.partition());
      case SnapshotMessage.Locate _ ->
          new SnapshotMessage.Located(
              number,
              values.millis(0),
              List.of(new SnapshotPart(values.node(), values.bits())),
              values.coin());
      case SnapshotMessage.Located _ ->
          new SnapshotMessage.FetchRecords(
              number,
              new Selection.InSnapshot(
                  values.bits(),
                  values.partition(),
                  values.maybe(values::key).map(Key::text).orElse(""),
                  values.maybe(values::key),
                  1 + values.below(Selection.InSnapshot.MAX_REGISTERS)),
              values.coin());
      case SnapshotMessage.FetchRecords _ ->
          new SnapshotMessage.Records(
              number,
              List.of(
                  new StoredRegister(
                      values.key(), Register.accepting(values.ballot(), values.record()))),
              values.maybe(values::key));
      case SnapshotMessage.Records _ ->
          new SnapshotMessage.Digest(number, values.bits(), values.maybe(values::key));
      case SnapshotMessage.Digest _ -> new SnapshotMessage.CloseSnapshot(number);
      case SnapshotMessage.CloseSnapshot _, SnapshotMessage.Gone _ ->
          new SnapshotMessage.Gone(number);
    };
  }

  private WatchMessage.Follow follow() {
    long after = values.count(0);
    List<Integer> entries = List.of(values.partition(), -values.partition());
    return new WatchMessage.Follow(
        values.count(0),
        after,
        values.count(0),
        after / 2,
        new WatchMessage.Wanted(
            values.count(1),
            values.count(1),
            values.count(1),
            entries,
            Optional.of(values.coin() ? entries : List.<Integer>of()).filter(_ -> values.coin())));
  }

  private WatchMessage.Changes changes() {
    long first = values.partition() + 1L;
    return new WatchMessage.Changes(
        values.count(1),
        first,
        new WatchMessage.Excerpt(
            first - 1,
            first + 3,
            List.of(first, first + 2),
            List.of(heldKey(), HeldKey.of(register())),
            values.partition()),
        values.count(0),
        values.count(1),
        first + 3,
        List.of(values.partition()),
        values.count(1),
        values.count(0),
        List.of(new EarlierRun(values.count(1), values.count(0))),
        OptionalLong.of(values.count(0)));
  }

  private HeldKey heldKey() {
    return HeldKey.summarizing(
        new KeyScope.WithPrefix(new Level("", ""), false, values.coin()).summarize(register()));
  }

  private List<StoredRegister> stored() {
    Register promised = Register.EMPTY.promising(values.ballot());
    return Stream.of(register(), register(), new StoredRegister(values.key(), promised))
        .sorted(Comparator.comparing(StoredRegister::key))
        .toList();
  }

  private StoredRegister register() {
    Ballot accepted = values.ballot();
    Register register = Register.accepting(accepted, values.record(), values.dedupState(accepted));
    return new StoredRegister(
        values.key(), register.promising(accepted.max(values.ballotOrZero())));
  }

  private BucketSums sums() {
    return BucketSums.EMPTY.plus(stored());
  }

  private RegisterMessage after(RegisterMessage previous) {
    return switch (previous) {
      case RegisterMessage.Accepted _ ->
          new RegisterMessage.Read(roundId(), location(), kind(), values.coin(), values.coin());
      case RegisterMessage.Read _ ->
          new RegisterMessage.Reported(
              roundId(),
              values.ballotOrZero(),
              values.maybe(values::record),
              values.coin(),
              values.bits());
      case RegisterMessage.Reported _ ->
          new RegisterMessage.Prepare(roundId(), location(), values.ballot(), values.coin());
      case RegisterMessage.Prepare _ -> promised();
      case RegisterMessage.Promised _ -> accept();
      case RegisterMessage.Accept _ -> new RegisterMessage.Outbid(roundId(), values.ballotOrZero());
      case RegisterMessage.Outbid _ -> new RegisterMessage.TooFarAhead(roundId(), values.bits());
      case RegisterMessage.TooFarAhead _ ->
          new RegisterMessage.WrongEpoch(roundId(), values.count(0));
      case RegisterMessage.WrongEpoch _ ->
          new RegisterMessage.Settle(
              values.oneOf(RegisterMessage.Holders.values()), List.of(settled(), settled()));
      case RegisterMessage.Settle _ ->
          new RegisterMessage.StoreOutcomes(roundId(), location(), List.of(outcome(), outcome()));
      case RegisterMessage.StoreOutcomes _ ->
          new RegisterMessage.Recall(roundId(), location(), List.of(values.bits(), values.bits()));
      case RegisterMessage.Recall _ ->
          new RegisterMessage.Recalled(roundId(), values.some(3, this::outcome));
      case RegisterMessage.Recalled _ -> submit();
      case RegisterMessage.Submit _ -> applied();
      case RegisterMessage.Applied _ -> new RegisterMessage.Vote(applied());
      case RegisterMessage.Vote _ ->
          new RegisterMessage.Delayed(values.bits(), values.below(1 << 20), values.below(2) == 0);
      case RegisterMessage.Delayed _ ->
          new RegisterMessage.Declined(values.bits(), values.millis(0), values.millis(0));
      case RegisterMessage.Declined _ ->
          new RegisterMessage.Inquire(values.transactionId(), values.coin());
      case RegisterMessage.Inquire _ ->
          new RegisterMessage.Heartbeat(values.transactionId(), values.coin(), values.count(0));
      case RegisterMessage.Heartbeat _ ->
          new RegisterMessage.Ingest(
              values.bits(),
              values.bits(),
              values.count(1),
              Ballot.initial(values.bits(), values.below(1 << 30)),
              List.of(new InitialValue(values.key(), Value.of(new byte[3]), values.bits() >>> 1)));
      case RegisterMessage.Ingest _ ->
          new RegisterMessage.Ingested(
              values.bits(), values.coin(), (int) values.bits(), values.coin());
      case RegisterMessage.Ingested _ -> new RegisterMessage.Accepted(roundId());
    };
  }

  private RegisterMessage.Promised promised() {
    Ballot accepted = values.ballotOrZero();
    Optional<Record> record = values.maybe(values::record);
    return new RegisterMessage.Promised(roundId(), accepted, record, values.dedupState(accepted));
  }

  private RegisterMessage.Accept accept() {
    return new RegisterMessage.Accept(
        roundId(), location(), proposal(), values.maybe(values::ballotOrZero));
  }

  private RegisterMessage.Settled settled() {
    return new RegisterMessage.Settled(values.key(), values.partition(), values.ballot());
  }

  private Proposal proposal() {
    Ballot ballot = values.ballot();

    return new Proposal(ballot, values.record(), values.dedupState(ballot), values.coin());
  }

  private StoredOutcome outcome() {
    return values.outcome(Ballot.ZERO);
  }

  private RegisterMessage.Submit submit() {
    Key key = values.key();
    return new RegisterMessage.Submit(
        key,
        values.bits(),
        values.millis(0),
        values.size(1),
        values.millis(0),
        values.some(3, () -> values.change(key)),
        values.coin(),
        values.oneOf(Lane.values()));
  }

  private RegisterMessage.Applied applied() {
    Ballot ballot = values.ballotOrZero();
    return new RegisterMessage.Applied(
        values.bits(),
        ballot,
        values.size(0),
        // A version of the same term has an encoding of its own, which chance seldom gives.
        values.some(
            3,
            () ->
                values.coin() && !ballot.equals(Ballot.ZERO)
                    ? new ChangeResult.Written(new Version(ballot), Optional.empty())
                    : values.result(ballot)),
        values.maybe(values::record),
        values.some(1, () -> values.outcome(ballot)));
  }

  private OperationKind kind() {
    return values.oneOf(OperationKind.values());
  }

  private RoundId roundId() {
    return new RoundId(values.bits(), values.size(1));
  }

  private KeyLocation location() {
    return new KeyLocation(values.key(), values.partition(), values.count(0));
  }

  private MembershipMessage after(MembershipMessage previous) {
    return switch (previous) {
      case MembershipMessage.Nack _ ->
          new MembershipMessage.Ping(values.bits(), values.node(), claim(), claims());
      case MembershipMessage.Ping _ -> new MembershipMessage.Ack(values.bits(), claim(), claims());
      case MembershipMessage.Ack _ ->
          new MembershipMessage.Relay(
              values.bits(), new Peer(values.node(), values.address()), time(), claims());
      case MembershipMessage.Relay _ ->
          new MembershipMessage.WrongTarget(values.bits(), values.node(), claim());
      case MembershipMessage.WrongTarget _ -> new MembershipMessage.Gossip(claims());
      case MembershipMessage.Gossip _ -> new MembershipMessage.Join(values.bits(), claim());
      case MembershipMessage.Join _ ->
          new MembershipMessage.Welcome(values.bits(), claim(), claims());
      case MembershipMessage.Welcome _ -> new MembershipMessage.Compare(digest());
      case MembershipMessage.Compare _ -> new MembershipMessage.Differ(buckets(), claims());
      case MembershipMessage.Differ _ -> new MembershipMessage.Reconcile(claims());
      case MembershipMessage.Reconcile _ -> new MembershipMessage.Nack(values.bits());
    };
  }

  private List<Claim> claims() {
    return values.some(4, this::claim);
  }

  /// A claim, its accuser the subject or another.
  public Claim claim() {
    var subject = values.node();
    return new Claim(
        subject,
        values.count(1),
        values.count(0),
        values.oneOf(MemberState.values()),
        values.oneOf(subject, values.node()),
        time(),
        profile());
  }

  private NodeMetadata profile() {
    return new NodeMetadata(
        values.text(255),
        values.address(),
        values.text(255),
        values.size(1),
        values.text(255),
        values.size(0),
        values.count(0),
        values.below(101),
        (int) values.bits(),
        new Responsiveness(
            values.oneOf(true, false), values.oneOf(true, false), values.below(10_001)));
  }

  private Duration time() {
    return values.oneOf(
        Duration.ZERO, Duration.ofMillis(values.below(10_000)), Duration.ofDays(30));
  }

  private ViewDigest digest() {
    var sums = new int[ViewDigest.BUCKETS];
    for (int i = 0; i < sums.length; i++) {
      sums[i] = (int) values.bits();
    }
    return new ViewDigest(sums);
  }

  private List<Integer> buckets() {
    var buckets = new ArrayList<Integer>();
    int oneIn = values.oneOf(1, 2, 100);
    for (int bucket = 0; bucket < ViewDigest.BUCKETS; bucket++) {
      if (values.below(oneIn) == 0) {
        buckets.add(bucket);
      }
    }
    return buckets;
  }

  private MapMessage after(MapMessage previous) {
    return switch (previous) {
      case MapMessage.Pull _ ->
          new MapMessage.GenesisPrepare(
              values.mapBallot(), values.member(), values.some(5, values::address));
      case MapMessage.GenesisPrepare _ ->
          new MapMessage.GenesisPromised(
              values.mapBallot(),
              values.member(),
              values.some(5, values::address),
              values.mapBallot(),
              values.maybe(values::map),
              values.clusterVersion(),
              values.bits() < 0);
      case MapMessage.GenesisPromised _ ->
          new MapMessage.GenesisOutbid(values.mapBallot(), values.mapBallot());
      case MapMessage.GenesisOutbid _ ->
          new MapMessage.GenesisAccept(values.mapBallot(), values.map());
      case MapMessage.GenesisAccept _ ->
          new MapMessage.GenesisAccepted(values.mapBallot(), values.node());
      case MapMessage.GenesisAccepted _ -> new MapMessage.Decided(values.map(), values.bits());
      case MapMessage.Decided _ -> new MapMessage.Advanced(values.delta(), values.bits());
      case MapMessage.Advanced _ -> new MapMessage.Prepare(values.count(1), values.mapBallot());
      case MapMessage.Prepare _ ->
          new MapMessage.Promised(
              values.count(1),
              values.mapBallot(),
              values.mapBallot(),
              values.maybe(values::map),
              values.bits());
      case MapMessage.Promised _ ->
          new MapMessage.Accept(
              values.count(1), values.mapBallot(), values.map(), List.of(values.bits()));
      case MapMessage.Accept _ -> new MapMessage.Accepted(values.count(1), values.mapBallot());
      case MapMessage.Accepted _ ->
          new MapMessage.Outbid(values.count(1), values.mapBallot(), values.mapBallot());
      case MapMessage.Outbid _ ->
          new MapMessage.Report(
              values.count(1),
              values.progress(),
              values.store(),
              values.some(5, values::bits),
              values.text(255));
      case MapMessage.Report _ ->
          new MapMessage.ReportAnswer(
              values.count(1),
              values.coin(),
              values.summary(),
              values.partitions(),
              values.node(),
              values.bits());
      case MapMessage.ReportAnswer _ ->
          new MapMessage.Outdated(values.bits(), values.coin(), values.coin());
      case MapMessage.Outdated _ ->
          new MapMessage.ChangeStatus(
              values.count(1),
              values.text(255),
              values.oneOf(MemberStatus.values()),
              values.bits());
      case MapMessage.ChangeStatus _ ->
          new MapMessage.Answered(values.count(1), values.maybe(() -> "no: " + values.text(99)));
      case MapMessage.Answered _ ->
          new MapMessage.MayStop(
              values.count(1), values.text(99), values.bits(), values.bits() < 0);
      case MapMessage.MayStop _ -> new MapMessage.Replicate(values.count(1), 5, values.bits());
      case MapMessage.Replicate _ ->
          new MapMessage.Open(values.count(1), values.bits(), values.bits(), values.descent());
      case MapMessage.Open _ ->
          new MapMessage.Force(values.count(1), values.nodes(), values.bits());
      case MapMessage.Force _ ->
          new MapMessage.Survey(values.count(1), values.partitionOrNone(), values.bits() < 0);
      case MapMessage.Survey _ ->
          new MapMessage.Surveyed(
              values.count(1),
              values.nodeUsages(),
              values.nodes(),
              values.nodes(),
              List.of(PartitionCondition.values()));
      case MapMessage.Surveyed _ -> new MapMessage.Pull(values.count(0), values.bits());
    };
  }
}
