package io.trefoil.core.register;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.memory.TestPools;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.OperationList;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.pacing.Pacer;
import io.trefoil.core.register.protocol.AdmissionSettings;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterMemory;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterSettings;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.simulation.history.History;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// One random history of one key, or of three with transactions: four nodes, three of which vote,
/// with every message lost, doubled and reordered at will, disks that sync late, crashes that lose
/// what was not synced, clocks that differ. Far denser in bad luck than a simulated cluster, and
/// far faster, because nothing else runs.
final class Turmoil extends PulsedNetwork {

  private static final Key KEY = new Key("k");
  private static final List<Key> KEYS = List.of(KEY, new Key("l"), new Key("m"));
  private static final int OPERATIONS = 9;
  private static final Duration IDEMPOTENCY = Duration.ofSeconds(10);
  private static final int MAX_PULSES = 20;
  private static final int IDLE = 20;
  private static final int STEPS = 6_000;

  /// A write that is repeated under its Idempotency-Key.
  ///
  /// @param call its number in the history, which also serves as its key
  /// @param untilNanos the last time at which it may be repeated
  private record Repeated(long call, Operation operation, long untilNanos) {}

  /// A page of others' replicas on its way to a node, good for one epoch.
  private record Page(Site to, long epoch, List<StoredRegister> entries, Ballot floor) {}

  private record Disk(Map<Key, Register> registers, Optional<PartitionReplica> replica) {
    static final Disk EMPTY = new Disk(Map.of(), Optional.empty());

    Disk after(RegisterWrite write) {
      return switch (write) {
        case RegisterWrite.Changed(_, Key key, _, Register changed, _) ->
            new Disk(with(key, changed), replica);
        case RegisterWrite.Collected(PartitionReplica raised, Key key, _) ->
            new Disk(with(key, Register.EMPTY), Optional.of(raised));
        case RegisterWrite.Unlisted _, RegisterWrite.SetAside _ -> this;
        case RegisterWrite.Page _ ->
            throw new AssertionError("without a change log, all copies are merged");
        case RegisterWrite.ReplicasChanged(var kept, var erased) ->
            new Disk(erased.isEmpty() ? registers : Map.of(), kept.stream().findFirst());
      };
    }

    private Map<Key, Register> with(Key key, Register register) {
      Map<Key, Register> next = new LinkedHashMap<>(registers);
      next.put(key, register);
      return next;
    }
  }

  private final Set<Rule> rules;
  private final boolean moves;
  private final List<Site> sites = new ArrayList<>();
  private final List<Page> pages = new ArrayList<>();

  /// The nodes that copied all that a majority of the old voters held, in the newest epoch.
  private final Set<NodeId> complete = new LinkedHashSet<>();

  private ReplicaSet newest =
      ReplicaSet.of(1, List.of(new NodeId(1), new NodeId(2), new NodeId(3)));

  /// Where clients wait, by the number of their call.
  private final Map<Long, Site> waiting = new LinkedHashMap<>();

  /// The writes to be repeated.
  private final List<Repeated> repeats = new ArrayList<>();

  /// The call behind each repeated request.
  private final Map<Long, Repeated> repeated = new LinkedHashMap<>();

  private final List<Version> versions = new ArrayList<>();
  private final History history = new History();
  private int left = OPERATIONS;
  private int values;
  private long requests = OPERATIONS;

  /// How many processes freeze, and in how many steps of a thousand one crashes or starts. With
  /// fewer crashes more operations are repeated until their outcome is known.
  private int freezes;

  private int crashes = 4;

  /// How many of a hundred packets are lost.
  private int losses = 8;

  private boolean isRepeating;
  private boolean hasTransactions;
  private boolean areOptional;
  private boolean hasSlowReads;

  private boolean hasPulsed;

  /// @param moves whether the voters change
  Turmoil(long seed, Set<Rule> rules, boolean moves) {
    super(seed);
    this.moves = moves;
    this.rules = EnumSet.copyOf(rules);
    this.rules.remove(Rule.STOP_AT_DEADLINE);
    for (int node = 1; node <= (moves ? 5 : 4); node++) {
      sites.add(new Site(node));
    }
    sites.forEach(Site::start);
  }

