package io.trefoil.simulation.world;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Write;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.simulation.world.Host.Status;
import io.trefoil.simulation.world.ScheduledEvent.Completion;
import io.trefoil.simulation.world.ScheduledEvent.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// Executes the events of the queue one by one: passes inputs to the machines and carries out their
/// effects.
final class EventLoop {

  private static final long RESOLVE_EVERY = Duration.ofSeconds(5).toNanos();
  private static final int MAX_VIOLATIONS = 100;

  /// One of so many messages goes through the wire format, even between nodes of one release.
  private static final int SAMPLED = 500;

  final VirtualNetwork network;
  final RandomGenerator disks;
  final List<Observer> observers = new ArrayList<>();
  final List<Violation> violations = new ArrayList<>();
  ToIntFunction<Envelope> size = _ -> 0;
  long now;
  long events;
  private final WorldSettings settings;
  private final EventQueue queue = new EventQueue();
  private final VirtualWire wire = new VirtualWire(this::violated);

  /// How many messages have not gone through the wire format since the last one that has.
  private int unencoded;

  private final Map<Address, Host> routes = new LinkedHashMap<>();
  private final List<Host> seeds = new ArrayList<>();
  private final long[] delays = new long[2];

  EventLoop(WorldSettings settings, RandomStreams streams) {
    this.settings = settings;
    this.disks = streams.stream("disks");
    this.network =
        new VirtualNetwork(streams.stream("network"), settings.hosts(), settings.links());
  }

  void add(Host host) {
    routes.put(host.address(), host);
    if (seeds.size() < settings.seeds()) {
      seeds.add(host);
    }
  }

  /// The current addresses of a host's seeds.
  List<Address> seeds(Host host) {
    return host.seeds.orElse(seeds).stream().map(Host::address).toList();
  }

  /// Gives a host another address. The old one stays unused until another host gets it.
  void move(Host host, Address to) {
    routes.remove(host.address(), host);
    host.address = to;
    routes.put(to, host);
  }

  void at(long nanos, Runnable work) {
    queue.add(Math.max(now, nanos), new ScheduledEvent.Errand(work));
  }

  /// Beyond the limit, only the first violation of each rule is kept.
  void violated(String rule, String message) {
    if (violations.size() < MAX_VIOLATIONS
        || violations.stream().noneMatch(each -> each.rule().equals(rule))) {
      violations.add(new Violation(rule, now, message));
    }
  }

  void runUntil(long nanos) {
    while (!queue.isEmpty() && queue.nextAt() <= nanos) {
      now = queue.nextAt();
      execute(queue.poll());
    }
    now = Math.max(now, nanos);
  }

  /// Passes an input to a process, or queues it while the process is paused.
  void offer(Host host, Input<Envelope, Alarm> input) {
    if (host.status == Status.PAUSED) {
      host.backlog.add(input);
    } else if (host.status == Status.UP) {
      deliver(host, input);
    }
  }

  /// Sends the seed addresses to a process, now and at regular intervals.
  void resolve(Host host, int boot) {
    if (host.boot == boot && host.status != Status.DOWN) {
      offer(host, new Input.Told<>(new Notice.SeedsResolved(seeds(host))));
      queue.add(now + RESOLVE_EVERY, new ScheduledEvent.Resolution(host, boot));
    }
  }

  /// Kills a process.
  void crash(Host host) {
    if (host.status == Status.DOWN) {
      return;
    }
    host.reset();
    host.disk.crash(disks);
    var clients = List.copyOf(host.clients.values());
    host.clients.clear();
    clients.forEach(client -> at(now, () -> client.accept(Optional.empty())));
    var watchers = List.copyOf(host.watchers.values());
    host.watchers.clear();
    watchers.forEach(client -> at(now, () -> client.accept(Optional.empty())));
    changed(host);
  }

  /// Resumes a paused process: first it gets the packets that waited, then the alarms that it
  /// missed.
  void resume(Host host) {
    if (host.status != Status.PAUSED) {
      return;
    }
    host.suspendedAt.ifPresent(since -> thaw(host, now - since));
    host.status = Status.UP;
    host.interruptions++;
    changed(host);
    while (!host.backlog.isEmpty()) {
      deliver(host, host.backlog.poll());
    }
    host.packetsWaiting = 0;
    var missed = List.copyOf(host.missed);
    host.missed.clear();
    missed.forEach(this::fire);
  }

  /// A machine was suspended: its alarms come later by as much.
  private void thaw(Host host, long nanos) {
    host.suspendedAt = OptionalLong.empty();
    host.clock().stoodStill(nanos);
    host.missed.clear();
    for (Timer timer : List.copyOf(host.alarms.values())) {
      long left = host.clock().clockNanos(timer.due + nanos - now);
      wake(host, timer.alarm, Duration.ofNanos(left));
    }
  }

