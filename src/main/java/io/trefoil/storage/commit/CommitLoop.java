package io.trefoil.storage.commit;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.node.Write;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.storage.DamagedRegisterException;
import io.trefoil.storage.Store;
import io.trefoil.storage.SyncPolicy;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;

/// Carries out a node's storage effects without blocking its event loop.
///
/// Group commit: all writes of one turn of the event loop are submitted together, and whatever
/// arrives during a sync becomes the next group. So a slow disk makes the groups larger, not the
/// queue longer.
///
/// A read sees every write submitted before it. A register with an unfinished write, or in a
/// partition that is being erased, is answered from memory once that write is durable. All others
/// are read from the store: at once if that needs no disk and [MemoryLookups] allows it, else on a
/// reader thread, which never waits for a sync. A scan starts once all writes submitted before it
/// are durable, so that it returns nothing that a crash could undo. Scans of whole partitions have
/// a thread of their own, so that no client waits behind them.
///
/// All methods but [#close] are called on the event loop.
public final class CommitLoop implements AutoCloseable {

  private static final int READERS = 2;

  private final Store store;
  private final Executor loop;
  private final StoreListener listener;
  private final CommitThread commitThread;
  private final ExecutorService readers;
  private final ExecutorService scanner;
  private final MemoryLookups lookups = new MemoryLookups();
  private final Map<Key, PendingRegister> pendingRegisters = new HashMap<>();
  private final Map<Integer, PendingErasure> pendingErasures = new HashMap<>();
  private List<PendingWrite> turn = new ArrayList<>();
  private final Queue<PendingScan> pendingScans = new ArrayDeque<>();
  private long submittedWrites;
  private long committedWrites;
  private boolean stopped;

  /// A write that is not committed yet.
  ///
  /// @param touched the registers that it changes, if reads may have to wait for it
  record PendingWrite(long ticket, Write write, List<Key> touched) {}

  /// The newest uncommitted state of a register, and the tickets of the reads that wait for it.
  private record PendingRegister(
      long ticket, int partition, Register register, List<Long> readers) {}

  /// The newest uncommitted erasure of a partition, and the tickets of the reads that wait for it.
  /// They want registers that were not written since; the store still holds the old ones.
  private record PendingErasure(long ticket, List<Long> readers) {}

  /// Reads that can be answered now, and their answer.
  private record ReadableRegister(List<Long> readers, Register register) {}

  /// A scan that starts after so many committed writes.
  private record PendingScan(long barrier, Runnable start) {}

