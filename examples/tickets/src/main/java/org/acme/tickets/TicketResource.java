package org.acme.tickets;

import io.quarkus.runtime.Startup;
import io.trefoil.client.Trefoil;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

/**
 * A waiting room. Visitors take tickets, desks call them, and a display shows the last call. Any
 * number of these applications can run side by side.
 */
@Path("/")
public class TicketResource {
  private final Trefoil store;
  private final Display display;

  TicketResource(Trefoil store) {
    this.store = store;
    this.display = new Display(store);
  }

  /** A counter: no number is given twice or left out, even if a node dies during the request. */
  @POST
  @Path("tickets")
  public long take() {
    return store.add("tickets", 1);
  }

  /**
   * A lock: a call changes two keys, so the desks take turns. A loudspeaker can use the fencing
   * token to ignore a desk that froze and lost the lock.
   */
  @POST
  @Path("desks/{desk}/calls")
  public long call(String desk) {
    try (var held = store.lock("loudspeaker").acquire()) {
      long ticket = store.add("called", 1);
      store.put("display", "Ticket " + ticket + " to desk " + desk);
      return held.fencingToken();
    }
  }

  /** A watch: it goes on at another node if its own dies, and ends with the client. */
  @Startup
  void followCalls() {
    store.watch("display", display);
  }

  /** The last call, from memory. */
  @GET
  @Path("display")
  public String display() {
    return display.text();
  }
}
