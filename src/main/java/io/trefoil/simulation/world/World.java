package io.trefoil.simulation.world;

import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Node;
import io.trefoil.core.node.Write;
import io.trefoil.core.operation.ClientRequest;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Source;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.simulation.forger.Forger;
import io.trefoil.simulation.hardware.VirtualClock;
import io.trefoil.simulation.hardware.VirtualDisk;
import io.trefoil.simulation.world.Host.Release;
import io.trefoil.simulation.world.Host.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/// A cluster in one thread and in virtual time: hosts with clocks and disks that run the product's
/// own protocol code, connected by a network. All of it can have faults. Every event goes through
/// one queue, and all random numbers come from one seed, so the same seed gives the same run.
public final class World {

  private static final long MAX_ORIGIN = Duration.ofDays(100).toNanos();

  /// How long a process continues after it announced that it stops.
  private static final Duration STOP_DELAY = Duration.ofMillis(300);

  /// How long an ended process is away before it is started again.
  private static final Duration RESTART_AFTER = Duration.ofSeconds(1);

  private static final Duration MAX_ABSENCE = Duration.ofSeconds(20);

  private final WorldSettings settings;
  private final NodeFactory factory;
  private final RandomStreams streams;
  private final EventLoop eventLoop;
  private final List<Host> hosts;
  private long asked;
  private long identities;
  private int moves;

  /// A world in which no process runs yet.
  public World(WorldSettings settings, NodeFactory factory) {
    this.settings = settings;
    this.factory = factory;
    this.streams = new RandomStreams(settings.seed());
    this.eventLoop = new EventLoop(settings, streams);
    this.hosts = IntStream.range(0, settings.hosts()).mapToObj(this::makeHost).toList();
    hosts.forEach(eventLoop::add);
    observe(new Supervisor());
  }

  private Host makeHost(int number) {
    long origin = Long.remainderUnsigned(streams.number("origin", number, 0), MAX_ORIGIN);
    var host = new Host(number, new VirtualClock(origin), eventLoop);
    host.disk = new VirtualDisk(drawIdentity());
    return host;
  }

  private NodeId drawIdentity() {
    return new NodeId(streams.number("identity", ++identities, 0) | 1);
  }

  /// Its settings.
  public WorldSettings settings() {
    return settings;
  }

  /// Its hosts, by number.
  public List<Host> hosts() {
    return hosts;
  }

  /// The hosts whose process runs, and is not paused.
  public List<Host> running() {
    return hosts.stream().filter(host -> host.status == Status.UP).toList();
  }

  /// The host with that number.
  public Host host(int number) {
    return hosts.get(number);
  }

  /// The network between the hosts.
  public VirtualNetwork network() {
    return eventLoop.network;
  }

  /// The run's random numbers, for the code that drives the world.
  public RandomStreams streams() {
    return streams;
  }

  /// Virtual time since the world began.
  public long nanos() {
    return eventLoop.now;
  }

  /// The number of inputs that processes handled so far.
  public long events() {
    return eventLoop.events;
  }

  /// The broken rules: the first hundred.
  public List<Violation> violations() {
    return eventLoop.violations;
  }

  /// Adds an observer.
  public void observe(Observer observer) {
    eventLoop.observers.add(observer);
  }

  /// Sets the function that measures the size of packets from now on.
  public void measure(ToIntFunction<Envelope> estimator) {
    eventLoop.size = estimator;
  }

  /// Reports a broken rule.
  public void violated(String rule, String message) {
    eventLoop.violated(rule, message);
  }

  /// Runs work at a given time, or now if that has passed.
  public void at(long nanos, Runnable work) {
    eventLoop.at(nanos, work);
  }

  /// Runs work after a delay.
  public void after(Duration delay, Runnable work) {
    eventLoop.at(eventLoop.now + delay.toNanos(), work);
  }

  /// Lets virtual time pass.
  public void run(Duration duration) {
    eventLoop.runUntil(eventLoop.now + duration.toNanos());
  }

  /// Executes all events up to and including a time.
  public void runUntil(long nanos) {
    eventLoop.runUntil(nanos);
  }