  /// Starts the threads.
  ///
  /// @param loop runs tasks on the event loop, later and in order
  public CommitLoop(Store store, SyncPolicy policy, Executor loop, StoreListener listener) {
    this.store = store;
    this.loop = loop;
    this.listener = listener;
    this.commitThread = new CommitThread(store, policy, this::committed, this::failed);
    this.readers =
        Executors.newFixedThreadPool(
            READERS, Thread.ofPlatform().daemon().name("trefoil-reader-", 0).factory());
    this.scanner =
        Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("trefoil-scanner").factory());
    if (store.blocks()) {
      commitThread.start();
    }
  }

  /// Commits a write.
  public void persist(long ticket, Write write) {
    if (stopped) {
      return;
    }
    List<Key> touched =
        write instanceof Write.OfRegister(RegisterWrite change) ? track(ticket, change) : List.of();
    submittedWrites++;
    turn.add(new PendingWrite(ticket, write, touched));
    if (turn.size() == 1) {
      loop.execute(this::endTurn);
    }
  }

  /// Notes what later reads must see.
  ///
  /// @return the registers whose newest state this write is
  private List<Key> track(long ticket, RegisterWrite write) {
    return switch (write) {
      case RegisterWrite.Changed(int partition, Key key, _, Register register) ->
          track(ticket, partition, key, register);
      case RegisterWrite.Collected(var copy, Key key, _) ->
          track(ticket, copy.partition(), key, Register.EMPTY);
      case RegisterWrite.Unlisted _ -> List.of();
      case RegisterWrite.Copied(_, List<Integer> erased) -> {
        List<Key> gone = new ArrayList<>(0);
        pendingRegisters.forEach(
            (key, state) -> {
              if (erased.contains(state.partition())) {
                gone.add(key);
              }
            });
        gone.forEach(
            key -> track(ticket, pendingRegisters.get(key).partition(), key, Register.EMPTY));
        erased.forEach(partition -> trackErasure(ticket, partition));
        yield gone;
      }
    };
  }

  private List<Key> track(long ticket, int partition, Key key, Register register) {
    PendingRegister before = pendingRegisters.get(key);
    List<Long> waiting = before == null ? new ArrayList<>(0) : before.readers();
    pendingRegisters.put(key, new PendingRegister(ticket, partition, register, waiting));
    return List.of(key);
  }

  private void trackErasure(long ticket, int partition) {
    PendingErasure before = pendingErasures.get(partition);
    List<Long> waiting = before == null ? new ArrayList<>(0) : before.readers();
    pendingErasures.put(partition, new PendingErasure(ticket, waiting));
  }

  /// Reads a register.
  public void fetch(long ticket, int partition, Key key) {
    if (stopped) {
      return;
    }
    PendingRegister newest = pendingRegisters.get(key);
    if (newest != null) {
      newest.readers().add(ticket);
      return;
    }
    PendingErasure pendingErasure = pendingErasures.get(partition);
    if (pendingErasure != null) {
      pendingErasure.readers().add(ticket);
      return;
    }
    try {
      Optional<Register> found = loadFromMemory(partition, key);
      if (found.isPresent()) {
        onLoop(() -> fetched(ticket, found.get()));
      } else {
        readers.execute(() -> load(ticket, partition, key));
      }
    } catch (IOException failure) {
      failed(failure.getMessage());
    }
  }

  private Optional<Register> loadFromMemory(int partition, Key key) throws IOException {
    if (!lookups.isWorthTrying()) {
      return Optional.empty();
    }
    Optional<Register> found = store.loadFromMemory(partition, key);
    lookups.tried(found.isPresent());
    return found;
  }

  /// Reads a page of registers, once all writes submitted before are durable.
  ///
  /// @param maxBytes about how much to read at most
  public void scan(long ticket, Selection selection, int maxBytes) {
    if (stopped) {
      return;
    }
    Runnable read = () -> readPage(ticket, selection, maxBytes);
    Executor reader = store.blocks() ? threadsFor(selection) : this::onLoop;
    pendingScans.add(new PendingScan(submittedWrites, () -> reader.execute(read)));
    beginScans();
  }

  private Executor threadsFor(Selection selection) {
    return switch (selection) {
      case Selection.InPartition _ -> scanner;
      case Selection.ByKey _, Selection.ByExpiry _ -> readers;
    };
  }

  /// Accepts no more tasks. [#close] still commits the writes submitted before, but does not report
  /// them.
  public void stop() {
    endTurn();
    stopped = true;
  }

  /// Ends the threads and closes the store; waits for the disk. To be called after [#stop] and off
  /// the event loop.
  @Override
  public void close() {
    commitThread.finish();
    readers.close();
    scanner.close();
    store.close();
  }

  private void endTurn() {
    if (stopped || turn.isEmpty()) {
      return;
    }
    List<PendingWrite> group = turn;
    turn = new ArrayList<>();
    if (store.blocks()) {
      commitThread.submit(group);
    } else {
      commitThread.commit(group);
    }
  }

  private void load(long ticket, int partition, Key key) {
    try {
      Register register = store.load(partition, key);
      onLoop(() -> fetched(ticket, register));
    } catch (DamagedRegisterException damaged) {
      onLoop(() -> unreadable(ticket, damaged));
    } catch (IOException | RuntimeException | Error failure) {
      failed(String.valueOf(failure.getMessage()));
    }
  }

  private void beginScans() {
    while (!pendingScans.isEmpty() && pendingScans.peek().barrier() <= committedWrites) {
      pendingScans.remove().start().run();
    }
  }

  private void readPage(long ticket, Selection selection, int maxBytes) {
    try {
      ScanPage scanPage = store.scan(selection, maxBytes);
      onLoop(() -> scanned(ticket, scanPage));
    } catch (DamagedRegisterException damaged) {
      onLoop(
          () -> {
            store.leaveOut(damaged.partition());
            unreadable(ticket, damaged);
          });
    } catch (IOException | RuntimeException | Error failure) {
      failed(String.valueOf(failure.getMessage()));
    }
  }

  private void scanned(long ticket, ScanPage scanPage) {
    if (!stopped) {
      listener.scanned(ticket, scanPage);
    }
  }

  private void unreadable(long ticket, DamagedRegisterException damaged) {
    if (!stopped) {
      listener.unreadable(ticket, damaged.partition(), damaged.getMessage());
    }
  }

  private void fetched(long ticket, Register register) {
    if (!stopped) {
      listener.fetched(ticket, register);
    }
  }

  /// Called on the commit thread.
  private void committed(List<PendingWrite> group, long nanos) {
    onLoop(() -> report(group, nanos));
  }

  private void report(List<PendingWrite> group, long nanos) {
    if (stopped) {
      return;
    }
    listener.committed(group.size(), nanos);
    for (PendingWrite write : group) {
      if (stopped) {
        return;
      }
      List<ReadableRegister> readable = release(write);
      listener.persisted(write.ticket());
      for (ReadableRegister each : readable) {
        each.readers().forEach(reader -> fetched(reader, each.register()));
      }
    }
    committedWrites += group.size();
    beginScans();
  }

  /// The reads that can be answered now that a write is committed, if no newer write to the same
  /// register is pending.
  private List<ReadableRegister> release(PendingWrite done) {
    List<ReadableRegister> readable = new ArrayList<>(done.touched().size());
    for (Key key : done.touched()) {
      if (pendingRegisters.get(key).ticket() == done.ticket()) {
        PendingRegister state = pendingRegisters.remove(key);
        readable.add(new ReadableRegister(state.readers(), state.register()));
      }
    }
    for (int partition : erasedBy(done.write())) {
      if (pendingErasures.get(partition).ticket() == done.ticket()) {
        readable.add(
            new ReadableRegister(pendingErasures.remove(partition).readers(), Register.EMPTY));
      }
    }
    return readable;
  }

  private static List<Integer> erasedBy(Write write) {
    return write instanceof Write.OfRegister(RegisterWrite.Copied(_, List<Integer> erased))
        ? erased
        : List.of();
  }

  /// Called on any thread.
  private void failed(String reason) {
    onLoop(
        () -> {
          if (!stopped) {
            stopped = true;
            listener.failed(reason);
          }
        });
  }

  /// Ignores tasks after the event loop has ended.
  private void onLoop(Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException _) {
      // The process is ending.
    }
  }
}
