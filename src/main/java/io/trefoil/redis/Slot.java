package io.trefoil.redis;

import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;

/// One key while commands run on it. A collection is decoded when first used, and encoded at the
/// end. Errors are [CommandException]s, and change nothing.
public final class Slot {
  /// What the key holds at one moment.
  ///
  /// @param expiresAtMillis milliseconds since 1970; 0 for never
  /// @param wasWritten whether any command wrote, be it the same value
  public record State(Optional<Value> value, long expiresAtMillis, boolean wasWritten) {}

  /// To decode or to encode a collection.
  private static final long WORK_PER_BYTE = 10;

  /// To find and copy the entries that need not be encoded again.
  private static final long COPY_WORK_PER_BYTE = 2;

  private final Keyspace keys;

  /// Empty if the key has no value, or if only `decoded` has the newest.
  private Optional<Value> encoded;

  private Optional<Structure> decoded = Optional.empty();
  private long expiresAtMillis;
  private boolean wasWritten;
  private boolean wasDecoded;

  /// See [LargeValue#bytes]; 0 if there is nothing to report.
  private long largeBytes;

  /// The collection as it was last decoded or encoded, unless it has changed since.
  private Optional<StructureCache.Decoded> reusable = Optional.empty();

  /// @param record empty if the key has no value
  Slot(Keyspace keys, Optional<Record> record) {
    this.keys = keys;
    this.encoded = record.flatMap(Record::value);
    this.expiresAtMillis = record.map(Record::expiresAtMillis).orElse(0L);
  }

  /// Milliseconds since 1970. Time stands still while commands run.
  public long nowMillis() {
    return keys.nowMillis();
  }

  /// The same numbers whenever these commands run again.
  public SplittableRandom random() {
    return keys.random();
  }

  /// Charges work, in estimated nanoseconds, to the program's budget.
  ///
  /// @throws CommandException if the budget is exceeded; the slot must be discarded then
  public void charge(long work) {
    keys.budget().charge(work);
  }

  /// Counts the elements of this key's collection against the program's memory, once.
  ///
  /// @throws CommandException if there is no room
  public void countElements(int elements) {
    if (!wasDecoded) {
      keys.budget().decode(elements);
      wasDecoded = true;
    }
  }

  /// Whether the key has a value.
  public boolean exists() {
    return encoded.isPresent() || decoded.isPresent();
  }

  /// What it holds.
  public KeyType type() {
    return decoded
        .map(Structure::type)
        .or(() -> encoded.map(value -> KeyType.of(value.contentType())))
        .orElse(KeyType.NONE);
  }

  /// Its string; empty if it has no value. Another type is an error.
  public Optional<Bytes> string() {
    requireType(KeyType.STRING);
    return encoded.map(value -> Bytes.of(value.bytes()));
  }

  /// Its collection; empty if it has no value. Another type is an error.
  ///
  /// @param decoder gives the same class whenever `type` is the same
  @SuppressWarnings("unchecked")
  public <T extends Structure> Optional<T> structure(KeyType type, Function<byte[], T> decoder) {
    requireType(type);
    if (decoded.isEmpty() && encoded.isPresent()) {
      byte[] bytes = encoded.get().bytes();
      Structure found =
          StructureCache.take(type, bytes)
              .orElseGet(
                  () -> {
                    charge(WORK_PER_BYTE * bytes.length);
                    return decoder.apply(bytes);
                  });
      found.attach(this);
      reusable = Optional.of(new StructureCache.Decoded(bytes, found));
      countElements(found.elementCount());
      decoded = Optional.of(found);
    }
    return (Optional<T>) decoded;
  }

  /// Stops the program before it changes the collection, if it could not pay for encoding it. Its
  /// next run then finds the collection in the cache.
  public void requireWorkToEncode() {
    if (encodingWork() > keys.budget().left()) {
      charge(encodingWork());
    }
  }

  private long encodingWork() {
    return COPY_WORK_PER_BYTE * encoded.map(value -> value.bytes().length).orElse(0);
  }

