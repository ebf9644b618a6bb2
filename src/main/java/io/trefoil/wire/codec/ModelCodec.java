package io.trefoil.wire.codec;

import static io.trefoil.wire.codec.UndecodableException.because;
import static io.trefoil.wire.codec.UndecodableException.unless;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.ring.Partitions;
import io.trefoil.wire.proto.ModelProto;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Encodes and decodes the small values that all protocols use.
public final class ModelCodec {

  private ModelCodec() {}

  public static ModelProto.Ballot encode(Ballot ballot) {
    return ModelProto.Ballot.newBuilder()
        .setEpoch(ballot.epoch())
        .setAt(ballot.at().bits())
        .setNode(ballot.node().bits())
        .setDraw(ballot.draw())
        .setStep(ballot.step())
        .build();
  }

  static ModelProto.Ballot encode(Version version) {
    return encode(version.ballot());
  }

  /// Decodes a real ballot or [Ballot#ZERO].
  public static Ballot decode(ModelProto.Ballot wire) throws UndecodableException {
    if (wire.getEpoch() > 0) {
      return drawn(wire);
    }
    boolean zero =
        wire.getEpoch() == 0 && wire.getAt() == 0 && wire.getNode() == 0 && wire.getDraw() == 0;
    unless(zero && wire.getStep() == 0, "ballot");
    return Ballot.ZERO;
  }

  /// Decodes a real ballot, not [Ballot#ZERO].
  static Ballot drawn(ModelProto.Ballot wire) throws UndecodableException {
    unless(wire.getEpoch() > 0 && wire.getStep() >= 0, "ballot");
    return any(wire);
  }

  /// Decodes a version that a client may have invented.
  static Version version(ModelProto.Ballot wire) {
    return new Version(any(wire));
  }

  private static Ballot any(ModelProto.Ballot wire) {
    return new Ballot(
        wire.getEpoch(),
        new HybridTimestamp(wire.getAt()),
        new NodeId(wire.getNode()),
        wire.getDraw(),
        wire.getStep());
  }

  static Key key(String text) throws UndecodableException {
    try {
      return new Key(text);
    } catch (IllegalArgumentException _) {
      throw because("key");
    }
  }

  static int partition(int wire) throws UndecodableException {
    unless(wire >= 0 && wire < Partitions.MAX_COUNT, "partition");
    return wire;
  }

  /// Checks a time or a duration in milliseconds: it fits a hybrid timestamp.
  static long millis(long wire) throws UndecodableException {
    unless(HybridTimestamp.ofMillis(wire).millis() == wire, "time");
    return wire;
  }

  /// Checks an epoch; 0 stands for none.
  public static long epoch(long wire) throws UndecodableException {
    unless(wire >= 0, "epoch");
    return wire;
  }

  /// Decodes the id of a real node, not [NodeId#NONE].
  public static NodeId node(long wire) throws UndecodableException {
    unless(wire != 0, "node");
    return new NodeId(wire);
  }

  /// Decodes a list of nodes.
  public static List<NodeId> nodes(List<Long> wire) throws UndecodableException {
    var nodes = new ArrayList<NodeId>(wire.size());
    for (long each : wire) {
      nodes.add(node(each));
    }
    return nodes;
  }

  /// Checks a list of partitions.
  static List<Integer> partitions(List<Integer> wire) throws UndecodableException {
    for (int each : wire) {
      partition(each);
    }
    return List.copyOf(wire);
  }

  /// Decodes a key that may have been left out.
  static Optional<Key> key(boolean present, String text) throws UndecodableException {
    return present ? Optional.of(key(text)) : Optional.empty();
  }

  /// Checks the length of a name, a zone or the like; it may be empty.
  public static String name(String wire) throws UndecodableException {
    unless(isShort(wire), "name");
    return wire;
  }

  private static boolean isShort(String text) {
    return text.length() * 3 <= WireLimits.NAME_BYTES
        || text.getBytes(StandardCharsets.UTF_8).length <= WireLimits.NAME_BYTES;
  }

  /// Checks a weight on the ring.
  public static int weight(int wire) throws UndecodableException {
    unless(wire > 0, "weight");
    return wire;
  }

  public static ModelProto.Address encode(Address address) {
    return ModelProto.Address.newBuilder().setHost(address.host()).setPort(address.port()).build();
  }

  /// Decodes an address.
  ///
  /// @throws UndecodableException if the host is empty or too long, or the port is not 1 to 65535
  public static Address decode(ModelProto.Address wire) throws UndecodableException {
    unless(!wire.getHost().isEmpty() && isShort(wire.getHost()), "address");
    unless(wire.getPort() > 0 && wire.getPort() <= 0xffff, "address");
    return new Address(wire.getHost(), wire.getPort());
  }

  /// The bytes are shared, not copied.
  static ModelProto.Value encode(Value value) {
    var wire =
        ModelProto.Value.newBuilder().setOctets(UnsafeByteOperations.unsafeWrap(value.bytes()));
    if (!value.contentType().equals(Value.OCTETS)) {
      wire.setContentType(value.contentType());
    }
    return wire.build();
  }

  static Value decode(ModelProto.Value wire) throws UndecodableException {
    return decode(wire, WireLimits.VALUE_BYTES);
  }

  static Value decode(ModelProto.Value wire, int mostBytes) throws UndecodableException {
    ByteString octets = wire.getOctets();
    unless(octets.size() <= mostBytes, "value");
    return new Value(
        octets.toByteArray(), wire.hasContentType() ? wire.getContentType() : Value.OCTETS);
  }

  static ModelProto.OperationKind encode(OperationKind kind) {
    return switch (kind) {
      case CREATE -> ModelProto.OperationKind.OPERATION_KIND_CREATE;
      case READ -> ModelProto.OperationKind.OPERATION_KIND_READ;
      case UPDATE -> ModelProto.OperationKind.OPERATION_KIND_UPDATE;
      case WRITE -> ModelProto.OperationKind.OPERATION_KIND_WRITE;
      case DELETE -> ModelProto.OperationKind.OPERATION_KIND_DELETE;
      case ADD -> ModelProto.OperationKind.OPERATION_KIND_ADD;
      case CALL -> ModelProto.OperationKind.OPERATION_KIND_CALL;
      case EXPIRE -> ModelProto.OperationKind.OPERATION_KIND_EXPIRE;
      case INSPECT -> ModelProto.OperationKind.OPERATION_KIND_INSPECT;
      case REPAIR -> ModelProto.OperationKind.OPERATION_KIND_REPAIR;
    };
  }

  static OperationKind decode(ModelProto.OperationKind wire) throws UndecodableException {
    return switch (wire) {
      case OPERATION_KIND_CREATE -> OperationKind.CREATE;
      case OPERATION_KIND_READ -> OperationKind.READ;
      case OPERATION_KIND_UPDATE -> OperationKind.UPDATE;
      case OPERATION_KIND_WRITE -> OperationKind.WRITE;
      case OPERATION_KIND_DELETE -> OperationKind.DELETE;
      case OPERATION_KIND_ADD -> OperationKind.ADD;
      case OPERATION_KIND_CALL -> OperationKind.CALL;
      case OPERATION_KIND_EXPIRE -> OperationKind.EXPIRE;
      case OPERATION_KIND_REPAIR -> OperationKind.REPAIR;
      case OPERATION_KIND_INSPECT -> OperationKind.INSPECT;
      case UNRECOGNIZED -> throw UndecodableException.newer();
      case OPERATION_KIND_UNSPECIFIED -> throw because("kind");
    };
  }
}
