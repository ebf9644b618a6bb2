package io.trefoil.ycsb;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.options.GetOption;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * etcd, through one jetcd client that spreads its requests over the nodes. Reads are linearizable.
 */
public final class EtcdBinding extends Binding {
  private static final ByteSequence NO_END = bytes("\0");
  private static KV store;

  @Override
  public void init() {
    synchronized (EtcdBinding.class) {
      if (store == null) {
        store =
            Client.builder()
                .endpoints(endpoints())
                .loadBalancerPolicy("round_robin")
                .build()
                .getKVClient();
      }
    }
  }

  @Override
  Optional<byte[]> get(String key) {
    return values(key, GetOption.DEFAULT).stream().findFirst();
  }

  @Override
  List<byte[]> range(String start, int count) {
    return values(start, GetOption.builder().withRange(NO_END).withLimit(count).build());
  }

  @Override
  void put(String key, byte[] value) {
    store.put(bytes(key), ByteSequence.from(value)).join();
  }

  @Override
  void remove(String key) {
    store.delete(bytes(key)).join();
  }

  private static List<byte[]> values(String key, GetOption option) {
    return store.get(bytes(key), option).join().getKvs().stream()
        .map(pair -> pair.getValue().getBytes())
        .toList();
  }

  private static ByteSequence bytes(String key) {
    return ByteSequence.from(key, StandardCharsets.UTF_8);
  }
}
