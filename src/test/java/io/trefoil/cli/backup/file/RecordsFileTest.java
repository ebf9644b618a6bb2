package io.trefoil.cli.backup.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Key;
import io.trefoil.service.proto.BackupProto.Entry;
import io.trefoil.service.proto.BackupProto.Head;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordsFileTest {

  private static final SourceCluster ORIGIN =
      new SourceCluster("test", "00000000000000ff", 128, "");
  private static final String NAME = "0.records.gz";

  /// The files of format 1 are not compressed.
  private static final String PLAIN = "0.records";

  @TempDir private Path folder;
  private FileSummary summary;

  @Test
  void whatIsWrittenIsReadBack() throws IOException {
    Random random = new Random(3);
    List<SavedRecord> records = new ArrayList<>();
    for (int length : List.of(0, 1, 1_000, 70_000, 1 << 20)) {
      byte[] value = new byte[length];
      random.nextBytes(value);
      records.add(record("nul\u0000 ☘ " + length, value));
    }

    assertEquals(records, read(NAME, write(records)));
    assertEquals(records.size(), summary.records());
    assertEquals(records.stream().mapToLong(SavedRecord::bytes).sum(), summary.bytes());
  }

  @Test
  void valuesThatRepeatThemselvesAreCompressed() throws IOException {
    assertTrue(write(List.of(record("a", new byte[1 << 20]))).length < 1 << 14);
  }

  @Test
  void aFileCutAnywhereIsDamagedAndSaysWhere() throws IOException {
    byte[] whole = write(List.of(record("a", new byte[3]), record("b", new byte[0])));
    for (int length = 0; length < whole.length; length++) {
      String message = damage(NAME, Arrays.copyOf(whole, length));
      assertTrue(message.startsWith(NAME + " is damaged at byte "), message);
    }
  }

  @Test
  void everyFlippedBitIsSeen() throws IOException {
    byte[] whole = write(List.of(record("a", new byte[300]), record("b", new byte[0])));
    for (int bit = 0; bit < whole.length * 8; bit++) {
      byte[] flipped = whole.clone();
      flipped[bit / 8] ^= (byte) (1 << bit % 8);
      assertTrue(damage(NAME, flipped).startsWith(NAME), "bit " + bit);
    }
  }

  @Test
  void thePlaceOfDamageIsThatOfTheRecord() throws IOException {
    byte[] whole = unzipped(write(List.of(record("a", new byte[3]), record("b", new byte[3]))));
    ByteBuffer frames = ByteBuffer.wrap(whole);
    int first = Frames.HEAD_BYTES + frames.getInt(0);
    int second = first + Frames.HEAD_BYTES + frames.getInt(first);
    whole[second + Frames.HEAD_BYTES + 4] ^= 1;

    assertEquals(
        PLAIN + " is damaged at byte " + second + ": the checksum is wrong", damage(PLAIN, whole));
  }

  @Test
  void whatStandsBehindTheEndIsDamage() throws IOException {
    byte[] whole = write(List.of());
    assertTrue(damage(NAME, Arrays.copyOf(whole, whole.length + 1)).contains("does not match"));

    byte[] plain = unzipped(whole);
    assertTrue(
        damage(PLAIN, Arrays.copyOf(plain, plain.length + 1)).contains("after the last record"));
  }

  @Test
  void aLengthThatCannotBeIsNotReadIntoMemory() {
    assertTrue(
        damage(PLAIN, ByteBuffer.allocate(8).putInt(Integer.MAX_VALUE).array())
            .contains("cannot have"));
  }

  @Test
  void aNewerFormatIsNamed() {
    byte[] entry = Entry.newBuilder().setHead(Head.newBuilder().setFormat(3)).build().toByteArray();
    var bytes = new ByteArrayOutputStream();
    bytes.writeBytes(
        ByteBuffer.allocate(8)
            .putInt(entry.length)
            .putInt(Frames.crc(ByteBuffer.wrap(entry)))
            .array());
    bytes.writeBytes(entry);

    String message =
        assertThrows(NewerFormatException.class, () -> read(PLAIN, bytes.toByteArray()))
            .getMessage();
    assertTrue(message.contains("has format 3, but this version reads formats up to 2"), message);
  }

  static EncodedRecord encoded(SavedRecord record) {
    return new EncodedRecord(record.message().toByteString(), record.bytes());
  }

  private byte[] write(List<SavedRecord> records) throws IOException {
    var writer = new RecordsWriter(ORIGIN);
    for (SavedRecord record : records) {
      writer.add(encoded(record));
    }
    summary = writer.store(new FolderTarget(folder), "", NAME);
    return Files.readAllBytes(folder.resolve(NAME));
  }

  private static byte[] unzipped(byte[] file) throws IOException {
    try (var in = new GZIPInputStream(new ByteArrayInputStream(file))) {
      return in.readAllBytes();
    }
  }

  private String damage(String name, byte[] content) {
    return assertThrows(DamagedBackupException.class, () -> read(name, content)).getMessage();
  }

  private List<SavedRecord> read(String name, byte[] content) throws IOException {
    List<SavedRecord> all = new ArrayList<>();
    try (var reader = new RecordsReader(name, new ByteArrayInputStream(content), summary, ORIGIN)) {
      for (var next = reader.next(); next.isPresent(); next = reader.next()) {
        all.add(next.get());
      }
    }
    return all;
  }

  private static SavedRecord record(String key, byte[] value) {
    return new SavedRecord(new Key(key), "image/x; a=\"b\"", value, "1.2.3", 17);
  }
}
