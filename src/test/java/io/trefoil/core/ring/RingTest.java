package io.trefoil.core.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Check;
import io.trefoil.core.model.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RingTest {

  private static final Partitions PARTITIONS = new Partitions(256);

  @ParameterizedTest
  @CsvSource({"1, 1", "2, 2", "3, 3", "4, 5", "5, 8", "6, 13", "7, 60"})
  void oneVirtualNodeEachIsTheClassicRing(long seed, int nodes) {
    var members = members(seed, nodes);
    var ring = new Ring(members, PARTITIONS, 1);
    for (int partition = 0; partition < PARTITIONS.count(); partition++) {
      long start = PARTITIONS.start(partition);
      // Clockwise distance from the start, which wraps around by itself.
      var successors =
          members.stream()
              .map(RingMember::id)
              .sorted(
                  Comparator.comparing(id -> RingPosition.of(id, 0) - start, Long::compareUnsigned))
              .limit(3)
              .toList();
      assertEquals(successors, ring.replicas(partition, 3), "partition " + partition);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void theOrderInWhichServersAreListedDoesNotMatter(long seed) {
    var members = members(seed, 9, 3);
    var shuffled = new ArrayList<>(members);
    Collections.shuffle(shuffled, new Random(seed));
    assertEquals(sets(members, 3), sets(shuffled, 3));
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "1, 1", "2, 2", "3, 3", "4, 3"})
  void aSetIsAsLargeAsTheClusterUpToTheReplicasWanted(int nodes, int expected) {
    for (var set : sets(members(nodes, nodes), 3)) {
      assertEquals(expected, set.size());
      assertEquals(expected, new LinkedHashSet<>(set).size());
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void replicasLieInThreeZonesWhereThereAreThree(long seed) {
    var members = members(seed, 10, 3);
    for (var set : sets(members, 3)) {
      assertEquals(List.of(1L, 1L, 1L), perZone(members, set));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void fiveReplicasInThreeZonesSurviveTheLossOfOne(long seed) {
    var members = members(seed, 12, 3);
    for (var set : sets(members, 5)) {
      assertEquals(List.of(1L, 2L, 2L), perZone(members, set));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "3, /a /a /b /b /c,              3, 1",
    "3, z/a z/a z/b z/b z/c,         3, 1",
    "3, x/a x/a x/a y/b y/c,         3, 2",
    "3, x/a x/a x/b y/c y/c z/d,     3, 3",
    "3, /a /a /a /b,                 2, 1",
    "5, /a /a /a /b /b /c /c,        3, 1",
    "5, x/a x/a x/b y/c y/d z/e z/e, 5, 3"
  })
  void replicasLieOnAsManyMachinesAndZonesAsPossible(
      int replicas, String places, int machines, int zones) {
    var members = new ArrayList<RingMember>();
    for (String place : places.split(" ", -1)) {
      String[] parts = place.split("/", -1);
      members.add(new RingMember(new NodeId(members.size() + 1), parts[0], parts[1], 1));
    }
    for (var set : sets(members, replicas)) {
      var chosen = members.stream().filter(member -> set.contains(member.id())).toList();
      var perMachine =
          chosen.stream()
              .collect(Collectors.groupingBy(RingMember::machine, Collectors.counting()));
      assertEquals(machines, perMachine.size());
      assertEquals(Math.ceilDiv(replicas, machines), Collections.max(perMachine.values()));
      assertEquals(zones, chosen.stream().map(RingMember::zone).distinct().count());
    }
  }

  @Test
  void aZoneWithoutNodesLeftIsNotWaitedFor() {
    var members = new ArrayList<>(members(7, 4, 1));
    members.add(new RingMember(new NodeId(77), "alone", "", 1));
    for (var set : sets(members, 4)) {
      assertTrue(set.contains(new NodeId(77)), () -> set + " leaves out the second zone");
      assertEquals(4, set.size());
    }
  }

  @Test
  void theFirstNodeInItsZoneIsTakenInRingOrder() {
    var members = members(11, 12, 4);
    var zoned = new Ring(members, PARTITIONS, 64);
    var all =
        new Ring(members.stream().map(s -> inZone(s, s.id().toString())).toList(), PARTITIONS, 64);
    for (int partition = 0; partition < PARTITIONS.count(); partition++) {
      var expected = new ArrayList<NodeId>();
      var used = new LinkedHashSet<String>();
      for (var node : all.replicas(partition, members.size())) {
        if (used.add(zoneOf(members, node)) && expected.size() < 3) {
          expected.add(node);
        }
      }
      assertEquals(expected, zoned.replicas(partition, 3));
    }
  }

  @Test
  void wrongInputIsRefused() {
    var twice =
        List.of(new RingMember(new NodeId(1), "", "", 1), new RingMember(new NodeId(1), "", "", 1));
    var weightless = List.of(new RingMember(new NodeId(1), "", "", 0));
    assertThrows(Check.Broken.class, () -> new Ring(twice, PARTITIONS, 1));
    assertThrows(Check.Broken.class, () -> new Ring(weightless, PARTITIONS, 1));
    assertThrows(Check.Broken.class, () -> new Ring(List.of(), PARTITIONS, 0));
  }

  private static List<List<NodeId>> sets(List<RingMember> members, int replicas) {
    return new Ring(members, PARTITIONS, 64).replicas(replicas);
  }

  private static List<Long> perZone(List<RingMember> members, List<NodeId> set) {
    return set.stream()
        .map(node -> zoneOf(members, node))
        .distinct()
        .map(zone -> set.stream().filter(n -> zoneOf(members, n).equals(zone)).count())
        .sorted()
        .toList();
  }

  private static String zoneOf(List<RingMember> members, NodeId node) {
    return members.stream().filter(s -> s.id().equals(node)).findFirst().orElseThrow().zone();
  }

  private static RingMember inZone(RingMember member, String zone) {
    return new RingMember(member.id(), zone, "", member.weight());
  }

  private static List<RingMember> members(long seed, int nodes) {
    return members(seed, nodes, 1);
  }

  private static List<RingMember> members(long seed, int nodes, int zones) {
    var random = new Random(seed);
    var members = new ArrayList<RingMember>();
    for (int i = 0; i < nodes; i++) {
      members.add(new RingMember(new NodeId(random.nextLong()), "zone-" + i % zones, "", 1));
    }
    return members;
  }
}
