package io.trefoil.cli.load;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.trefoil.core.model.Key;
import io.trefoil.files.FileErrors;
import io.trefoil.files.OwnerOnly;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/// Finds the keys that occur twice in a file, with a fixed amount of memory. It remembers a hash of
/// 128 bits for each key: the first ones in memory, and the others in a hash table in a temporary
/// file, which takes about 50 bytes for each.
final class SeenKeys implements AutoCloseable {

  private static final int IN_MEMORY = 50_000;

  /// A slot has a hash and a line number. The slots of a bucket are filled in order, and an empty
  /// one has the number 0.
  private static final int SLOT_BYTES = 3 * Long.BYTES;

  private static final int BUCKET_BYTES = 64 * SLOT_BYTES;

  private final Map<UUID, Long> first = new HashMap<>();
  private Optional<FileChannel> table = Optional.empty();

  /// A power of two.
  private long buckets = 1;

  /// Remembers a key, unless it is known.
  ///
  /// @param number its line, from 1; or 0 to only look for the key
  /// @return the line on which it occurred before; empty if it is new
  /// @throws IOException if the temporary file cannot be written
  Optional<Long> add(Key key, long number) throws IOException {
    UUID hash = UUID.nameUUIDFromBytes(key.utf8());
    if (first.size() < IN_MEMORY || first.containsKey(hash)) {
      return Optional.ofNullable(number == 0 ? first.get(hash) : first.putIfAbsent(hash, number));
    }
    try {
      if (table.isEmpty()) {
        var path = Files.createTempFile("keys", "", OwnerOnly.FILE);
        table = Optional.of(FileChannel.open(path, READ, WRITE, DELETE_ON_CLOSE));
      }
      return addToTable(hash.getLeastSignificantBits(), hash.getMostSignificantBits(), number);
    } catch (IOException e) {
      throw new IOException(
          "its keys cannot be noted in the temporary folder %s: %s"
              .formatted(System.getProperty("java.io.tmpdir"), FileErrors.reason(e)),
          e);
    }
  }

  private Optional<Long> addToTable(long low, long high, long number) throws IOException {
    long index = low & buckets - 1;
    ByteBuffer bucket = read(index);
    for (int at = 0; at < BUCKET_BYTES; at += SLOT_BYTES) {
      long line = bucket.getLong(at + 2 * Long.BYTES);
      if (line == 0) {
        if (number > 0) {
          write(index, bucket.position(at).putLong(low).putLong(high).putLong(number));
        }
        return Optional.empty();
      }
      if (bucket.getLong(at) == low && bucket.getLong(at + Long.BYTES) == high) {
        return Optional.of(line);
      }
    }
    grow();
    return addToTable(low, high, number);
  }

  /// Splits each bucket by one more bit of the hashes.
  private void grow() throws IOException {
    for (long index = 0; index < buckets; index++) {
      ByteBuffer old = read(index);
      ByteBuffer staying = ByteBuffer.allocate(BUCKET_BYTES);
      ByteBuffer moving = ByteBuffer.allocate(BUCKET_BYTES);
      for (int at = 0; at < BUCKET_BYTES; at += SLOT_BYTES) {
        ((old.getLong(at) & buckets) == 0 ? staying : moving).put(old.slice(at, SLOT_BYTES));
      }
      write(index, staying);
      write(index + buckets, moving);
    }
    buckets *= 2;
  }

  private ByteBuffer read(long index) throws IOException {
    ByteBuffer bucket = ByteBuffer.allocate(BUCKET_BYTES);
    table.orElseThrow().read(bucket, index * BUCKET_BYTES);
    return bucket.clear();
  }

  private void write(long index, ByteBuffer bucket) throws IOException {
    for (bucket.clear(); bucket.hasRemaining(); ) {
      table.orElseThrow().write(bucket, index * BUCKET_BYTES + bucket.position());
    }
  }

  @Override
  public void close() throws IOException {
    if (table.isPresent()) {
      table.get().close();
    }
  }
}
