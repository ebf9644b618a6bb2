package io.trefoil.wire;

import static io.trefoil.wire.codec.UndecodableException.unless;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapWrite.CouncilVote;
import io.trefoil.core.map.protocol.MapWrite.GenesisVote;
import io.trefoil.core.map.protocol.MapWrite.Remembered;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.stabilization.protocol.SavedReplicas;
import io.trefoil.wire.codec.ListingCodec;
import io.trefoil.wire.codec.ModelCodec;
import io.trefoil.wire.codec.RecordCodec;
import io.trefoil.wire.codec.StabilizationCodec;
import io.trefoil.wire.codec.UndecodableException;
import io.trefoil.wire.codec.UnreadableStateException;
import io.trefoil.wire.codec.map.ClusterMapCodec;
import io.trefoil.wire.codec.map.MapCodec;
import io.trefoil.wire.proto.ListingProto;
import io.trefoil.wire.proto.MapProto;
import io.trefoil.wire.proto.StorageProto;
import java.io.IOException;
import java.io.UncheckedIOException;

/// Converts a node's state on disk to bytes and back. The bytes are one byte with the version of
/// the format, then a message of `storage.proto`.
public final class StorageCodec {

  /// The version of the format that is written and read.
  public static final byte FORMAT = 1;

  private StorageCodec() {}

  /// Encodes a register.
  public static byte[] encode(Register register) {
    var wire = StorageProto.StoredRegister.newBuilder();
    if (!register.promised().equals(register.accepted())) {
      wire.setPromised(ModelCodec.encode(register.promised()));
    }
    wire.setAccepted(ModelCodec.encode(register.accepted()));
    register
        .record()
        .ifPresent(
            record ->
                wire.setRecord(
                    RecordCodec.encode(record, register.dedupState(), register.accepted())));
    return write(wire.build());
  }

  /// Encodes a seed's vote.
  public static byte[] encode(GenesisVote vote) {
    var wire =
        StorageProto.StoredVote.newBuilder()
            .setPromised(MapCodec.encode(vote.promised()))
            .setAccepted(MapCodec.encode(vote.accepted()));
    vote.proposal().ifPresent(map -> wire.setProposal(ClusterMapCodec.encode(map)));
    return write(wire.build());
  }

  /// Encodes a council member's vote.
  public static byte[] encode(CouncilVote vote) {
    var wire =
        StorageProto.StoredCouncilVote.newBuilder()
            .setEpoch(vote.epoch())
            .setPromised(MapCodec.encode(vote.promised()))
            .setAccepted(MapCodec.encode(vote.accepted()));
    vote.proposal().ifPresent(map -> wire.setProposal(ClusterMapCodec.encode(map)));
    return write(wire.build());
  }

  /// Encodes a cluster map.
  public static byte[] encode(ClusterMap map) {
    return write(ClusterMapCodec.encode(map));
  }

  /// Encodes the state of a partition as a whole.
  public static byte[] encode(PartitionReplica replica) {
    var wire =
        StorageProto.StoredReplica.newBuilder()
            .setPartition(replica.partition())
            .setEpoch(replica.epoch());
    if (!replica.floor().equals(Ballot.ZERO)) {
      wire.setFloor(ModelCodec.encode(replica.floor()));
    }
    return write(wire.build());
  }

  /// Encodes how far another node's store had come.
  public static byte[] encode(Remembered store) {
    return write(
        StorageProto.StoredProgress.newBuilder()
            .setNode(store.node().bits())
            .setAddress(ModelCodec.encode(store.address()))
            .setStore(MapCodec.encode(store.progress()))
            .build());
  }

  /// Encodes what a clean stop saves.
  public static byte[] encode(SavedReplicas saved) {
    return write(StabilizationCodec.encode(saved));
  }

  /// The bytes of an entry of the change log.
  public static byte[] encode(HeldKey change) {
    return write(ListingCodec.encode(change));
  }

  private static byte[] write(MessageLite wire) {
    int size = wire.getSerializedSize();
    var bytes = new byte[1 + size];
    bytes[0] = FORMAT;
    try {
      var out = CodedOutputStream.newInstance(bytes, 1, size);
      wire.writeTo(out);
      out.checkNoSpaceLeft();
    } catch (IOException e) {
      throw new UncheckedIOException("the array has the exact size", e);
    }
    return bytes;
  }

  /// Decodes a register.
  ///
  /// @throws UnreadableStateException if this version or an earlier one did not write these bytes
  public static Register decodeRegister(byte[] bytes) throws UnreadableStateException {
    return read(
        "a register",
        bytes,
        in -> {
          var wire = StorageProto.StoredRegister.parseFrom(in);
          Ballot accepted = ModelCodec.decode(wire.getAccepted());
          Ballot promised = wire.hasPromised() ? ModelCodec.decode(wire.getPromised()) : accepted;
          unless(!accepted.above(promised), "the promise is below the accepted ballot");
          return new Register(
              promised,
              accepted,
              RecordCodec.decode(wire.hasRecord(), wire.getRecord(), accepted),
              RecordCodec.dedupState(wire.getRecord(), accepted));
        });
  }

