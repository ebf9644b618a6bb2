package io.trefoil.wire.codec;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.stabilization.protocol.BucketSums;
import io.trefoil.core.stabilization.protocol.SavedReplicas;
import io.trefoil.core.stabilization.protocol.StabilizationMessage;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Compare;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.CompareMany;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Compared;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.ComparedMany;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.EpochMismatch;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Fetch;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Fingerprint;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Page;
import io.trefoil.wire.proto.StabilizationProto;
import io.trefoil.wire.proto.StorageProto;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/// Encodes and decodes the messages by which a partition's voters compare and repair their
/// replicas.
public final class StabilizationCodec {

  private StabilizationCodec() {}

  public static StabilizationProto.StabilizationMessage encode(StabilizationMessage message) {
    var wire = StabilizationProto.StabilizationMessage.newBuilder().setNumber(message.number());
    switch (message) {
      case Compare compare -> wire.setCompare(encode(compare));
      case Compared compared -> wire.setCompared(encode(compared));
      case CompareMany request -> wire.setCompareMany(encode(request));
      case ComparedMany answer ->
          wire.setComparedMany(
              StabilizationProto.ComparedMany.newBuilder()
                  .setRun(answer.run())
                  .addAllEqual(answer.equal()));
      case Fetch fetch -> wire.setFetch(encode(fetch));
      case Page page -> wire.setPage(encode(page));
      case EpochMismatch epochMismatch ->
          wire.setEpochMismatch(
              StabilizationProto.EpochMismatch.newBuilder().setEpoch(epochMismatch.epoch()));
    }
    return wire.build();
  }

  /// Decodes a message of the stabilization protocol.
  ///
  /// @throws UndecodableException if it is invalid, or of a kind that only a newer version knows
  public static StabilizationMessage decode(StabilizationProto.StabilizationMessage wire)
      throws UndecodableException {
    long number = wire.getNumber();
    return switch (wire.getBodyCase()) {
      case COMPARE -> decode(number, wire.getCompare());
      case COMPARED -> decode(number, wire.getCompared());
      case COMPARE_MANY -> decode(number, wire.getCompareMany());
      case COMPARED_MANY -> decode(number, wire.getComparedMany());
      case FETCH -> decode(number, wire.getFetch());
      case PAGE -> decode(number, wire.getPage());
      case EPOCH_MISMATCH ->
          new EpochMismatch(number, ModelCodec.epoch(wire.getEpochMismatch().getEpoch()));
      case BODY_NOT_SET -> throw UndecodableException.newer();
    };
  }

  private static StabilizationProto.CompareReplicas encode(Compare compare) {
    return StabilizationProto.CompareReplicas.newBuilder()
        .setPartition(compare.partition())
        .setEpoch(compare.epoch())
        .setRun(compare.run())
        .addAllSums(encode(compare.sums()))
        .addAllWithout(texts(compare.without()))
        .setFloor(ModelCodec.encode(compare.floor()))
        .build();
  }

  private static Compare decode(long number, StabilizationProto.CompareReplicas wire)
      throws UndecodableException {
    unless(wire.getRun() > 0, "run");
    return new Compare(
        number,
        ModelCodec.partition(wire.getPartition()),
        ModelCodec.epoch(wire.getEpoch()),
        wire.getRun(),
        sums(wire.getSumsList()),
        ModelCodec.decode(wire.getFloor()),
        fewKeys(wire.getWithoutList()));
  }

  private static StabilizationProto.ComparedReplicas encode(Compared compared) {
    var wire =
        StabilizationProto.ComparedReplicas.newBuilder()
            .setRun(compared.run())
            .addAllSums(encode(compared.sums()))
            .addAllSuspects(texts(compared.suspects()));
    if (!compared.floor().equals(Ballot.ZERO)) {
      wire.setFloor(ModelCodec.encode(compared.floor()));
    }
    return wire.build();
  }

