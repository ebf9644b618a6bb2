package io.trefoil.runtime.disk;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.runtime.host.WireStoreCodecs;
import io.trefoil.storage.rocks.SetAsideStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BiConsumer;

/// The values in a store that a node has set aside.
public final class SetAsideValues {

  private SetAsideValues() {}

  /// Passes on each key whose record has a value that has not expired by this machine's clock.
  ///
  /// @throws IOException with a message, if the folder is no such store, or is damaged
  public static void forEach(Path folder, BiConsumer<Key, Record> reader) throws IOException {
    long now = System.currentTimeMillis();
    SetAsideStore.read(
        folder,
        WireStoreCodecs.create(),
        (key, record) -> {
          if (record.visibleAt(now)) {
            reader.accept(key, record);
          }
        });
  }
}
