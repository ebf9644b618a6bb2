package io.trefoil.core;

import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Machine;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Now;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.hardware.LinkQuality;
import io.trefoil.simulation.world.VirtualNetwork;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/// Hosts that all run the same protocol's machine, in virtual time and one thread. Each has an
/// address, a disk and a clock that outlive its process. The same seed gives the same run.
///
/// With links, packets and disks take their time. Without links a packet waits in [#packets] until
/// the test delivers it, and a write until the test calls [Host#sync]; [#run] does both at once.
///
/// @param <M> the protocol's messages
/// @param <A> its alarms
/// @param <W> what it writes to disk
/// @param <P> its machine
public abstract class MachineNetwork<M, A, W, P extends Machine<M, A, W>> {

  /// The wall clock at the beginning, in milliseconds since 1970.
  public static final long WALL_MILLIS = 1_700_000_000_000L;

  private static final long MIN_DISK_NANOS = 10_000;
  private static final long MAX_DISK_NANOS = 2_000_000;

  /// A message on its way.
  ///
  /// @param epoch of the sender's map; 0 if the protocol knows none
  public record Packet<M>(Peer from, Peer to, long epoch, M message) {}

  /// @param work says whether anything happened: an alarm may have been cancelled
  private record Due(long nanos, int host, long order, BooleanSupplier work) {

    /// At the same time, hosts act in the order of their numbers.
    static final Comparator<Due> ORDER =
        Comparator.comparingLong(Due::nanos)
            .thenComparingInt(Due::host)
            .thenComparingLong(Due::order);
  }

  public final SplittableRandom random;

  /// Without links: all packets on their way, oldest first.
  public final List<Packet<M>> packets = new ArrayList<>();

  /// What all machines announced.
  public final List<Event> events = new ArrayList<>();

  /// What clients were answered, by the number of the request.
  public final Map<Long, Outcome> outcomes = new LinkedHashMap<>();

  protected long nanos;
  private final Optional<VirtualNetwork> links;
  private final Map<Address, Host> byAddress = new LinkedHashMap<>();
  private final PriorityQueue<Due> queue = new PriorityQueue<>(Due.ORDER);
  private long dues;
  private long marks;
  private int hosts;

  /// A network without links.
  protected MachineNetwork(long seed) {
    random = new SplittableRandom(seed);
    links = Optional.empty();
  }

  /// A network with links.
  ///
  /// @param most how many hosts there may be
  protected MachineNetwork(long seed, int most, LinkQuality quality) {
    random = new SplittableRandom(seed);
    links = Optional.of(new VirtualNetwork(random.split(), most, quality));
  }

  /// The links, to make them worse. Hosts are numbered from 0 in the order of their making.
  public final VirtualNetwork links() {
    return links.orElseThrow();
  }

  /// The time, by a clock that is right.
  public final Now now() {
    return new Now(nanos, WALL_MILLIS + nanos / 1_000_000);
  }

  /// Lets time pass. What is due happens in the order of its time.
  public final void run(Duration time) {
    run(time, this::settle);
  }

  public final void run(long millis) {
    run(Duration.ofMillis(millis));
  }

  /// Lets time pass while packets and writes wait, which they do only without links.
  public final void pass(long millis) {
    run(Duration.ofMillis(millis), () -> {});
  }

  private void run(Duration time, Runnable afterEach) {
    long end = nanos + time.toNanos();
    afterEach.run();
    while (!queue.isEmpty() && queue.peek().nanos <= end) {
      happen(queue.poll());
      afterEach.run();
    }
    nanos = Math.max(nanos, end);
  }

  /// Without links: all packets arrive and all writes become durable, until none waits.
  public final void settle() {
    while (links.isEmpty() && isBusy()) {
      List<Packet<M>> batch = List.copyOf(packets);
      packets.clear();
      batch.forEach(this::deliver);
      byAddress.values().forEach(Host::syncAll);
    }
  }

  private boolean isBusy() {
    return !packets.isEmpty() || byAddress.values().stream().anyMatch(Host::isSyncing);
  }

  /// Lets time pass until the next thing happens, if anything is due at all.
  public final void advance() {
    boolean happened = false;
    while (!happened && !queue.isEmpty()) {
      happened = happen(queue.poll());
    }
  }

  /// Time passes and nothing happens: all that is due meanwhile is late.
  public final void skip(long millis) {
    nanos += millis * 1_000_000;
  }

