package io.trefoil.resp.channel;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.trefoil.core.model.Address;
import io.trefoil.core.operation.BroadcastResult;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.Numbers;
import io.trefoil.redis.program.ProgramCodec;
import io.trefoil.runtime.NodeFacade;
import jakarta.inject.Singleton;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Finds the node that clients of Redis Sentinel should use, which they call the master.
///
/// Any node that is ready would do. But libraries reconnect whenever they are told another address,
/// so all nodes name the same one: the one that has been ready for the longest time. Nothing but
/// convenience depends on their agreement. Thread-safe.
@Singleton
public final class Sentinel {

  /// The name under which clients ask for the master.
  public static final String NAME = "mymaster";

  /// The broadcast with which a node asks all nodes for their state.
  public static final List<Bytes> QUESTION = List.of(Bytes.of("SENTINEL"));

  /// How often a node asks if no client waits for news. It needs the addresses in case it is cut
  /// off.
  private static final int IDLE_SECONDS = 30;

  private static final long NOT_READY = Long.MAX_VALUE;

  /// A node that is starting or joining is named only if none is ready.
  private static final long NOT_READY_YET = NOT_READY - 1;

  /// The Redis port of a node.
  ///
  /// @param readySinceMillis by that node's wall clock
  private record Server(Address address, long readySinceMillis) {}

  private final NodeFacade node;
  private final Broker broker;

  @GuardedBy("this")
  private Optional<Address> own = Optional.empty();

  @GuardedBy("this")
  private long readySinceMillis = NOT_READY;

  @GuardedBy("this")
  private int seconds;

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
      // If the node does not run, there is nothing to learn.
      node.broadcast(ProgramCodec.encode(QUESTION)).subscribe().with(this::choose, _ -> {});
    }
  }

  @GuardedBy("this")
  private void updateReadiness() {
    readySinceMillis =
        node.readiness().ready()
            ? Math.min(readySinceMillis, System.currentTimeMillis())
            : node.readiness().canServe() ? NOT_READY_YET : NOT_READY;
  }

  /// This node's answer to [#QUESTION].
  public synchronized List<Bytes> answer() {
    updateReadiness();
    return own.map(
            at -> List.of(Bytes.of(at.host()), Bytes.of(at.port()), Bytes.of(readySinceMillis)))
        .orElse(List.of());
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
        Numbers.toLong(words.get(2)));
  }
}
