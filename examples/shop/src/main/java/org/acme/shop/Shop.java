package org.acme.shop;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.trefoil.client.RefusedException;
import io.trefoil.client.Trefoil;
import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response.Status;
import java.util.Map;
import java.util.UUID;

/** Users, products and orders. Any number of these applications can run side by side. */
@Path("/")
@RegisterForReflection // A native executable needs this to map the records to JSON.
public class Shop {
  public record User(String email) {}

  public record Product(long cents, int stock) {}

  public record Order(String id, String user, String product, long cents) {}

  private final Trefoil store;
  private final Map<String, Integer> settings;

  /** Live settings: a watch keeps this map current, so reading it costs no request. */
  Shop(Trefoil store) {
    this.store = store;
    settings = store.liveMap("settings/", Integer.class);
  }

  /** A unique name: if two people ask for it at the same moment, exactly one gets it. */
  @POST
  @Path("users/{name}")
  public void register(String name, User user) {
    try {
      store.create("users/" + name, user);
    } catch (RefusedException taken) {
      throw new ClientErrorException(Status.CONFLICT);
    }
  }

  @PUT
  @Path("products/{name}")
  public void offer(String name, Product product) {
    store.put("products/" + name, product);
  }

  /** The product at today's price. */
  @GET
  @Path("products/{name}")
  public Product show(String name) {
    var product = store.get("products/" + name, Product.class).orElseThrow(NotFoundException::new);
    return new Product(price(product), product.stock());
  }

  /** A transaction: every order has its item, and no item is sold twice, even if a node dies. */
  @POST
  @Path("users/{user}/orders/{name}")
  public Order order(String user, String name) {
    store.get("users/" + user).orElseThrow(NotFoundException::new);
    String key = "products/" + name;
    return store.transaction(
        tx -> {
          var product = tx.get(key, Product.class).orElseThrow(NotFoundException::new);
          if (product.stock() < 1) {
            throw new ClientErrorException(Status.CONFLICT);
          }
          var order = new Order(UUID.randomUUID().toString(), user, name, price(product));
          tx.put(key, new Product(product.cents(), product.stock() - 1));
          tx.put("orders/" + order.id(), order);
          return order;
        });
  }

  private long price(Product product) {
    return product.cents() * (100 - settings.getOrDefault("settings/discount", 0)) / 100;
  }
}