  /// A packet arrives, if a process runs at its address.
  public final void deliver(Packet<M> packet) {
    Host host = byAddress.get(packet.to().address());
    if (host != null && host.machine.isPresent()) {
      host.hear(packet);
    }
  }

  /// Does something later, whatever happens to the hosts.
  protected final void after(Duration time, Runnable work) {
    add(
        nanos + time.toNanos(),
        -1,
        () -> {
          work.run();
          return true;
        });
  }

  private boolean happen(Due due) {
    nanos = Math.max(nanos, due.nanos);
    return due.work.getAsBoolean();
  }

  private void add(long at, int host, BooleanSupplier work) {
    queue.add(new Due(at, host, ++dues, work));
  }

  /// A place where one process runs at a time.
  public abstract class Host {

    /// The identity on its disk.
    public NodeId id;

    public final Address address;

    /// The process that runs here.
    public Optional<P> machine = Optional.empty();

    /// What the machines here announced.
    public final List<Event> events = new ArrayList<>();

    /// How often a process was started here.
    public long runs;

    /// How far the wall clock is ahead.
    public long aheadMillis;

    private final int number = hosts++;
    private final Map<A, Long> alarms = new HashMap<>();
    private final Deque<Effect.Persist<M, A, W>> unwritten = new ArrayDeque<>();
    private long diskBusyUntil;

    /// No write ends any more.
    public boolean diskHangs;

    private long pausedUntil;

    protected Host(NodeId id, Address address) {
      this.id = id;
      this.address = address;
    }

    /// Makes the machine, of what is on disk.
    protected abstract P boot();

    /// A write became durable.
    protected void written(W write) {
      throw new AssertionError("this protocol writes nothing: " + write);
    }

    /// Reads a register.
    protected Input<M, A> read(Effect.Fetch<M, A, W> fetch) {
      throw new AssertionError("this protocol reads no single register: " + fetch);
    }

    /// Reads a part of a partition.
    protected Input<M, A> read(Effect.Scan<M, A, W> scan) {
      throw new AssertionError("this protocol reads no partition: " + scan);
    }

    /// The epoch that its packets name.
    public long epoch() {
      return 0;
    }

    /// A packet arrived.
    protected void hear(Packet<M> packet) {
      whenAwake(0, () -> take(new Input.Heard<>(packet.from(), packet.message())));
    }

    public final Peer peer() {
      return new Peer(id, address);
    }

    /// The time by its own clock.
    public final Now now() {
      return new Now(nanos, WALL_MILLIS + nanos / 1_000_000 + aheadMillis);
    }

    /// Starts a process, in place of the one that runs at this address.
    public void start() {
      if (machine.isPresent()) {
        crash();
      }
      runs++;
      byAddress.put(address, this);
      machine = Optional.of(boot());
      tell(new Notice.Started());
    }

    public final void startIfDown() {
      if (machine.isEmpty()) {
        start();
      }
    }

    /// Ends the process. Writes that are not durable are lost.
    public void crash() {
      machine = Optional.empty();
      alarms.clear();
      unwritten.clear();
      diskBusyUntil = 0;
      pausedUntil = 0;
    }

    /// Freezes the process. Packets wait, then alarms are late.
    public void pause(Duration time) {
      pausedUntil = nanos + time.toNanos();
    }

    /// Whether a process runs and is not frozen.
    public final boolean isRunning() {
      return machine.isPresent() && nanos >= pausedUntil;
    }

    public final void tell(Notice notice) {
      take(new Input.Told<>(notice));
    }

    /// Gives the process an admin command.
    public final void command(Command command) {
      tell(new Notice.Commanded(command));
    }

    /// Gives the process an input, if one runs.
    public void take(Input<M, A> input) {
      List<Effect<M, A, W>> effects = new ArrayList<>();
      machine.ifPresent(running -> running.on(input, now(), effects::add));
      performAll(effects);
    }

    /// Without links, a read is answered at once. The writes that follow from it must not overtake
    /// those that were emitted before.
    protected final void performAll(List<Effect<M, A, W>> effects) {
      Predicate<Effect<M, A, W>> goesFirst = e -> links.isEmpty() && e instanceof Effect.Persist;
      effects.stream().filter(goesFirst).forEach(this::perform);
      effects.stream().filter(goesFirst.negate()).forEach(this::perform);
    }

