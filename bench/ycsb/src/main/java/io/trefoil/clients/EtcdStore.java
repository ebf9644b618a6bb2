package io.trefoil.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Txn;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import java.util.List;

/** etcd, through a jetcd client with default settings. Reads are linearizable. */
final class EtcdStore implements Store {
  private final KV store;

  EtcdStore(String[] endpoints) {
    store = Client.builder().endpoints(endpoints).build().getKVClient();
  }

  @Override
  public void read(String key) {
    store.get(bytes(key)).join().getKvs().get(0);
  }

  @Override
  public void write(String key, byte[] value) {
    store.put(bytes(key), ByteSequence.from(value)).join();
  }

  @Override
  public void openAccount(String key, long balance) {
    write(key, Long.toString(balance).getBytes(UTF_8));
  }

  @Override
  public void transferByReading(String from, String to) {
    Txn transfer;
    do {
      List<GetResponse> both =
          store.txn().Then(get(from), get(to)).commit().join().getGetResponses();
      KeyValue payer = both.get(0).getKvs().get(0);
      KeyValue payee = both.get(1).getKvs().get(0);
      transfer =
          store
              .txn()
              .If(unchanged(payer), unchanged(payee))
              .Then(put(from, Store.withdrawOne(balance(payer))), put(to, balance(payee) + 1));
    } while (!transfer.commit().join().isSucceeded());
  }

  private static Op get(String key) {
    return Op.get(bytes(key), GetOption.DEFAULT);
  }

  private static Op put(String key, long balance) {
    return Op.put(bytes(key), bytes(Long.toString(balance)), PutOption.DEFAULT);
  }

  private static Cmp unchanged(KeyValue account) {
    return new Cmp(account.getKey(), Cmp.Op.EQUAL, CmpTarget.modRevision(account.getModRevision()));
  }

  private static long balance(KeyValue account) {
    return Long.parseLong(account.getValue().toString(UTF_8));
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, UTF_8);
  }
}
