package io.trefoil.clients;

import io.trefoil.client.Operation;
import io.trefoil.client.Trefoil;
import io.trefoil.client.WriteOptions;
import java.util.List;

/** Trefoil, through a Java client with default settings. */
final class TrefoilStore implements Store {
  private final Trefoil store;

  TrefoilStore(String[] endpoints) {
    store = Trefoil.connect(endpoints);
  }

  @Override
  public void read(String key) {
    store.get(key).orElseThrow();
  }

  @Override
  public void write(String key, byte[] value) {
    store.put(key, value);
  }

  @Override
  public void openAccount(String key, long balance) {
    store.add(key, balance);
  }

  @Override
  public void transferByReading(String from, String to) {
    store.transaction(
        tx -> {
          tx.put(from, Store.withdrawOne(tx.get(from, Long.class).orElseThrow()));
          tx.put(to, tx.get(to, Long.class).orElseThrow() + 1);
          return null;
        });
  }

  @Override
  public void transferByAdding(String from, String to) {
    store.transaction(
        List.of(
            Operation.add(from, -1).with(WriteOptions.defaults().min(0)), Operation.add(to, 1)));
  }
}