    /// Whether a write waits to become durable.
    public final boolean isWriting() {
      return !unwritten.isEmpty();
    }

    /// The writes that are not durable yet, oldest first.
    protected final List<W> unwritten() {
      return unwritten.stream().map(Effect.Persist::write).toList();
    }

    /// Makes the oldest write durable, if one waits.
    public final void sync() {
      Effect.Persist<M, A, W> next = unwritten.poll();
      if (next != null) {
        written(next.write());
        take(new Input.Persisted<>(next.requestId()));
      }
    }

    private boolean isSyncing() {
      return isWriting() && !diskHangs;
    }

    private void syncAll() {
      while (isSyncing()) {
        sync();
      }
    }

    /// Does what a machine asks for.
    protected void perform(Effect<M, A, W> effect) {
      switch (effect) {
        case Effect.Send<M, A, W>(Peer to, M message) ->
            send(new Packet<>(peer(), to, epoch(), message));
        case Effect.Wake<M, A, W>(A alarm, Duration after) -> wake(alarm, after);
        case Effect.Cancel<M, A, W>(A alarm) -> alarms.remove(alarm);
        case Effect.Persist<M, A, W> persist -> {
          unwritten.add(persist);
          if (links.isPresent()) {
            onDisk(this::sync);
          }
        }
        case Effect.Fetch<M, A, W> fetch -> onDisk(() -> take(read(fetch)));
        case Effect.Scan<M, A, W> scan -> onDisk(() -> take(read(scan)));
        case Effect.Reply<M, A, W>(long number, Outcome outcome) -> reply(number, outcome);
        case Effect.Announce<M, A, W>(Event event) -> announce(event);
      }
    }

    protected void reply(long number, Outcome outcome) {
      if (outcomes.put(number, outcome) != null) {
        throw new AssertionError("request " + number + " was answered twice");
      }
    }

    protected void announce(Event event) {
      events.add(event);
      MachineNetwork.this.events.add(event);
    }

    /// Does something when the disk gets to it, unless the process ends before: at once if there
    /// are no links. One thing is done after the other.
    protected final void onDisk(Runnable work) {
      if (links.isEmpty()) {
        work.run();
        return;
      }
      long run = runs;
      long takes = random.nextLong(MIN_DISK_NANOS, MAX_DISK_NANOS);
      diskBusyUntil = Math.max(diskBusyUntil, nanos + takes);
      add(diskBusyUntil, number, () -> machine.isPresent() && run == runs && whenAwake(0, work));
    }

    protected void send(Packet<M> packet) {
      if (links.isEmpty()) {
        packets.add(packet);
        return;
      }
      Host receiver = byAddress.get(packet.to().address());
      if (receiver == null) {
        return;
      }
      long[] delays = new long[2];
      int copies = links.get().carry(number, receiver.number, 0, delays);
      for (int copy = 0; copy < copies; copy++) {
        after(Duration.ofNanos(delays[copy]), () -> deliver(packet));
      }
    }

    /// Like an alarm, but for the host itself. The work is told how many nanoseconds it is late.
    protected final void setTimer(Duration after, LongConsumer work) {
      long due = nanos + after.toNanos();
      long run = runs;
      add(
          due,
          number,
          () -> machine.isPresent() && run == runs && whenAwake(1, () -> work.accept(nanos - due)));
    }

    private void wake(A alarm, Duration after) {
      long due = nanos + after.toNanos();
      long mark = ++marks;
      alarms.put(alarm, mark);
      add(due, number, () -> isSet(alarm, mark) && whenAwake(1, () -> fire(alarm, mark, due)));
    }

    private boolean isSet(A alarm, long mark) {
      Long set = alarms.get(alarm);
      return set != null && set == mark;
    }

    private void fire(A alarm, long mark, long due) {
      if (alarms.remove(alarm, mark)) {
        take(new Input.Fired<>(alarm, nanos - due));
      }
    }

    /// Does something now, or when the process is not frozen any more.
    ///
    /// @param order what has a higher one comes later
    protected final boolean whenAwake(int order, Runnable work) {
      if (nanos >= pausedUntil) {
        work.run();
        return true;
      }
      long run = runs;
      add(
          pausedUntil + order,
          number,
          () -> machine.isPresent() && run == runs && whenAwake(order, work));
      return false;
    }
  }
}
