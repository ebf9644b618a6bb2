package org.acme.shop;

import io.quarkus.scheduler.Scheduled;
import io.smallrye.mutiny.Multi;
import io.trefoil.client.Operation;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TypedEntry;
import io.trefoil.client.WriteOptions;
import io.trefoil.quarkus.ReactiveTrefoil;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.List;
import org.acme.shop.Shop.Order;

/** Ships the orders in the background. */
@Path("shipments")
public class Shipping {
  @Inject Trefoil store;
  @Inject ReactiveTrefoil reactive;

  /**
   * A job under a lock: only one application ships at a time. Its writes are fenced, so an
   * application that pauses and loses the lock can ship nothing more.
   */
  @Scheduled(every = "2s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
  void shipOrders() {
    try (var held = store.lock("shipping").acquire()) {
      var fenced = WriteOptions.defaults().fencedBy(held);
      store.list("orders/", Order.class).forEach(order -> ship(order.value(), fenced));
    }
  }

  private void ship(Order order, WriteOptions fenced) {
    store.transaction(
        List.of(
            Operation.delete("orders/" + order.id()),
            Operation.create("shipments/" + order.id(), store.encode(order))),
        fenced);
  }

  /** Mutiny: the listing is streamed without blocking the event loop. */
  @GET
  public Multi<Order> shipments() {
    return reactive.list("shipments/", Order.class).map(TypedEntry::value);
  }
}
