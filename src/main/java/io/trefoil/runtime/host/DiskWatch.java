package io.trefoil.runtime.host;

import io.trefoil.core.machine.Notice;
import io.trefoil.runtime.observe.NodeMetrics;
import io.trefoil.runtime.view.ClusterEvent;
import io.trefoil.storage.DiskSpace;
import io.trefoil.storage.Store;
import io.vertx.core.Vertx;
import java.util.concurrent.Callable;
import org.jboss.logging.Logger;

/// Tells a node, the metrics, the log and the event feed how full the disk is. It measures on
/// another thread, because the disk may be slow to answer. The metrics also get the store's memory.
///
/// Used on the node's event loop.
final class DiskWatch {

  private static final Logger LOG = Logger.getLogger(DiskWatch.class);
  private static final long MIB = 1L << 20;

  private final BlockingTask<DiskSpace> measurement;
  private final NodeHost host;
  private final NodeMetrics metrics;
  private final EventPublisher publisher;
  private Notice.DiskMeasured told = new Notice.DiskMeasured(0, false);
  private boolean wasFull;

  /// A watch for the disk of a node's store.
  DiskWatch(Vertx vertx, Store store, NodeHost host, NodeMetrics metrics) {
    Callable<DiskSpace> measure =
        () -> {
          metrics.observeStoreMemory(store.memoryBytes());
          return store.space();
        };
    this.measurement =
        new BlockingTask<>(vertx, measure, this::tell, "The free space of the disk is unknown");
    this.host = host;
    this.metrics = metrics;
    this.publisher = new EventPublisher(vertx.eventBus());
  }

  /// Measures, unless the last measurement is not finished yet.
  void measure() {
    measurement.run();
  }

  private void tell(DiskSpace space) {
    metrics.observe(space);
    var notice =
        new Notice.DiskMeasured(space.usePercent(), space.isExhausted(), space.isCritical());
    if (!notice.equals(told)) {
      told = notice;
      host.deliver(notice);
    }
    if (space.isFull() != wasFull) {
      wasFull = space.isFull();
      publisher.publish(ClusterEvent.ofDisk(wasFull));
      log(space);
    }
  }

  private static void log(DiskSpace space) {
    if (space.isFull()) {
      LOG.errorf(
          "The disk is full: %d MiB are free, trefoil.storage.reserve-bytes asks for %d MiB. This"
              + " node takes no new values; reads and deletes still work.",
          space.freeBytes() / MIB, space.reserveBytes() / MIB);
    } else {
      LOG.infof(
          "The disk has space again: %d MiB are free. This node takes new values.",
          space.freeBytes() / MIB);
    }
  }
}
