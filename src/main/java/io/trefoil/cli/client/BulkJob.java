package io.trefoil.cli.client;

import io.trefoil.client.http.Throttle;
import io.trefoil.client.http.Transport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Collects the items of a bulk job into batches, and sends each batch on a thread of its own. A
/// [Throttle] decides how large a batch is, and how many items are in flight. One thread adds the
/// items, and waits while the cluster is behind.
///
/// @param <T> what becomes one operation, such as a record or a key
public final class BulkJob<T> {

  private final Throttle throttle;
  private final Sender<T> sender;
  private final Workers workers;
  private List<T> batch = new ArrayList<>();
  private long batchBytes;

  /// Sends one batch, and handles its results. Many threads use it at the same time.
  ///
  /// @param <T> the type of the items
  @FunctionalInterface
  public interface Sender<T> {

    /// Returns when each item has its result.
    void send(List<T> batch) throws InterruptedException;
  }

  /// A job without items.
  ///
  /// @param throttle the sender must pass it to [Transport#batch], or the rate never changes
  public BulkJob(Throttle throttle, Sender<T> sender) {
    this.throttle = throttle;
    this.sender = sender;
    this.workers = new Workers(throttle.maxRequests());
  }

  /// Adds an item, after sending the current batch if that is full.
  ///
  /// @param bytes the size of its value. A batch has at most [Transport#MAX_BYTES]; a larger value
  ///   is a batch by itself
  public void add(T item, int bytes) throws InterruptedException {
    if (batch.size() >= throttle.batchSize() || batchBytes + bytes > Transport.MAX_BYTES) {
      flush();
    }
    batch.add(item);
    batchBytes += bytes;
  }

  /// Whether the sender has thrown an exception. No more batches are sent after that.
  public boolean hasFailed() {
    return workers.haveFailed();
  }

  /// Sends the last batch, and waits until all batches have ended. Then it throws the first
  /// exception of the sender, if there was one.
  public void finish() throws InterruptedException {
    flush();
    try {
      workers.finish();
    } catch (IOException e) {
      throw new IllegalStateException("a sender throws no IOException", e);
    }
  }

  private void flush() throws InterruptedException {
    List<T> full = batch;
    batch = new ArrayList<>();
    batchBytes = 0;
    if (!full.isEmpty()) {
      throttle.acquire(full.size());
      workers.submit(() -> sender.send(full), () -> throttle.release(full.size()));
    }
  }
}