  /// Sends a request to a node.
  ///
  /// @param client receives the outcome once; empty if the process died before it answered
  /// @return false if no process runs on the host: the connection is refused, and `client` is never
  ///   called
  public boolean ask(Host host, ClientRequest request, Consumer<Optional<Outcome>> client) {
    return ask(host, request, Source.HOST, client);
  }

  /// The same for a request of a particular client and connection.
  public boolean ask(
      Host host, ClientRequest request, Source source, Consumer<Optional<Outcome>> client) {
    if (host.status == Status.DOWN) {
      return false;
    }
    host.clients.put(++asked, client);
    eventLoop.offer(host, new Input.Asked<>(asked, request, source));
    return true;
  }

  /// Watches keys at a node. It must run.
  ///
  /// @param command makes the command, given its number
  /// @param client receives all events; empty if the process died
  /// @return the number
  public long watch(
      Host host, LongFunction<Command.Watch> command, Consumer<Optional<WatchEvent>> client) {
    long number = ++asked;
    host.watchers.put(number, client);
    tell(host, new Notice.Commanded(command.apply(number)));
    return number;
  }

  /// Ends a watch.
  public void unwatch(Host host, long number) {
    host.watchers.remove(number);
    tell(host, new Notice.Commanded(new Command.Unwatch(number)));
  }

  /// Sends a notice to a node, if its process runs.
  public void tell(Host host, Notice notice) {
    eventLoop.offer(host, new Input.Told<>(notice));
  }

  /// Starts a process on every seed host.
  public void startSeeds() {
    hosts.subList(0, settings.seeds()).forEach(this::start);
  }

  /// Starts a process on every host.
  public void startAll() {
    hosts.forEach(this::start);
  }

  /// Starts a process on a host that has none.
  public void start(Host host) {
    if (host.status == Status.DOWN) {
      launch(host);
      if (host.machine instanceof Node) {
        tell(host, new Notice.WarmedUp());
      }
    }
  }

  private void startCold(Host host, int factor, Duration lasting) {
    launch(host);
    host.processor.stepNanos *= factor;
    after(
        lasting,
        () -> {
          host.processor.stepNanos /= factor;
          tell(host, new Notice.WarmedUp());
        });
  }

  private void launch(Host host) {
    if (host.status != Status.DOWN || host.disk.version() > host.release.understands) {
      return;
    }
    if (host.disk.isVoid()) {
      host.disk = new VirtualDisk(drawIdentity());
    }
    host.boot++;
    host.status = Status.UP;
    long seed = streams.number("node", host.number(), host.boot);
    host.machine =
        factory.create(settings.node(host, eventLoop.seeds(host)), host.disk.recover(), seed);
    eventLoop.changed(host);
    eventLoop.offer(host, new Input.Told<>(new Notice.Started()));
    if (!host.space.equals(Host.ROOMY)) {
      tell(host, host.space);
    }
    eventLoop.resolve(host, host.boot);
  }

  /// Gives a host another list of seeds than the rest, from its next start.
  public void setSeeds(Host host, List<Integer> seeds) {
    host.seeds = Optional.of(seeds.stream().map(hosts::get).toList());
  }

  /// Gives a host another policy than the rest, from its next start.
  public void setPolicy(Host host, MapPolicy policy) {
    host.policy = Optional.of(policy);
  }

  /// Names the computer that a host shares with others, from its next start.
  public void setMachine(Host host, String name) {
    host.machineName = name;
  }

  /// Chooses the release that a host runs, from its next start.
  public void setRelease(Host host, Release release) {
    host.release = release;
  }

  /// Sets `trefoil.cluster.await-restore` for the next process on a host.
  public void setAwaitsRestore(Host host, boolean awaitsRestore) {
    host.awaitsRestore = awaitsRestore;
  }

