package io.trefoil.core.model;

import java.util.List;
import java.util.Optional;

/// A register with its key.
public record StoredRegister(Key key, Register register) {

  /// Approximate size of ballots and version in bytes.
  private static final int FRAME_BYTES = 64;

  private static final Value NOTHING = Value.of(new byte[0]);

  /// The same as other voters copy it in an epoch.
  public StoredRegister copiedIn(long epoch) {
    return new StoredRegister(key, register.copiedIn(epoch));
  }

  /// The same without its ledger, and with an empty value if there is one.
  public StoredRegister withoutContent() {
    Optional<Record> record =
        register
            .record()
            .map(
                full ->
                    new Record(
                        full.version(),
                        full.value().map(_ -> NOTHING),
                        full.expiresAtMillis(),
                        full.base()));
    return new StoredRegister(
        key, new Register(register.promised(), register.accepted(), record, Ledger.EMPTY));
  }

  /// Approximate size on disk or on the wire in bytes.
  public int bytes() {
    int value = register.record().flatMap(Record::value).map(v -> v.bytes().length).orElse(0);
    return FRAME_BYTES + key.bytes() + value + register.ledger().bytes();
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
