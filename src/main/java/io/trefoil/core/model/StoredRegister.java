package io.trefoil.core.model;

import java.util.List;
import java.util.Optional;

/// A register with its key.
///
/// @param omittedBytes the size of the value, if [#withoutContent] has left it out; else 0
public record StoredRegister(Key key, Register register, int omittedBytes) {

  /// Approximate size of ballots and version in bytes.
  private static final int FRAME_BYTES = 64;

  /// A register from which nothing is omitted.
  public StoredRegister(Key key, Register register) {
    this(key, register, 0);
  }

  /// The same key with its register as [Register#copiedIn] returns it.
  public StoredRegister copiedIn(long epoch) {
    return new StoredRegister(key, register.copiedIn(epoch));
  }

  /// A small version of this register, for listings and sweeps. A value keeps its media type but
  /// loses its bytes, and the dedup state keeps only the times until which it is needed.
  public StoredRegister withoutContent() {
    Optional<Record> record = register.record().map(Record::withoutContent);
    DedupState whole = register.dedupState();
    var dedupState =
        new DedupState(
            List.of(), whole.receiptsUntilMillis(), List.of(), whole.outcomesUntilMillis());
    return new StoredRegister(
        key,
        new Register(register.promised(), register.accepted(), record, dedupState),
        register.valueBytes());
  }

  /// A hash of the key and the accepted ballot. Voters with equal hashes hold the same record.
  public long recordHash() {
    return register.accepted().hashAt(key.hash());
  }

  /// Approximate size on disk or on the wire in bytes.
  public int bytes() {
    return key.bytes() + bytesOf(register);
  }

  /// The size of a key in statistics; 0 unless it has a value and is not a key of the warm-up.
  public static int countedBytes(Key key, Register register) {
    boolean hasValue = register.record().flatMap(Record::value).isPresent();
    return hasValue && !HiddenKeys.isOfWarmUp(key) ? key.bytes() + bytesOf(register) : 0;
  }

  /// The same as [#bytes], without the key.
  public static int bytesOf(Register register) {
    return FRAME_BYTES + register.payloadBytes() + register.dedupState().bytes();
  }

  /// The sum of [#bytes] of some registers.
  public static long bytesOf(List<StoredRegister> registers) {
    long bytes = 0;
    for (StoredRegister stored : registers) {
      bytes += stored.bytes();
    }
    return bytes;
  }
}