  /// The clocks of a host have another speed from now on. Its alarms come by these clocks. Nothing
  /// changes while the machine is suspended.
  ///
  /// @param partsPerMillion how much too fast; negative if too slow
  void skew(Host host, double partsPerMillion) {
    if (host.suspendedAt.isPresent()) {
      return;
    }
    List<Timer> timers = List.copyOf(host.alarms.values());
    List<Duration> left =
        timers.stream()
            .map(timer -> Duration.ofNanos(host.clock().clockNanos(timer.due - now)))
            .toList();
    host.clock().skew(partsPerMillion, now);
    for (int i = 0; i < timers.size(); i++) {
      wake(host, timers.get(i).alarm, left.get(i));
    }
  }

  void changed(Host host) {
    observers.forEach(observer -> observer.changed(host, now));
  }

  private void execute(ScheduledEvent event) {
    switch (event) {
      case ScheduledEvent.Arrival(Host to, Peer from, Envelope envelope) ->
          received(to, envelope).ifPresent(heard -> arrive(to, from, heard));
      case Timer timer -> fire(timer);
      case Completion completion -> complete(completion);
      case ScheduledEvent.Resolution(Host host, int boot) -> resolve(host, boot);
      case ScheduledEvent.Errand(Runnable work) -> work.run();
    }
  }

  private void arrive(Host to, Peer from, Envelope envelope) {
    if (to.status == Status.DOWN
        || to.status == Status.PAUSED && ++to.packetsWaiting > Host.BACKLOG_PACKETS) {
      return;
    }
    Processor processor = to.processor;
    if (processor.freeNanos <= now && processor.socket.isEmpty()) {
      offer(to, new Input.Heard<>(from, envelope));
    } else if (processor.socket.size() < Host.BACKLOG_PACKETS) {
      processor.socket.add(new Input.Heard<>(from, envelope));
      readWhenFree(to);
    }
  }

  private void readWhenFree(Host host) {
    Processor processor = host.processor;
    if (processor.isReadDue || processor.socket.isEmpty()) {
      return;
    }
    processor.isReadDue = true;
    at(
        processor.freeNanos,
        () -> {
          processor.isReadDue = false;
          if (processor.freeNanos <= now && !processor.socket.isEmpty()) {
            offer(host, processor.socket.remove());
          }
          readWhenFree(host);
        });
  }

  private void fire(Timer timer) {
    Host host = timer.host;
    if (!timer.active) {
      return;
    }
    if (host.status == Status.PAUSED) {
      host.missed.add(timer);
      return;
    }
    timer.active = false;
    host.alarms.remove(timer.alarm, timer);
    deliver(host, new Input.Fired<>(timer.alarm, now - timer.due));
  }

  private void complete(Completion completion) {
    Host host = completion.host();
    if (host.boot == completion.boot() && host.status != Status.DOWN) {
      if (completion.written() && host.failing) {
        crash(host);
      } else {
        if (completion.written()) {
          host.disk.sync();
        }
        offer(host, completion.input());
      }
    }
  }

  private void deliver(Host host, Input<Envelope, Alarm> input) {
    events++;
    if (!(input instanceof Input.Fired)) {
      host.processor.step(now);
    }
    for (Observer observer : observers) {
      observer.delivered(host, input, now);
    }
    try {
      host.machine.on(input, host.now(now), host.sink);
    } catch (RuntimeException broken) {
      String where =
          Arrays.stream(broken.getStackTrace())
              .limit(4)
              .map(frame -> "\n  at " + frame)
              .collect(Collectors.joining());
      violated("machines keep their own rules", host + " on " + input + ": " + broken + where);
      crash(host);
    }
  }

  /// Carries out an effect. Called by a host's sink while its machine handles an input.
  void perform(Host host, Effect<Envelope, Alarm, Write> effect) {
    for (Observer observer : observers) {
      observer.emitted(host, effect, now);
    }
    switch (effect) {
      case Effect.Send<Envelope, Alarm, Write>(Peer to, Envelope message) ->
          send(host, to, message);
      case Effect.Wake<Envelope, Alarm, Write>(Alarm alarm, Duration after) ->
          wake(host, alarm, after);
      case Effect.Cancel<Envelope, Alarm, Write>(Alarm alarm) -> cancel(host, alarm);
      case Effect.Persist<Envelope, Alarm, Write>(long requestId, Write write) ->
          persist(host, requestId, write);
      case Effect.Fetch<Envelope, Alarm, Write>(long requestId, int partition, var key) -> {
        Input<Envelope, Alarm> answer =
            host.disk.isUnreadable(partition)
                ? new Input.Unreadable<>(requestId, partition)
                : new Input.Fetched<>(requestId, host.disk.latest(partition, key));
        complete(host, now + diskDelay(host), answer, false);
      }
      case Effect.Scan<Envelope, Alarm, Write> scan -> scan(host, scan);
      case Effect.Reply<Envelope, Alarm, Write>(long number, Outcome outcome) ->
          reply(host, number, outcome);
      case Effect.Announce<Envelope, Alarm, Write>(Event event) -> announced(host, event);
    }
  }

