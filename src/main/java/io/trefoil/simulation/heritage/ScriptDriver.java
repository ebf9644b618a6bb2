package io.trefoil.simulation.heritage;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.Record;
import io.trefoil.core.node.Node;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.simulation.heritage.HeritageLog.Side;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Host.Status;
import io.trefoil.simulation.world.World;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// The actions that a script can use. Each is logged as the original's driver did.
final class ScriptDriver {

  private static final String RULE = "an operation ends once";

  /// Shorter than an eviction, so that an operation does not outlive the loss of its quorum.
  private static final long TIMEOUT_MILLIS = 5_000;

  private final World world;
  private final HeritageLog log;
  private final RequestedOperations operations;
  private final RandomGenerator random;

  ScriptDriver(
      World world, HeritageLog log, RequestedOperations operations, RandomGenerator random) {
    this.world = world;
    this.log = log;
    this.operations = operations;
    this.random = random;
  }

  /// Sets the share of messages that are lost from now on.
  void lose(double share) {
    world.apply(new Fault.Links(world.settings().links().losing(share)));
  }

  /// Kills processes.
  void crash(List<Integer> hosts) {
    hosts.forEach(host -> world.apply(new Fault.Crash(host)));
    log.failed(hosts);
  }

  /// A running node that matches, chosen at random.
  int any(Predicate<Integer> fits) {
    List<Integer> running = running().stream().filter(fits).toList();
    return running.get(random.nextInt(running.size()));
  }

  /// The current voters for a key, as known to a running node: primary, secondary, tertiary.
  List<Integer> replicas(String key) {
    Node node = (Node) world.host(any(_ -> true)).machine().orElseThrow();
    ClusterMap map = node.map().orElseThrow();
    return map.replicaSet(map.partitions().of(new Key(key))).old().stream()
        .map(this::hostOf)
        .toList();
  }

  /// Sends an operation to any running node, and logs its outcome.
  ///
  /// @param value the value to write, or the expected one, if it is known
  void ask(OperationKind kind, String key, Optional<String> value) {
    Transaction transaction = operations.open(kind, key, value);
    int coordinator = any(_ -> true);
    log.asked(coordinator, transaction);
    var request = new Request(transaction.operation(), Request.Ack.QUORUM, 0, TIMEOUT_MILLIS);
    boolean taken =
        world.ask(
            world.host(coordinator),
            request,
            outcome -> outcome.ifPresent(end -> ended(coordinator, transaction, end)));
    if (!taken) {
      world.violated(RULE, transaction + " found no process");
    }
  }

  private void ended(int coordinator, Transaction transaction, Outcome outcome) {
    switch (outcome) {
      case Outcome.Done _ -> succeeded(coordinator, transaction, transaction.value());
      case Outcome.Found(Optional<Record> record, _) ->
          record.ifPresentOrElse(
              found -> succeeded(coordinator, transaction, AnnouncementLog.text(record)),
              () -> failed(coordinator, transaction));
      case Outcome.Refused _,
          Outcome.Unchanged _,
          Outcome.Invalid _,
          Outcome.NotDone _,
          Outcome.Unknown _ ->
          failed(coordinator, transaction);
      case Outcome.Inspected _, Outcome.Transacted _, Outcome.Listed _, Outcome.OfStore _ ->
          world.violated(RULE, transaction + " ended as " + outcome);
    }
  }

  private void succeeded(int coordinator, Transaction transaction, Optional<String> value) {
    log.ended(coordinator, Side.COORDINATOR, transaction, true, value);
  }

  private void failed(int coordinator, Transaction transaction) {
    log.ended(coordinator, Side.COORDINATOR, transaction, false, transaction.value());
  }

  private List<Integer> running() {
    return world.hosts().stream()
        .filter(host -> host.status() == Status.UP)
        .map(Host::number)
        .toList();
  }

  private int hostOf(NodeId id) {
    return world.hosts().stream().filter(h -> h.id().equals(id)).findFirst().orElseThrow().number();
  }
}
