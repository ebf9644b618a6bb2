package io.trefoil.simulation.transcript;

import io.trefoil.core.model.Address;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.simulation.hardware.VirtualClock;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.World;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The names in a transcript: nodes by name, times since the transcript's clock was set to zero.
final class Names {

  private static final int MAX_VALUE_LENGTH = 40;

  private final World world;
  private final Map<Long, Integer> numbers = new LinkedHashMap<>();
  private long originNanos;

  Names(World world) {
    this.world = world;
  }

  /// Sets the clock to zero.
  void zero() {
    originNanos = world.nanos();
  }

  String time(long nanos) {
    return "%9.3f".formatted((nanos - originNanos) / 1e6);
  }

  String node(NodeId id) {
    return id.equals(NodeId.NONE) ? "whoever" : host(id).map(Host::name).orElse("an unknown node");
  }

  String nodes(Collection<NodeId> ids) {
    return ids.stream().map(this::node).collect(Collectors.joining(" "));
  }

  /// A receiver, also one of which only the address is known.
  String peer(Peer peer) {
    return peer.id().equals(NodeId.NONE) ? at(peer.address()) : node(peer.id());
  }

  /// The numbers of messages are random. Here they are counted as they appear.
  String number(long number) {
    return "#" + numbers.computeIfAbsent(number, _ -> numbers.size() + 1);
  }

  String stamp(HybridTimestamp at) {
    long millis = at.millis() - VirtualClock.EPOCH_MILLIS - originNanos / 1_000_000;
    return millis + "." + (at.bits() & 0xffff);
  }

  /// Epoch, time in milliseconds with its counter, node, and step. The draw is left out, because it
  /// means nothing to readers.
  String ballot(Ballot ballot) {
    return ballot.equals(Ballot.ZERO)
        ? "nothing"
        : ballot.epoch() + "/" + stamp(ballot.at()) + "/" + node(ballot.node()) + step(ballot);
  }

  /// A step is written like a time.
  private static String step(Ballot ballot) {
    return ballot.step() == 0 ? "" : "+" + new HybridTimestamp(ballot.step());
  }

  String version(Version version) {
    return ballot(version.ballot());
  }

  String record(Record record) {
    return record.value().map(Names::value).orElse("tombstone")
        + " version "
        + version(record.version());
  }

  String record(Optional<Record> record) {
    return record.map(this::record).orElse("no record");
  }

  static String value(Value value) {
    String text = new String(value.bytes(), StandardCharsets.UTF_8);
    return text.length() > MAX_VALUE_LENGTH ? value.toString() : '"' + text + '"';
  }

  private Optional<Host> host(NodeId id) {
    return world.hosts().stream().filter(host -> host.id().equals(id)).findFirst();
  }

  private String at(Address address) {
    return world.hosts().stream()
        .filter(host -> host.address().equals(address))
        .map(Host::name)
        .findFirst()
        .orElse(address.toString());
  }
}