  private static Compared decode(long number, StabilizationProto.ComparedReplicas wire)
      throws UndecodableException {
    unless(wire.getRun() > 0, "run");
    return new Compared(
        number,
        wire.getRun(),
        sums(wire.getSumsList()),
        ModelCodec.decode(wire.getFloor()),
        fewKeys(wire.getSuspectsList()));
  }

  private static StabilizationProto.CompareMany encode(CompareMany request) {
    var wire = StabilizationProto.CompareMany.newBuilder().setRun(request.run());
    for (Fingerprint replica : request.replicas()) {
      wire.addReplicas(
          StabilizationProto.ReplicaFingerprint.newBuilder()
              .setPartition(replica.partition())
              .setEpoch(replica.epoch())
              .setHash(replica.hash()));
    }
    return wire.build();
  }

  private static CompareMany decode(long number, StabilizationProto.CompareMany wire)
      throws UndecodableException {
    unless(wire.getRun() > 0, "run");
    unless(wire.getReplicasCount() <= StabilizationMessage.MAX_REPLICAS, "replicas");
    List<Fingerprint> replicas = new ArrayList<>(wire.getReplicasCount());
    for (StabilizationProto.ReplicaFingerprint replica : wire.getReplicasList()) {
      int partition = ModelCodec.partition(replica.getPartition());
      replicas.add(
          new Fingerprint(partition, ModelCodec.epoch(replica.getEpoch()), replica.getHash()));
    }
    return new CompareMany(number, wire.getRun(), replicas);
  }

  private static ComparedMany decode(long number, StabilizationProto.ComparedMany wire)
      throws UndecodableException {
    unless(wire.getRun() > 0, "run");
    unless(wire.getEqualCount() <= StabilizationMessage.MAX_REPLICAS, "replicas");
    return new ComparedMany(number, wire.getRun(), ModelCodec.partitions(wire.getEqualList()));
  }

  private static StabilizationProto.FetchPage encode(Fetch fetch) {
    var wire =
        StabilizationProto.FetchPage.newBuilder()
            .setPartition(fetch.partition())
            .setEpoch(fetch.epoch())
            .setMask(fetch.mask())
            .addAllKeys(texts(fetch.keys()));
    fetch.after().ifPresent(key -> wire.setAfter(key.text()));
    return wire.build();
  }

  private static Fetch decode(long number, StabilizationProto.FetchPage wire)
      throws UndecodableException {
    unless(wire.getMask() != 0, "mask");
    return new Fetch(
        number,
        ModelCodec.partition(wire.getPartition()),
        ModelCodec.epoch(wire.getEpoch()),
        wire.getMask(),
        ModelCodec.key(wire.hasAfter(), wire.getAfter()),
        fewKeys(wire.getKeysList()));
  }

  private static StabilizationProto.CopyPage encode(Page page) {
    var wire = StabilizationProto.CopyPage.newBuilder();
    page.after().ifPresent(key -> wire.setAfter(key.text()));
    for (StoredRegister entry : page.entries()) {
      if (entry.register().record().isPresent()) {
        wire.addEntries(encode(entry));
      } else {
        wire.addPromises(encode(entry));
      }
    }
    page.next().ifPresent(key -> wire.setNext(key.text()));
    if (!page.floor().equals(Ballot.ZERO)) {
      wire.setFloor(ModelCodec.encode(page.floor()));
    }
    return wire.build();
  }

  private static Page decode(long number, StabilizationProto.CopyPage wire)
      throws UndecodableException {
    var entries = new ArrayList<StoredRegister>(wire.getEntriesCount());
    for (StabilizationProto.CopyEntry entry : wire.getEntriesList()) {
      entries.add(decode(entry));
    }
    for (StabilizationProto.CopyEntry promise : wire.getPromisesList()) {
      Ballot promised = ModelCodec.drawn(promise.getPromised());
      Register register = Register.EMPTY.promising(promised);
      entries.add(new StoredRegister(ModelCodec.key(promise.getKey()), register));
    }
    entries.sort(Comparator.comparing(StoredRegister::key));
    return new Page(
        number,
        ModelCodec.key(wire.hasAfter(), wire.getAfter()),
        entries,
        ModelCodec.key(wire.hasNext(), wire.getNext()),
        ModelCodec.decode(wire.getFloor()));
  }