  /// The same with processes that freeze, and with fewer losses and crashes. Half of the writes
  /// have an Idempotency-Key, and are repeated at other nodes, whether their outcome is known or
  /// not.
  static Turmoil repeating(long seed, Set<Rule> rules, boolean moves) {
    Turmoil turmoil = new Turmoil(seed, rules, moves);
    turmoil.isRepeating = true;
    turmoil.freezes = turmoil.random.nextInt(2);
    turmoil.crashes = turmoil.random.nextInt(3) == 0 ? 4 : 1;
    turmoil.losses = turmoil.random.nextInt(3) == 0 ? 8 : 2;
    turmoil.rules.addAll(rules);
    if (turmoil.random.nextBoolean()) {
      turmoil.fillDedupState();
    }
    turmoil.sites.forEach(Site::start);
    return turmoil;
  }

  /// The same, with transactions among the operations. They need many more messages, so most steps
  /// only deliver packets and sync disks.
  static Turmoil transacting(long seed, Set<Rule> rules, boolean moves) {
    Turmoil turmoil = repeating(seed, rules, moves);
    turmoil.hasTransactions = true;
    turmoil.hasSlowReads = seed % 3 == 0;

    return turmoil;
  }

  /// The same with optional transactions, whose late commits are withdrawn.
  static Turmoil withdrawing(long seed, Set<Rule> rules, boolean moves) {
    Turmoil turmoil = transacting(seed, rules, moves);
    turmoil.areOptional = true;
    return turmoil;
  }

  /// Gives the key so many outcomes that the next ones go to the idempotency table.
  private void fillDedupState() {
    var refused = new ChangeResult.Refused(Optional.empty());
    List<StoredOutcome> outcomes =
        LongStream.rangeClosed(1, 16)
            .mapToObj(i -> new StoredOutcome(-i, 0, 0, WALL_MILLIS + 600_000, refused))
            .toList();
    Register full =
        Register.accepting(
            Ballot.lowestOf(1),
            Record.tombstone(Version.NONE),
            new DedupState(List.of(), 0, outcomes, 0));
    newest.all().forEach(voter -> site(voter).disk = new Disk(Map.of(KEY, full), Optional.empty()));
  }

  /// Runs to the end.
  History run() {
    for (int step = 0; step < STEPS && isBusy(); step++) {
      step(sites.get(random.nextInt(sites.size())));
    }
    return history;
  }

  private boolean isBusy() {
    repeats.removeIf(write -> write.untilNanos() < nanos);
    return left > 0 || !waiting.isEmpty() || !repeats.isEmpty();
  }

  /// The epoch that the voters came to.
  long epoch() {
    return newest.epoch();
  }

  private void step(Site site) {
    if (hasTransactions && random.nextInt(5) > 0 && !packets.isEmpty()) {
      deliver();
      site.syncSome();
      return;
    }
    if (hasTransactions && random.nextInt(10) > 0 && packets.isEmpty()) {
      sites.stream().filter(Site::isRunning).forEach(Site::syncSome);
    }
    int dice = random.nextInt(1_000);
    if (dice < (isRepeating ? 30 : 60) && left > 0 && waiting.size() < 3) {
      site.ask();
    } else if (dice < 60 && !repeats.isEmpty() && waiting.size() < 2) {
      site.repeat(repeats.remove(random.nextInt(repeats.size())));
    } else if (dice < 60 + crashes) {
      crashOrStart(site);
    } else if (dice == 64 && freezes > 0 && site.isRunning()) {
      freezes--;
      site.pause(Duration.ofMillis(random.nextInt(20_000)));
    } else if (moves && dice < 180) {
      move(site);
    } else if (dice < (moves ? 330 : 250)) {
      site.syncSome();
    } else if (dice < (moves ? 400 : 330) || packets.isEmpty() && !site.isWriting()) {
      advanceUntilSomethingNew();
    } else if (packets.isEmpty()) {
      site.syncSome();
    } else {
      deliver();
    }
  }

