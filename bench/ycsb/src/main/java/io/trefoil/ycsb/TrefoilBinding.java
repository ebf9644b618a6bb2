package io.trefoil.ycsb;

import io.trefoil.client.ListOptions;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TypedEntry;
import java.util.List;
import java.util.Optional;

/** Trefoil, through one Java client that spreads its requests over the nodes. */
public final class TrefoilBinding extends Binding {
  private static Trefoil store;

  @Override
  public void init() {
    synchronized (TrefoilBinding.class) {
      if (store == null) {
        store = Trefoil.builder().endpoints(endpoints()).bulk().build();
      }
    }
  }

  @Override
  Optional<byte[]> get(String key) {
    return store.get(key, byte[].class);
  }

  @Override
  List<byte[]> range(String start, int count) {
    return store
        .list("", byte[].class, ListOptions.defaults().start(start).pageSize(count))
        .limit(count)
        .map(TypedEntry::value)
        .toList();
  }

  @Override
  void put(String key, byte[] value) {
    store.put(key, value);
  }

  @Override
  void remove(String key) {
    store.delete(key);
  }
}
