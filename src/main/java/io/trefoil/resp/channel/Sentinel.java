package io.trefoil.resp.channel;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.trefoil.core.model.Address;
import io.trefoil.core.operation.BroadcastResult;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.Numbers;
import io.trefoil.redis.program.ProgramCodec;
import io.trefoil.runtime.NodeFacade;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the node that clients of Redis Sentinel should use, which they call the master.
///
/// Any node that is ready would do. But libraries reconnect whenever they are told another address,
/// so all nodes name the same one: the one that has been ready for the longest time. Thread-safe.
///
/// When go-redis hears of another master, it closes its connections and repeats the commands that
/// were under way. So a master that stops is still named until it has ended all its connections, or
/// for [#handover].
@Singleton
public final class Sentinel {

  /// The name under which clients ask for the master.
  public static final String NAME = "mymaster";

  /// The broadcast with which a node asks all nodes for their state.
  public static final List<Bytes> QUESTION = List.of(Bytes.of("SENTINEL"));

  /// The broadcast with which a stopping node makes the others ask at once. It is an ordinary
  /// question, which any node can answer.
  public static final List<Bytes> NEWS =
      Stream.of("PUBSUB", "NUMSUB", "+switch-master").map(Bytes::of).toList();

  /// How often a node asks if no client waits for news. It needs the addresses in case it is cut
  /// off.
  private static final int IDLE_SECONDS = 30;

  private static final long NOT_READY = Long.MAX_VALUE;

  /// A node that is starting or joining is named only if none is ready.
  private static final long NOT_READY_YET = NOT_READY - 1;

  /// The Redis port of a node.
  ///
  /// @param readySinceMillis by that node's wall clock
  /// @param isStopping whether it accepts no connections, and will soon be replaced
  private record Server(Address address, long readySinceMillis, boolean isStopping) {}

  private enum Phase {
    SERVING,
    STOPPING,
    STOPPED
  }

  private final NodeFacade node;
  private final Broker broker;

  @GuardedBy("this")
  private Optional<Address> own = Optional.empty();

  @GuardedBy("this")
  private long readySinceMillis = NOT_READY;

  @GuardedBy("this")
  private int seconds;

  @GuardedBy("this")
  private Phase phase = Phase.SERVING;

  /// The nodes that answered when this node last had a quorum, the best first.
  @GuardedBy("this")
  private List<Server> known = List.of();

  /// The master at that time.
  @GuardedBy("this")
  private Optional<Address> master = Optional.empty();

  public Sentinel(NodeFacade node, Broker broker) {
    this.node = node;
    this.broker = broker;
  }

  /// Must be called every second.
  ///
  /// @param address where clients reach this node
  public synchronized void secondPassed(Address address) {
    own = Optional.of(address);
    updateReadiness();
    if (++seconds % IDLE_SECONDS == 0
        || master.isEmpty()
        || !broker.matching(Topic.SWITCH_MASTER).isEmpty()) {
      ask();
    }
  }

  /// Asks all nodes, and chooses the master. If this node does not run, there is nothing to learn.
  public void ask() {
    node.broadcast(ProgramCodec.encode(QUESTION)).subscribe().with(this::choose, _ -> {});
  }

  /// How long a master that stops is still named. By then go-redis has all its replies, and other
  /// libraries leave a busy connection alone.
  ///
  /// @param timeout `trefoil.resp.timeout`
  public static Duration handover(Duration timeout) {
    return timeout.multipliedBy(5).dividedBy(4);
  }

  /// This node accepts no more connections.
  public synchronized void stopping() {
    phase = Phase.STOPPING;
  }

  /// From now on another node is named.
  public synchronized void stopped() {
    phase = Phase.STOPPED;
    node.broadcast(ProgramCodec.encode(NEWS)).subscribe().with(_ -> {}, _ -> {});
  }

  /// Whether the master that was chosen last accepts no connections.
  public synchronized boolean isMasterStopping() {
    return !known.isEmpty() && known.getFirst().isStopping;
  }

  @GuardedBy("this")
  private void updateReadiness() {
    if (phase == Phase.STOPPED || !node.readiness().canServe()) {
      readySinceMillis = NOT_READY;
    } else if (node.readiness().ready()) {
      readySinceMillis = Math.min(readySinceMillis, System.currentTimeMillis());
    } else {
      readySinceMillis = NOT_READY_YET;
    }
  }

  /// This node's answer to [#QUESTION]. It has a fourth word while the node is stopping.
  public synchronized List<Bytes> answer() {
    updateReadiness();
    List<Bytes> words = new ArrayList<>();
    own.ifPresent(
        at ->
            words.addAll(
                List.of(Bytes.of(at.host()), Bytes.of(at.port()), Bytes.of(readySinceMillis))));
    if (own.isPresent() && phase == Phase.STOPPING) {
      words.add(Bytes.of("stopping"));
    }
    return words;
  }

  /// Chooses the master by the answers to [#QUESTION], and tells subscribers if it has changed.
  ///
  /// Without a quorum, this node is probably the one that is cut off. It then names the best of the
  /// nodes that did not answer, because some libraries ask only the first sentinel that they reach.
  public synchronized Optional<Address> choose(BroadcastResult result) {
    List<Server> servers =
        result.answers().stream()
            .map(ProgramCodec::words)
            .filter(words -> !words.isEmpty())
            .map(Sentinel::server)
            .sorted(
                Comparator.comparingLong(Server::readySinceMillis)
                    .thenComparing(server -> server.address.toString()))
            .toList();
    if (!result.hasQuorum()) {
      List<Address> near = servers.stream().map(Server::address).toList();
      return known.stream().map(Server::address).filter(each -> !near.contains(each)).findFirst();
    }
    known = servers;
    Optional<Address> best =
        servers.stream()
            .filter(server -> server.readySinceMillis != NOT_READY)
            .map(Server::address)
            .findFirst();
    if (best.isPresent() && !best.equals(master)) {
      master.ifPresent(old -> announce(old, best.get()));
      master = best;
    }
    return best;
  }

  /// The other nodes that have answered lately.
  public synchronized List<Address> others() {
    Optional<Address> self = own;
    return known.stream()
        .map(Server::address)
        .filter(each -> !self.equals(Optional.of(each)))
        .toList();
  }

  private void announce(Address from, Address to) {
    broker.deliver(
        Topic.SWITCH_MASTER,
        Bytes.of("%s %s %s %s %s".formatted(NAME, from.host(), from.port(), to.host(), to.port())));
  }

  private static Server server(List<Bytes> words) {
    return new Server(
        new Address(words.get(0).text(), (int) Numbers.toLong(words.get(1))),
        Numbers.toLong(words.get(2)),
        words.size() > 3);
  }
}