  /// With an even seed most registers are at hand, and with an odd one all come from the disk.
  Optional<Register> peek(Host host, int partition, Key key) {
    if (settings.seed() % 2 != 0 || disks.nextInt(4) == 0 || host.disk.isUnreadable(partition)) {
      return Optional.empty();
    }
    return Optional.of(host.disk.latest(partition, key))
        .filter(host.disk.durable(partition, key)::equals);
  }

  /// Other events are for observers only.
  private void announced(Host host, Event event) {
    if (event instanceof Event.OfWatch delivery) {
      for (long number : delivery.watches()) {
        Consumer<Optional<WatchEvent>> client = host.watchers.getOrDefault(number, _ -> {});
        at(now, () -> client.accept(Optional.of(delivery.event())));
      }
    } else if (event instanceof Event.Thawed(var thaw)) {
      // All requests that waited are delivered before the next event of the queue.
      complete(host, now, new Input.Told<>(new Notice.CaughtUp(thaw)), false);
    }
  }

  private void send(Host host, Peer to, Envelope message) {
    host.processor.step(now);
    Host receiver = routes.get(to.address());
    if (receiver == null
        || network.isTooLarge(host.number(), receiver.number(), message.message())) {
      return;
    }
    int bytes = size.applyAsInt(message);
    int copies = network.carry(host.number(), receiver.number(), bytes, delays);
    var from = new Peer(message.from(), host.address());
    for (int copy = 0; copy < copies; copy++) {
      queue.add(now + delays[copy], new ScheduledEvent.Arrival(receiver, from, message));
    }
  }

  /// The message as the receiver decodes it; empty if it drops it. All messages to an earlier
  /// release go through the wire format, and a sample of the others.
  private Optional<Envelope> received(Host receiver, Envelope message) {
    if (receiver.release.understands == ClusterVersion.NEWEST && ++unencoded < SAMPLED) {
      return Optional.of(message);
    }
    unencoded = 0;
    return wire.received(message, receiver.release);
  }

  private void wake(Host host, Alarm alarm, Duration after) {
    long delay = host.clock().virtualNanos(Math.max(0, after.toNanos()));
    var timer = new Timer(host, alarm, now + delay);
    Timer moved = host.alarms.put(alarm, timer);
    if (moved != null) {
      moved.active = false;
    }
    queue.add(timer.due, timer);
  }

  private void cancel(Host host, Alarm alarm) {
    Timer timer = host.alarms.remove(alarm);
    if (timer != null) {
      timer.active = false;
    }
  }

  private void persist(Host host, long requestId, Write write) {
    host.disk.write(write);
    host.syncedAt = Math.max(host.syncedAt, now + diskDelay(host));
    complete(host, host.syncedAt, new Input.Persisted<>(requestId), true);
  }

  /// Scans when all earlier writes are durable. They become durable in order.
  private void scan(Host host, Effect.Scan<Envelope, Alarm, Write> scan) {
    int boot = host.boot;
    at(
        Math.max(host.syncedAt, now) + diskDelay(host),
        () -> {
          if (host.boot == boot && host.status != Status.DOWN) {
            offer(host, scanned(host, scan));
          }
        });
  }

  private static Input<Envelope, Alarm> scanned(
      Host host, Effect.Scan<Envelope, Alarm, Write> scan) {
    Optional<Integer> damaged = host.disk.damageIn(scan.selection());
    if (damaged.isPresent()) {
      return new Input.Unreadable<>(scan.requestId(), damaged.get());
    }
    ScanPage scanPage = host.disk.scan(scan.selection(), scan.maxBytes());
    return new Input.Scanned<>(scan.requestId(), scanPage);
  }

  private void complete(Host host, long at, Input<Envelope, Alarm> input, boolean written) {
    queue.add(at, new Completion(host, host.boot, input, written));
  }

  private long diskDelay(Host host) {
    long longest = (long) (settings.sync().toNanos() * host.slowness);
    return longest == 0 ? 0 : disks.nextLong(longest / 8, longest + 1);
  }

  private void reply(Host host, long number, Outcome outcome) {
    Consumer<Optional<Outcome>> client = host.clients.remove(number);
    if (client == null) {
      violated(
          "every operation is answered once",
          host + " answered operation " + number + " that is not open there: " + outcome);
    } else {
      at(now, () -> client.accept(Optional.of(outcome)));
    }
  }
}
