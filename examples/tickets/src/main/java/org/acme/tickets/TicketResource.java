package org.acme.tickets;

import io.quarkus.runtime.Startup;
import io.trefoil.client.Trefoil;
import io.trefoil.client.WriteOptions;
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

  /** A transaction: the display always shows the last ticket that any desk has called. */
  @POST
  @Path("desks/{desk}/calls")
  public long call(String desk) {
    return store.transaction(
        tx -> {
          long ticket = tx.add("called", 1);
          tx.put("display", "Ticket " + ticket + " to desk " + desk);
          return ticket;
        });
  }

  /**
   * A lock: the lines of two announcements never mix. The writes are fenced, so an application that
   * pauses and loses the lock cannot interrupt the next announcement.
   */
  @POST
  @Path("announcements")
  public void announce(String text) {
    try (var held = store.lock("loudspeaker").acquire()) {
      var fenced = WriteOptions.defaults().fencedBy(held);
      text.lines().forEach(line -> store.put("loudspeaker", line, fenced));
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