  /// Lets time pass until something else happens than that a node shows that it is not frozen.
  /// While no client waits, this is rare: otherwise outcomes would expire before the next
  /// operation.
  private void advanceUntilSomethingNew() {
    if (!isRepeating) {
      advance();
      return;
    }
    hasPulsed = !waiting.isEmpty() || random.nextInt(IDLE) == 0;
    for (int pulse = 0; pulse < MAX_PULSES && hasPulsed; pulse++) {
      hasPulsed = false;
      advance();
    }
  }

  private Operation operation() {
    if (!hasTransactions) {
      return operation(KEY);
    }
    return switch (random.nextInt(5)) {
      case 0 -> operation(anyKey());
      case 1 -> new OperationList(KEYS.stream().map(RegisterScript::get).toList());
      default ->
          new OperationList(Stream.generate(() -> Request.of(part(anyKey()))).limit(3).toList());
    };
  }

  private Key anyKey() {
    return KEYS.get(random.nextInt(KEYS.size()));
  }

  private Operation part(Key key) {
    return switch (random.nextInt(6)) {
      case 0 -> operation(key);
      case 1 -> new Operation.Delete(key, new Condition.Always());
      case 2 -> new Operation.Get(key, Consistency.LINEARIZABLE);
      default -> new Operation.Add(key, random.nextInt(1_000), 20, new Condition.Always());
    };
  }

  private Operation operation(Key key) {
    return switch (random.nextInt(moves ? 12 : 10)) {
      case 0, 1, 2 -> new Operation.Put(key, value(), new Condition.Always());
      case 3, 4, 5 -> new Operation.Get(key, Consistency.LINEARIZABLE);
      case 6, 10, 11 -> new Operation.Delete(key, new Condition.Present());
      case 7 -> new Operation.Put(key, value(), new Condition.Absent());
      default ->
          new Operation.Put(
              key,
              value(),
              versions.isEmpty()
                  ? new Condition.Present()
                  : new Condition.VersionIn(
                      List.of(
                          versions.get(
                              versions.size()
                                  - 1
                                  - random.nextInt(Math.min(2, versions.size()))))));
    };
  }

  private Value value() {
    return Value.of((++values + "00000").getBytes(StandardCharsets.UTF_8));
  }

  private void crashOrStart(Site site) {
    if (site.machine.isEmpty()) {
      site.start();
    } else if (sites.stream().filter(other -> other.machine.isEmpty()).count() < 2) {
      site.crash();
      pages.removeIf(page -> page.to() == site);
      waiting.values().removeIf(at -> at == site);
    }
  }

  /// The voters change, a node learns of it, or a node copies what the others hold.
  private void move(Site site) {
    switch (random.nextInt(6)) {
      case 0 -> decide();
      case 1, 2 -> site.learn();
      case 3, 4 -> site.copy();
      default -> {
        if (!pages.isEmpty()) {
          Page page = pages.remove(random.nextInt(pages.size()));
          page.to().install(page);
        }
      }
    }
  }

  private void decide() {
    long epoch = newest.epoch() + 1;
    List<NodeId> target = newest.target();
    if (!newest.isMoving()) {
      newest = newest.moving(epoch, drawnTarget());
    } else if (complete.stream().filter(target::contains).count() * 2 > target.size()
        || !rules.contains(Rule.CATCH_UP_FIRST)) {
      newest = newest.moved(epoch);
    } else if (random.nextInt(4) == 0) {
      newest = newest.moving(epoch, newest.old());
    } else {
      return;
    }
    complete.clear();
  }

  private List<NodeId> drawnTarget() {
    List<NodeId> all = new ArrayList<>(sites.stream().map(site -> site.id).toList());
    Collections.shuffle(all, new Random(random.nextLong()));
    return List.copyOf(all.subList(0, 3));
  }

  private void deliver() {
    int at = random.nextInt(10) < 7 ? random.nextInt(packets.size()) : 0;
    Packet<RegisterMessage> packet = packets.get(at);
    if (hasSlowReads
        && packet.message() instanceof RegisterMessage.Read read
        && read.location().key().equals(KEYS.getLast())
        && random.nextInt(100) > 0) {
      return; // Reads of one key are slow, so that a whole transaction fits between two reads.
    }
    if (random.nextInt(100) >= 6 || packets.size() > 200) {
      packets.remove(at);
    }
    if (random.nextInt(100) >= losses) {
      deliver(packet);
    }
  }