  /// Applies a fault now.
  public void apply(Fault fault) {
    switch (fault) {
      case Fault.Crash(int host) -> eventLoop.crash(hosts.get(host));
      case Fault.Restart(int host) -> start(hosts.get(host));
      case Fault.ColdStart(int host, int factor, Duration lasting) ->
          startCold(hosts.get(host), factor, lasting);
      case Fault.Wipe(int host) -> startOn(new VirtualDisk(drawIdentity()), hosts.get(host));
      case Fault.Unmount(List<Integer> some) -> some.forEach(host -> unmount(hosts.get(host)));
      case Fault.Remount(int host) -> remount(hosts.get(host));
      case Fault.Copy(int host) -> hosts.get(host).copy = Optional.of(hosts.get(host).disk.copy());
      case Fault.Restore(int host) ->
          hosts.get(host).copy.ifPresent(copy -> startOn(copy.copy(), hosts.get(host)));
      case Fault.Twin(int host, int other) ->
          startOn(hosts.get(other).disk.copy(), hosts.get(host));
      case Fault.Clone(int host, int original) -> cloneTo(hosts.get(host), hosts.get(original));
      case Fault.Move(int host) -> move(hosts.get(host));
      case Fault.Swap(int host, int other) -> swap(hosts.get(host), hosts.get(other));
      case Fault.Install(int host, Release release) -> restartAs(release, hosts.get(host));
      case Fault.Pause(int host) -> pause(hosts.get(host));
      case Fault.Suspend(int host) -> suspend(hosts.get(host));
      case Fault.Resume(int host) -> eventLoop.resume(hosts.get(host));
      case Fault.Split(var groups) -> eventLoop.network.split(groups);
      case Fault.OneWay(int from, int to) -> eventLoop.network.cut(from, to);
      case Fault.Link(int from, int to, var quality) -> eventLoop.network.set(from, to, quality);
      case Fault.Links(var quality) -> eventLoop.network.set(quality);
      case Fault.SmallPackets(int host, int bytes) -> eventLoop.network.largest.put(host, bytes);
      case Fault.Reconnect() -> eventLoop.network.heal();
      case Fault.Heal() -> heal();
      case Fault.ClockStep(int host, long millis) -> stepClock(hosts.get(host), millis);
      case Fault.ClockSkew(int host, double millionths) ->
          eventLoop.skew(hosts.get(host), millionths);
      case Fault.SlowDisk(int host, double factor) -> hosts.get(host).slowness = factor;
      case Fault.SlowProcessor(int host, Duration step) ->
          hosts.get(host).processor.stepNanos = step.toNanos();
      case Fault.FailingDisk(int host) -> hosts.get(host).failing = true;
      case Fault.SoundDisk(int host) -> hosts.get(host).failing = false;
      case Fault.FullDisk(int host, boolean isExhausted) ->
          fill(hosts.get(host), new Notice.DiskMeasured(Notice.DiskMeasured.FULL, isExhausted));
      case Fault.FreeDisk(int host) -> fill(hosts.get(host), Host.ROOMY);
      case Fault.Decay(int host) -> hosts.get(host).disk.decay(eventLoop.disks);
      case Fault.ChangeStatus(int host, MemberStatus status) ->
          submit(hosts.get(host).name(), status);
      case Fault.Replicate(int replicas) -> submit(new Command.SetReplication(++asked, replicas));
      case Fault.Open(long replaces) -> submit(new Command.Open(++asked, replaces, List.of()));
      case Fault.Stop(int host, boolean forGood) -> stop(hosts.get(host), forGood);
      case Fault.Forge(int host) -> forge(hosts.get(host));
    }
  }

  /// Delivers a packet that no node has sent.
  public void inject(Host to, Peer from, Envelope packet) {
    eventLoop.offer(to, new Input.Heard<>(from, packet));
  }

  private void forge(Host member) {
    var peer = new Peer(member.id(), member.address());
    var forger = new Forger(WorldSettings.CLUSTER, peer, member.name(), member.disk.runs());
    var lies = new ArrayList<>(forger.claims());
    lies.addAll(forger.commands());
    member.disk.map().ifPresent(map -> lies.addAll(forger.maps(map)));
    for (Host host : hosts) {
      lies.forEach(lie -> inject(host, peer, lie));
    }
  }