  /// Counts the work for bytes of a collection that were encoded anew.
  public void countEncoded(int bytes) {
    keys.budget().add(WORK_PER_BYTE * bytes);
  }

  long largeBytes() {
    return largeBytes;
  }

  /// Leaves the collection to later programs. The slot must not be used afterwards.
  void close() {
    reusable.ifPresent(StructureCache::put);
  }

  private void requireType(KeyType type) {
    if (exists() && type() != type) {
      throw new CommandException(
          "WRONGTYPE Operation against a key holding the wrong kind of value");
    }
  }

  /// Refuses a collection of so many bytes if it is above the limit.
  public void requireRoom(long bytes) {
    if (100 * bytes > (long) LargeValue.NEARLY_FULL * keys.context().maxValueBytes()) {
      largeBytes = Math.max(largeBytes, bytes);
    }
    requireRoom("value", bytes);
  }

  /// The same, with the error of Redis for a string.
  public void requireRoomForString(long bytes) {
    requireRoom("string", bytes);
  }

  private void requireRoom(String what, long bytes) {
    if (bytes > keys.context().maxValueBytes()) {
      largeBytes = bytes;
      throw new CommandException(
          "ERR "
              + what
              + " exceeds maximum allowed size of "
              + keys.context().maxValueBytes()
              + " bytes");
    }
  }

  /// Writes a value, if there is room for it. The expiry stays.
  public void store(Value value) {
    requireRoomForString(value.bytes().length);
    charge(value.bytes().length);
    restore(new State(Optional.of(value), expiresAtMillis, true));
  }

  /// Writes a new or changed collection, and deletes an empty one. The expiry stays. A command
  /// calls [#requireRoom] before it lets a collection grow.
  public void store(Structure structure) {
    reusable = Optional.empty();
    if (structure.isEmpty()) {
      delete();
    } else {
      encoded = Optional.empty();
      decoded = Optional.of(structure);
      wasWritten = true;
    }
  }

  /// Removes value and expiry, and says whether there was a value.
  public boolean delete() {
    boolean existed = exists();
    restore(new State(Optional.empty(), 0, wasWritten || existed));
    return existed;
  }

  /// When the value ends, in milliseconds since 1970; 0 for never.
  public long expiresAtMillis() {
    return expiresAtMillis;
  }

  /// Lets the value end at this time. A time that has come deletes it.
  public void expireAt(long millis) {
    if (millis <= nowMillis()) {
      delete();
    } else if (exists()) {
      expiresAtMillis = millis;
      wasWritten = true;
    }
  }

  /// Removes the expiry, and says whether there was one.
  public boolean persist() {
    boolean hadExpiry = expiresAtMillis != 0;
    expiresAtMillis = 0;
    wasWritten |= hadExpiry;
    return hadExpiry;
  }

  /// What it holds now.
  public State state() {
    if (encoded.isEmpty()) {
      encoded = decoded.map(changed -> new Value(changed.encode(), changed.type().contentType()));
      keys.budget().add(encodingWork());
      reusable =
          decoded.map(
              changed -> new StructureCache.Decoded(encoded.orElseThrow().bytes(), changed));
    }
    return new State(encoded, expiresAtMillis, wasWritten);
  }

  /// Takes the value and the expiry of another key, which must have a value.
  public void copyFrom(Slot source) {
    State state = source.state();
    restore(new State(state.value(), state.expiresAtMillis(), true));
  }

  /// Deletes the value, and lets `fill` write a new one. If that fails, the old value stays.
  public void replace(Runnable fill) {
    State before = state();
    delete();
    try {
      fill.run();
    } catch (CommandException failed) {
      restore(before);
      throw failed;
    }
  }

  /// Undoes all that happened since that state.
  public void restore(State state) {
    encoded = state.value();
    decoded = Optional.empty();
    expiresAtMillis = state.expiresAtMillis();
    wasWritten = state.wasWritten();
  }
}
