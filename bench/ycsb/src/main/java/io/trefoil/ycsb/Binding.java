package io.trefoil.ycsb;

import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Vector;
import java.util.function.Supplier;
import site.ycsb.ByteArrayByteIterator;
import site.ycsb.ByteIterator;
import site.ycsb.DB;
import site.ycsb.Status;

/**
 * Stores a record of YCSB as one value: its fields, one after the other. It needs {@code
 * writeallfields=true}. YCSB creates one instance for each thread.
 */
abstract class Binding extends DB {
  abstract Optional<byte[]> get(String key);

  /** The values of the first keys from {@code start} on. */
  abstract List<byte[]> range(String start, int count);

  abstract void put(String key, byte[] value);

  abstract void remove(String key);

  String[] endpoints() {
    return getProperties().getProperty("endpoints").split(",");
  }

  @Override
  public Status read(
      String table, String key, Set<String> fields, Map<String, ByteIterator> result) {
    return status(
        () -> {
          get(key).map(Binding::record).ifPresent(result::putAll);
          return !result.isEmpty();
        });
  }

  @Override
  public Status scan(
      String table,
      String start,
      int count,
      Set<String> fields,
      Vector<HashMap<String, ByteIterator>> result) {
    return status(() -> result.addAll(range(start, count).stream().map(Binding::record).toList()));
  }

  @Override
  public Status insert(String table, String key, Map<String, ByteIterator> fields) {
    var value = new ByteArrayOutputStream();
    fields.values().forEach(field -> value.writeBytes(field.toArray()));
    return status(
        () -> {
          put(key, value.toByteArray());
          return true;
        });
  }

  @Override
  public Status update(String table, String key, Map<String, ByteIterator> fields) {
    return insert(table, key, fields);
  }

  @Override
  public Status delete(String table, String key) {
    return status(
        () -> {
          remove(key);
          return true;
        });
  }

  private static HashMap<String, ByteIterator> record(byte[] value) {
    return new HashMap<>(Map.of("fields", new ByteArrayByteIterator(value)));
  }

  private static Status status(Supplier<Boolean> isFound) {
    try {
      return isFound.get() ? Status.OK : Status.NOT_FOUND;
    } catch (RuntimeException e) {
      System.err.println(e);
      return Status.ERROR;
    }
  }
}
