package io.trefoil.storage;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.Indexed;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.node.Write;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.storage.commit.CommitLoop;
import io.trefoil.storage.commit.StoreListener;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// Random writes, erasures and reads on a disk of changing speed. A read returns the state that was
/// newest when it was requested, or a newer one. The simulator's disk does the same, and the
/// register protocol relies on it.
class ReadsSeeWritesTest {

  private static final int PARTITIONS = 2;
  private static final int KEYS_OF_EACH = 3;
  private static final int STEPS = 400;

  static final long[] SEEDS = LongStream.rangeClosed(1, 100).toArray();

  private final ManualEventLoop loop = new ManualEventLoop();
  private final SlowStore store = new SlowStore();
  private final CommitLoop commits =
      new CommitLoop(store, SyncPolicy.ALWAYS, loop, new Completed());

  /// All states that each key has had.
  private final Map<String, List<Register>> states = new LinkedHashMap<>();

  private final Map<Long, Asked> reads = new LinkedHashMap<>();
  private final List<String> wrong = new ArrayList<>();
  private long requestIds;
  private long draws;

  /// A read that is not answered yet.
  ///
  /// @param newest the number of the state that was newest when the read was requested
  private record Asked(String key, int newest) {}

  @AfterEach
  void close() {
    store.openGate();
    commits.stop();
    commits.close();
  }

  @ParameterizedTest
  @FieldSource("SEEDS")
  void readBringsWhatWasNewestOrSomethingNewer(long seed) {
    RandomGenerator random = new SplittableRandom(seed);
    for (int step = 0; step < STEPS; step++) {
      int partition = random.nextInt(PARTITIONS);
      String key = partition + "/" + random.nextInt(KEYS_OF_EACH);
      switch (random.nextInt(12)) {
        case 0, 1, 2 -> write(partition, key);
        case 3 -> collect(partition, key);
        case 4 -> erase(partition);
        case 5, 6, 7, 8 -> read(partition, key);
        case 9 -> {
          store.openGate();
          store.closeGate();
        }
        case 10 -> store.openGate();
        default -> loop.runReady();
      }
    }
    store.openGate();
    loop.runUntil(reads::isEmpty);
    assertTrue(wrong.isEmpty(), wrong::toString);
  }

  private void write(int partition, String key) {
    note(key, Samples.register(++draws));
    commits.persist(++requestIds, Samples.write(partition, key, draws));
  }

  private void collect(int partition, String key) {
    note(key, Register.EMPTY);
    var replica = new PartitionReplica(partition, 1, Ballot.ZERO);
    persist(new RegisterWrite.Collected(replica, new Key(key), Indexed.NOT));
  }

  private void erase(int partition) {
    for (int number = 0; number < KEYS_OF_EACH; number++) {
      note(partition + "/" + number, Register.EMPTY);
    }
    persist(new RegisterWrite.ReplicasChanged(List.of(), List.of(partition)));
  }

  private void persist(RegisterWrite write) {
    commits.persist(++requestIds, new Write.OfRegister(write));
  }

  private void read(int partition, String key) {
    reads.put(++requestIds, new Asked(key, statesOf(key).size() - 1));
    commits.fetch(requestIds, partition, new Key(key));
  }

  private void note(String key, Register register) {
    statesOf(key).add(register);
  }

  private List<Register> statesOf(String key) {
    return states.computeIfAbsent(key, _ -> new ArrayList<>(List.of(Register.EMPTY)));
  }

  /// Checks the results of the reads.
  private final class Completed implements StoreListener {

    @Override
    public void fetched(long requestId, Register register) {
      Asked asked = reads.remove(requestId);
      List<Register> all = statesOf(asked.key());
      if (!all.subList(asked.newest(), all.size()).contains(register)) {
        wrong.add("read " + requestId + " of " + asked.key() + " brought " + register);
      }
    }

    @Override
    public void persisted(long requestId) {
      // What is read is looked at, not when.
    }

    @Override
    public void scanned(long requestId, ScanPage scanPage) {
      wrong.add("nobody scans");
    }

    @Override
    public void unreadable(long requestId, int partition, String reason) {
      wrong.add(reason);
    }

    @Override
    public void committed(int writes, long nanos) {
      // The same.
    }

    @Override
    public void failed(String reason) {
      wrong.add(reason);
    }
  }
}