  private static StabilizationProto.CopyEntry encode(StoredRegister entry) {
    Register register = entry.register();
    var wire = StabilizationProto.CopyEntry.newBuilder().setKey(entry.key().text());
    register
        .record()
        .ifPresent(
            record ->
                wire.setAccepted(ModelCodec.encode(register.accepted()))
                    .setRecord(
                        RecordCodec.encode(record, register.dedupState(), register.accepted())));
    if (!register.promised().equals(register.accepted())) {
      wire.setPromised(ModelCodec.encode(register.promised()));
    }
    return wire.build();
  }

  private static StoredRegister decode(StabilizationProto.CopyEntry wire)
      throws UndecodableException {
    Ballot accepted = ModelCodec.drawn(wire.getAccepted());
    Record record = RecordCodec.decode(wire.getRecord(), accepted);
    Register register =
        Register.accepting(accepted, record, RecordCodec.dedupState(wire.getRecord(), accepted));
    Ballot promised = accepted.max(ModelCodec.decode(wire.getPromised()));
    return new StoredRegister(ModelCodec.key(wire.getKey()), register.promising(promised));
  }

  /// Encodes what a clean stop saves.
  public static StorageProto.SavedReplicas encode(SavedReplicas saved) {
    var wire = StorageProto.SavedReplicas.newBuilder();
    for (SavedReplicas.Entry replica : saved.replicas()) {
      wire.addReplicas(
          StorageProto.SavedReplica.newBuilder()
              .setPartition(replica.partition())
              .setEpoch(replica.epoch())
              .addAllSums(encode(replica.sums()))
              .setLoose(replica.loose())
              .setKeys(replica.keys())
              .setBytes(replica.bytes())
              .addAllSuspects(texts(replica.suspects())));
    }
    return wire.setRun(saved.run()).setLastScrubbed(saved.lastScrubbed()).build();
  }

  /// Decodes what a clean stop has saved.
  public static SavedReplicas decode(StorageProto.SavedReplicas wire) throws UndecodableException {
    List<SavedReplicas.Entry> replicas = new ArrayList<>();
    for (StorageProto.SavedReplica replica : wire.getReplicasList()) {
      replicas.add(
          new SavedReplicas.Entry(
              ModelCodec.partition(replica.getPartition()),
              ModelCodec.epoch(replica.getEpoch()),
              sums(replica.getSumsList()),
              replica.getLoose(),
              replica.getKeys(),
              replica.getBytes(),
              keys(replica.getSuspectsList())));
    }
    return new SavedReplicas(wire.getRun(), wire.getLastScrubbed(), replicas);
  }

  private static List<String> texts(List<Key> keys) {
    return keys.stream().map(Key::text).toList();
  }

  private static List<Key> fewKeys(List<String> wire) throws UndecodableException {
    unless(wire.size() <= StabilizationMessage.MAX_KEYS, "keys");
    return keys(wire);
  }

  private static List<Key> keys(List<String> wire) throws UndecodableException {
    List<Key> keys = new ArrayList<>(wire.size());
    for (String text : wire) {
      keys.add(ModelCodec.key(text));
    }
    return keys;
  }

  private static List<Long> encode(BucketSums sums) {
    List<Long> wire = new ArrayList<>(BucketSums.BUCKETS);
    for (long sum : sums.toArray()) {
      wire.add(sum);
    }
    return wire;
  }

  private static BucketSums sums(List<Long> wire) throws UndecodableException {
    unless(wire.size() == BucketSums.BUCKETS, "sums");
    long[] sums = new long[BucketSums.BUCKETS];
    Arrays.setAll(sums, wire::get);
    return BucketSums.of(sums);
  }
}