  /// Decodes a seed's vote.
  ///
  /// @throws UnreadableStateException if this version or an earlier one did not write these bytes
  public static GenesisVote decodeVote(byte[] bytes) throws UnreadableStateException {
    return read(
        "a vote on the first map",
        bytes,
        in -> {
          var wire = StorageProto.StoredVote.parseFrom(in);
          return new GenesisVote(
              MapCodec.decode(wire.getPromised()),
              MapCodec.decode(wire.getAccepted()),
              MapCodec.proposal(wire.hasProposal(), wire.getProposal()));
        });
  }

  /// Decodes a council member's vote.
  ///
  /// @throws UnreadableStateException if this version or an earlier one did not write these bytes
  public static CouncilVote decodeCouncilVote(byte[] bytes) throws UnreadableStateException {
    return read(
        "a vote on the next map",
        bytes,
        in -> {
          var wire = StorageProto.StoredCouncilVote.parseFrom(in);
          return new CouncilVote(
              ModelCodec.epoch(wire.getEpoch()),
              MapCodec.decode(wire.getPromised()),
              MapCodec.decode(wire.getAccepted()),
              MapCodec.proposal(wire.hasProposal(), wire.getProposal()));
        });
  }

  /// Decodes a cluster map.
  ///
  /// @throws UnreadableStateException if this version or an earlier one did not write these bytes
  public static ClusterMap decodeMap(byte[] bytes) throws UnreadableStateException {
    return read(
        "a cluster map", bytes, in -> ClusterMapCodec.decode(MapProto.ClusterMap.parseFrom(in)));
  }

  /// Decodes the state of a partition as a whole.
  ///
  /// @throws UnreadableStateException if this version or an earlier one did not write these bytes
  public static PartitionReplica decodeReplica(byte[] bytes) throws UnreadableStateException {
    return read(
        "the state of a partition",
        bytes,
        in -> {
          var wire = StorageProto.StoredReplica.parseFrom(in);
          unless(wire.getPartition() >= 0 && wire.getEpoch() > 0, "no partition or epoch");
          return new PartitionReplica(
              wire.getPartition(), wire.getEpoch(), ModelCodec.decode(wire.getFloor()));
        });
  }

  /// Decodes how far another node's store had come.
  ///
  /// @throws UnreadableStateException if this version or an earlier one did not write these bytes
  public static Remembered decodeRemembered(byte[] bytes) throws UnreadableStateException {
    return read(
        "the progress of another node",
        bytes,
        in -> {
          var wire = StorageProto.StoredProgress.parseFrom(in);
          return new Remembered(
              ModelCodec.node(wire.getNode()),
              ModelCodec.decode(wire.getAddress()),
              MapCodec.decode(wire.getStore()));
        });
  }

  /// Decodes what a clean stop has saved.
  ///
  /// @throws UnreadableStateException if this version or an earlier one did not write these bytes
  public static SavedReplicas decodeSaved(byte[] bytes) throws UnreadableStateException {
    return read(
        "the summary of the replicas",
        bytes,
        in -> StabilizationCodec.decode(StorageProto.SavedReplicas.parseFrom(in)));
  }

  /// Reads an entry of the change log.
  ///
  /// @throws UnreadableStateException if the bytes are damaged, or of another format
  public static HeldKey decodeChange(byte[] bytes) throws UnreadableStateException {
    return read(
        "a logged change", bytes, in -> ListingCodec.decode(ListingProto.HeldKey.parseFrom(in)));
  }

  private interface Reader<T> {
    T read(CodedInputStream in) throws IOException, UndecodableException;
  }

  private static <T> T read(String what, byte[] bytes, Reader<T> reader)
      throws UnreadableStateException {
    if (bytes.length == 0) {
      throw new UnreadableStateException(what + " on disk is empty");
    }
    if (bytes[0] != FORMAT) {
      throw new UnreadableStateException(
          what + " on disk has format " + bytes[0] + "; this version reads " + FORMAT);
    }
    try {
      CodedInputStream in =
          UnsafeByteOperations.unsafeWrap(bytes, 1, bytes.length - 1).newCodedInput();
      in.enableAliasing(true);
      return reader.read(in);
    } catch (UndecodableException e) {
      throw new UnreadableStateException(what + " on disk is damaged: " + e.getMessage());
    } catch (InvalidProtocolBufferException e) {
      throw new UnreadableStateException(what + " on disk is damaged: it cannot be parsed");
    } catch (IOException e) {
      throw new UncheckedIOException("an array is read without I/O", e);
    }
  }
}