  private Site site(NodeId node) {
    return sites.get((int) node.bits() - 1);
  }

  private final class Site extends PulsedHost implements SinglePartition {
    private Disk disk = Disk.EMPTY;
    private ReplicaSet view = newest;
    private long installing;

    private Site(int node) {
      super(new NodeId(node), new Address("node" + node, 1));
      aheadMillis = random.nextInt(4) == 0 ? random.nextInt(400) : 0;
    }

    @Override
    protected RegisterMachine boot() {
      var replicas = disk.replica().stream().toList();
      var settings =
          new RegisterSettings(
              AdmissionSettings.DEFAULT,
              Duration.ofMillis(1),
              IDEMPOTENCY,
              RegisterMemory.of(TestPools.large()),
              replicas,
              new ToyInterpreter(),
              rules);
      return new RegisterMachine(
          id, this, new HybridClock(id, runs), freezes, random.split(), new Pacer(50, 1), settings);
    }

    /// Nothing expires here.
    @Override
    protected Input<RegisterMessage, RegisterAlarm> read(
        Effect.Scan<RegisterMessage, RegisterAlarm, RegisterWrite> scan) {
      return new Input.Scanned<>(scan.requestId(), new ScanPage(List.of(), true));
    }

    void ask() {
      if (machine.isPresent()) {
        Operation operation = operation();
        long call = history.invoke(left--, (int) id.bits(), operation, nanos);
        boolean isRead =
            operation instanceof Operation.Get
                || operation instanceof OperationList list && !list.mayWrite();
        if (areOptional && operation instanceof OperationList list) {
          ask(call, requestOf(call, new OptionalTransaction(list), 0));
        } else if (isRead || !isRepeating || random.nextBoolean()) {
          ask(call, requestOf(call, operation, 0));
        } else {
          long timeout = Request.DEFAULT_TIMEOUT_MILLIS * 1_000_000;
          var write = new Repeated(call, operation, nanos + IDEMPOTENCY.toNanos() - timeout);
          repeats.addAll(Collections.nCopies(random.nextInt(4), write));
          repeat(write);
        }
      }
    }

    void repeat(Repeated write) {
      long request = ++requests;
      repeated.put(request, write);
      Request plain = requestOf(write.call(), write.operation(), write.call() + 1);
      // Two of three share a session. Their client does not wait, so it may supersede an open
      // write.
      ask(
          request,
          write.call() % 3 == 0 ? plain : plain.identifiedBy(Long.MAX_VALUE, write.call()));
    }

    /// Every eighth call waits for all voters.
    private Request requestOf(long call, Operation operation, long idempotency) {
      Request.Ack ack = call % 8 == 7 ? Request.Ack.ALL : Request.Ack.QUORUM;
      return new Request(operation, ack, idempotency, Request.DEFAULT_TIMEOUT_MILLIS);
    }

    /// A request waits while the process is frozen.
    private void ask(long number, Request request) {
      if (machine.isPresent()) {
        waiting.put(number, this);
        whenAwake(0, () -> take(new Input.Asked<>(number, request)));
      }
    }

    @Override
    protected void reply(long request, Outcome outcome) {
      waiting.remove(request);
      if (repeated.containsKey(request)) {
        history.answer((int) repeated.get(request).call(), outcome, nanos);
      } else {
        history.complete((int) request, outcome, nanos);
      }
      switch (outcome) {
        case Outcome.Done(Version version, _, _) -> versions.add(version);
        case Outcome.Found(var record, _) -> record.map(Record::version).ifPresent(versions::add);
        case Outcome.Refused(var version) -> version.ifPresent(versions::add);
        case Outcome.Inspected _,
            Outcome.Transacted _,
            Outcome.Listed _,
            Outcome.OfStore _,
            Outcome.Unchanged _,
            Outcome.Invalid _,
            Outcome.NotDone _,
            Outcome.Unknown _ -> {
          // Tells no version.
        }
      }
    }