  private void submit(String name, MemberStatus status) {
    submit(
        switch (status) {
          case ACTIVE -> new Command.Recommission(++asked, name);
          case LEAVING -> new Command.Decommission(++asked, name);
          case EVICTED, LOST -> new Command.GiveUp(++asked, name);
        });
  }

  /// Gives an admin command to the first node that runs.
  private void submit(Command command) {
    running().stream().findFirst().ifPresent(host -> tell(host, new Notice.Commanded(command)));
  }

  private void stop(Host host, boolean forGood) {
    int boot = host.boot;
    host.stopping = true;
    tell(host, forGood ? new Notice.Leaving() : new Notice.Restarting(MAX_ABSENCE));
    after(STOP_DELAY, () -> finish(host, boot));
  }

  /// Gives a process its last input, and ends it when its writes are durable.
  private void finish(Host host, int boot) {
    if (host.boot == boot) {
      tell(host, new Notice.Stopped());
      host.hasStopped = true;
      at(
          host.syncedAt,
          () -> {
            if (host.boot == boot) {
              eventLoop.crash(host);
            }
          });
    }
  }

  private void startOn(VirtualDisk disk, Host host) {
    eventLoop.crash(host);
    host.disk = disk;
    start(host);
  }

  private void unmount(Host host) {
    host.unmounted = Optional.of(host.disk);
    startOn(new VirtualDisk(drawIdentity()), host);
  }

  private void remount(Host host) {
    host.unmounted.ifPresent(volume -> startOn(volume, host));
    host.unmounted = Optional.empty();
  }

  private void cloneTo(Host host, Host original) {
    eventLoop.crash(host);
    host.disk = original.disk.copy();
    host.name = original.name;
  }

  private void move(Host host) {
    eventLoop.crash(host);
    eventLoop.move(host, Host.address(hosts.size() + moves++));
    start(host);
  }

  private void swap(Host host, Host other) {
    eventLoop.crash(host);
    eventLoop.crash(other);
    Address first = host.address();
    eventLoop.move(host, other.address());
    eventLoop.move(other, first);
    start(host);
    start(other);
  }

  private void restartAs(Release release, Host host) {
    eventLoop.crash(host);
    host.release = release;
    start(host);
  }

  /// Ends a process that must not go on with its identity, and starts it again after a while, as
  /// Kubernetes or systemd would.
  private final class Supervisor implements Observer {
    @Override
    public void emitted(Host host, Effect<Envelope, Alarm, Write> effect, long nanos) {
      if (effect instanceof Effect.Announce<Envelope, Alarm, Write>(Event event)
          && (event instanceof Event.IdentityVoid || event instanceof Event.Replaced)) {
        int boot = host.boot;
        after(Duration.ZERO, () -> end(host, boot));
      }
    }

    private void end(Host host, int boot) {
      if (host.boot == boot && host.status != Status.DOWN) {
        eventLoop.crash(host);
        after(RESTART_AFTER, () -> start(host));
      }
    }
  }

  private void pause(Host host) {
    if (host.status == Status.UP) {
      host.status = Status.PAUSED;
      host.interruptions++;
      eventLoop.changed(host);
    }
  }

  private void suspend(Host host) {
    if (host.status == Status.UP) {
      pause(host);
      host.suspendedAt = OptionalLong.of(eventLoop.now);
    }
  }

  /// Sets a wall clock, but not while the machine is suspended. It could not notice that it was.
  private void stepClock(Host host, long millis) {
    if (host.suspendedAt.isEmpty()) {
      host.clock().step(millis);
    }
  }

  private void fill(Host host, Notice.DiskMeasured space) {
    host.space = space;
    tell(host, space);
  }

  private void heal() {
    eventLoop.network.heal();
    eventLoop.network.set(settings.links());
    for (Host host : hosts) {
      host.slowness = 1;
      host.processor.stepNanos = 0;
      host.failing = false;
      if (!host.space.equals(Host.ROOMY)) {
        fill(host, Host.ROOMY);
      }
      if (host.stopping || host.release != Release.THIS) {
        eventLoop.crash(host);
      }
      host.release = Release.THIS;
      eventLoop.resume(host);
      eventLoop.skew(host, 0);
      host.clock().correct();
      start(host);
    }
  }
}
