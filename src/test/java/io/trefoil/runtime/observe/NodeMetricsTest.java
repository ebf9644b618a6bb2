package io.trefoil.runtime.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trefoil.core.machine.Event;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Version;
import io.trefoil.core.node.Message;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import io.trefoil.runtime.view.ClusterEvent;
import io.trefoil.storage.DiskSpace;
import io.trefoil.transport.message.TransportCounters;
import io.trefoil.transport.message.TransportCounters.Direction;
import io.trefoil.transport.message.TransportCounters.SocketKind;
import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NodeMetricsTest {

  private static final Request READ =
      Request.of(new Operation.Get(new Key("apple"), Consistency.LINEARIZABLE));

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

  /// The registry keeps only weak references to the counted objects.
  @Test
  void trafficIsStillCountedAfterACollection() {
    var stats = new TransportCounters();
    List.of(100, 400, 500).forEach(bytes -> stats.packet(Direction.IN, SocketKind.DATAGRAM, bytes));
    stats.message(Direction.OUT, new Message.OfMap(null));
    NodeMetrics metrics = new NodeMetrics(registry, stats);
    try {
      System.gc();

      assertEquals(3, count("trefoil.packets", "dir", "in", "kind", "datagram"));
      assertEquals(1_000, count("trefoil.packet.bytes", "dir", "in", "kind", "datagram"));
      assertEquals(0, count("trefoil.packets", "dir", "out", "kind", "stream"));
      assertEquals(1, count("trefoil.messages", "dir", "out", "protocol", "map"));
    } finally {
      Reference.reachabilityFence(metrics);
    }
  }

  @Test
  void everyMetricIsDescribed() {
    NodeMetrics metrics = metrics();
    metrics.operationEnded(1, READ, Source.HOST, new Outcome.Found(Optional.empty()), 1);
    metrics.announced(new Event.PacketRejected("malformed"));

    // This registry keeps the buckets of a timer as meters of their own.
    registry.getMeters().stream()
        .map(Meter::getId)
        .filter(id -> !id.getName().endsWith(".histogram"))
        .forEach(id -> assertNotNull(id.getDescription(), id.getName()));
  }

  @Test
  void operationsAreTimedByKindAndOutcome() {
    NodeMetrics metrics = metrics();
    metrics.operationEnded(1, READ, Source.HOST, new Outcome.Found(Optional.empty()), 2_000_000);
    metrics.operationEnded(1, READ, Source.HOST, new Outcome.Found(Optional.empty()), 4_000_000);
    metrics.operationEnded(
        1, READ, Source.HOST, new Outcome.Unknown(new Outcome.Reason.Forgotten()), 1);

    var fails = registry.get("trefoil.operations").tags("op", "read", "outcome", "fail").timer();
    assertEquals(2, fails.count());
    assertEquals(6, fails.totalTime(TimeUnit.MILLISECONDS), 1e-9);
    assertEquals(1, registry.get("trefoil.outcome.unknown").counter().count());
  }

  @Test
  void factsAreCountedAsTheyAreAnnounced() {
    NodeMetrics metrics = metrics();
    metrics.announced(new Event.PacketRejected("malformed"));
    metrics.announced(
        new Event.MemberChanged(
            new NodeId(1), "a", Optional.of(MemberState.ALIVE), MemberState.SUSPECT));
    metrics.announced(
        new Event.MemberChanged(
            new NodeId(1), "a", Optional.of(MemberState.SUSPECT), MemberState.ALIVE));
    metrics.writesCommitted(5, 1_000);

    assertEquals(1, count("trefoil.packets.rejected", "reason", "malformed"));
    assertEquals(1, count("trefoil.suspicions"));
    assertEquals(5, registry.get("trefoil.storage.commit.writes").summary().totalAmount());
    assertEquals(1, registry.get("trefoil.storage.commit").timer().count());
  }

  @Test
  void anOldDiskAndAKeptVersionAreCountedAndPublished() {
    var disk = new Event.DiskOutdated(new NodeId(1));
    var version = new Event.OtherVersionKept(new Key("apple"), Version.NONE);
    metrics().announced(disk);
    new ForcedRecoveryReporter(registry, Optional::empty).announced(version);

    assertEquals(1, count("trefoil.disks.outdated"));
    assertEquals(1, count("trefoil.other.versions"));
    assertEquals("disk-outdated", ClusterEvent.of(disk).orElseThrow().kind());
    assertEquals("other-version", ClusterEvent.of(version).orElseThrow().kind());
  }

  @Test
  void everyReasonOfADroppedPacketIsExplained() throws IOException {
    String runbook = Files.readString(Path.of("docs/guides/runbooks/TrefoilPacketsRejected.md"));
    NodeMetrics metrics = metrics();
    for (String reason : NodeMetrics.REASONS) {
      assertTrue(runbook.contains("`" + reason + "`"), reason);
      metrics.announced(new Event.PacketRejected(reason));
      assertEquals(1, count("trefoil.packets.rejected", "reason", reason));
    }
    metrics.announced(new Event.PacketRejected("ballot"));
    assertEquals(2, count("trefoil.packets.rejected", "reason", "malformed"));
  }

  @Test
  void aNodeTellsWhetherItHasALease() {
    NodeMetrics metrics = metrics();
    assertEquals(0, registry.get("trefoil.lease").gauge().value());
    metrics.announced(new Event.LeaseHeld());
    assertEquals(1, registry.get("trefoil.lease").gauge().value());
    metrics.announced(new Event.LeaseLost());
    assertEquals(0, registry.get("trefoil.lease").gauge().value());
  }

  @Test
  void aNodeTellsHowFullItsDiskIsWithoutTheReserve() {
    NodeMetrics metrics = metrics();
    metrics.observe(new DiskSpace(1_100, 600, 100));
    assertEquals(0.5, registry.get("trefoil.disk.used.ratio").gauge().value());
    assertEquals(600, registry.get("trefoil.disk.free.bytes").gauge().value());
  }

  private NodeMetrics metrics() {
    return new NodeMetrics(registry, new TransportCounters());
  }

  private double count(String name, String... tags) {
    return registry.get(name).tags(tags).meter().measure().iterator().next().getValue();
  }
}