    /// What is on disk with all that is on its way there.
    private Disk latest() {
      Disk latest = disk;
      for (RegisterWrite write : unwritten()) {
        latest = latest.after(write);
      }
      return latest;
    }

    @Override
    protected Input<RegisterMessage, RegisterAlarm> read(
        Effect.Fetch<RegisterMessage, RegisterAlarm, RegisterWrite> fetch) {
      return new Input.Fetched<>(
          fetch.requestId(), latest().registers().getOrDefault(fetch.key(), Register.EMPTY));
    }

    @Override
    protected void written(RegisterWrite write) {
      disk = disk.after(write);
    }

    @Override
    protected void perform(Effect<RegisterMessage, RegisterAlarm, RegisterWrite> effect) {
      boolean isRepair = effect instanceof Effect.Wake(RegisterAlarm.RepairDue _, _);
      if (moves || !isRepair) {
        super.perform(effect);
      }
    }

    @Override
    void awaitPulse() {
      if (isRepeating) {
        super.awaitPulse();
      }
    }

    @Override
    void pulse(long lateNanos) {
      hasPulsed = true;
      super.pulse(lateNanos);
      takeDurableRequestId();
    }

    /// One sync makes several writes durable, but not always all.
    void syncSome() {
      do {
        sync();
      } while (isWriting() && random.nextInt(5) > 0);
    }

    void learn() {
      if (machine.isPresent() && view.epoch() < newest.epoch()) {
        view = newest;
        tell(new Notice.MapAdopted(newest.epoch()));
      }
    }

    /// Takes a look at so many others that with the node itself they are a majority of the old.
    void copy() {
      if (machine.isEmpty() || !view.target().contains(id)) {
        return;
      }
      List<NodeId> sources = new ArrayList<>();
      if (view.old().contains(id)) {
        sources.add(id);
      }
      List<StoredRegister> entries = new ArrayList<>();
      Ballot floor = Ballot.ZERO;
      for (NodeId old : view.old()) {
        Site source = site(old);
        boolean enough = sources.size() * 2 > view.old().size();
        if (!enough
            && !sources.contains(old)
            && source.machine.isPresent()
            && source.view.epoch() == view.epoch()) {
          sources.add(old);

          floor = floor.max(source.machine.get().floor(0));
          source
              .latest()
              .registers()
              .forEach(
                  (key, register) ->
                      entries.add(new StoredRegister(key, register.copiedIn(view.epoch()))));
        }
      }
      if (sources.size() * 2 > view.old().size()) {
        pages.add(new Page(this, view.epoch(), entries, floor));
        machine.get().copying(0, true);
      }
    }

    void install(Page page) {
      RegisterMachine running = machine.orElseThrow();
      List<Effect<RegisterMessage, RegisterAlarm, RegisterWrite>> effects = new ArrayList<>();
      running.begin(now(), effects::add);
      running.copying(0, pages.stream().anyMatch(other -> other.to() == this));
      boolean isCurrent = view.epoch() == page.epoch();
      if (isCurrent) {
        installing = page.epoch();
        running.install(0, page.entries(), page.floor(), 1);
      }
      performAll(effects);
      if (isCurrent) {
        takeDurableRequestId();
      }
    }

    @Override
    public void take(Input<RegisterMessage, RegisterAlarm> input) {
      super.take(input);
      takeDurableRequestId();
    }

    private void takeDurableRequestId() {
      while (machine.flatMap(RegisterMachine::takeDurableRequestId).isPresent()) {
        if (installing == newest.epoch()) {
          complete.add(id);
        }
      }
    }

    @Override
    public ReplicaSet voters() {
      return view;
    }

    @Override
    public Site host(NodeId node) {
      return site(node);
    }

    @Override
    public boolean isReachable(NodeId node) {
      return node.equals(id) || site(node).machine.isPresent() || random.nextInt(3) > 0;
    }

    @Override
    public boolean isFull(NodeId node) {
      return false;
    }
  }
}
