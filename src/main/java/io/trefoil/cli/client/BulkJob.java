package io.trefoil.cli.client;

import io.trefoil.client.http.Throttle;
import io.trefoil.client.http.Transport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Collects the items of a bulk job into batches, and sends each batch on a thread of its own. A
/// [Throttle] decides how large a batch is, and how many items are in flight. One thread adds the
/// items, and waits while the cluster is behind.
///
/// A batch has only items with the same proposer, so that the node that gets it need not forward
/// them. So items are not sent in the order in which they were added.
///
/// @param <T> what becomes one operation, such as a record or a key
public final class BulkJob<T> {

  private final Throttle throttle;
  private final Sender<T> sender;
  private final Workers workers;

  /// The batches that are being filled, by the name of their proposer.
  private final Map<String, Batch> batches = new LinkedHashMap<>();

  private final class Batch {
    final List<T> items = new ArrayList<>();
    long bytes;
  }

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

  /// Adds an item, after sending its batch if that is full.
  ///
  /// @param proposer from [Transport#proposerOf]
  /// @param bytes the size of its value. A batch has at most [Transport#MAX_BYTES]; a larger value
  ///   is a batch by itself
  public void add(T item, String proposer, int bytes) throws InterruptedException {
    Batch batch = batches.computeIfAbsent(proposer, _ -> new Batch());
    if (batch.items.size() >= throttle.batchSize() || batch.bytes + bytes > Transport.MAX_BYTES) {
      send(batch);
    }
    batch.items.add(item);
    batch.bytes += bytes;
  }

  /// Whether the sender has thrown an exception. No more batches are sent after that.
  public boolean hasFailed() {
    return workers.haveFailed();
  }

  /// Sends the last batches, and waits until all batches have ended. Then it throws the first
  /// exception of the sender, if there was one.
  public void finish() throws InterruptedException {
    for (Batch batch : batches.values()) {
      send(batch);
    }
    try {
      workers.finish();
    } catch (IOException e) {
      throw new IllegalStateException("a sender throws no IOException", e);
    }
  }

  private void send(Batch batch) throws InterruptedException {
    List<T> full = List.copyOf(batch.items);
    batch.items.clear();
    batch.bytes = 0;
    if (!full.isEmpty()) {
      throttle.acquire(full.size());
      workers.submit(() -> sender.send(full), () -> throttle.release(full.size()));
    }
  }
}
