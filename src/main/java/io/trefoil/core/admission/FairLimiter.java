package io.trefoil.core.admission;

import io.trefoil.core.model.Check;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/// Lets work begin within an [AdaptiveLimit], and queues the rest fairly. Not thread-safe.
///
/// Work takes as many *slots* as it weighs. It may begin while any slot is free, so the last to
/// begin can exceed the limit. When all slots are taken, the clients take turns, and within each
/// client its connections take turns. The work of one connection begins in the order of its
/// arrival.
///
/// A round over a thousand connections can take seconds. So, like the sparse flows of FQ-CoDel (RFC
/// 8290), *light* work skips the queue: the first small pieces of work of a client that has nothing
/// else here, or of a connection that has had nothing here for a while. It has slots of its own,
/// half as many as the limit, so that it can neither starve the queue nor wait behind heavy work.
/// These slots go to the newest light work first: when a thousand connections open at once, all of
/// them look light, and should not delay those that come later.
///
/// The caller gives the time, in nanoseconds on a monotonic clock, and calls [#sweep] regularly
/// until the limiter [is calm][#isCalm].
///
/// @param <T> the work
public final class FairLimiter<T> {

  /// A connection counts as light after it has had no work here for this long. A busy client needs
  /// less time to send its next request, even to a slow node.
  private static final long QUIET_NANOS = Duration.ofMillis(300).toNanos();

  /// How much of a connection's work counts as light after a pause: a batch of so many small
  /// operations, or 256 KiB.
  private static final int LIGHT_WEIGHT = 16;

  /// How many pieces of work a connection may begin in one turn. With only one, a batch would need
  /// a whole round for each of its operations.
  private static final int QUANTUM = 16;

  private final AdaptiveLimit limit;
  private final ToIntFunction<T> weigher;
  private final BooleanSupplier hasMemory;

  /// The clients whose work has lately found all slots taken. Others are not tracked.
  private final Map<String, Client> clients = new LinkedHashMap<>();

  /// The clients with waiting work. The first gets the next free slot.
  private final SequencedSet<Client> round = new LinkedHashSet<>();

  /// The light work that waits for a light slot, the newest last. It also waits in the ordinary
  /// queue, and takes whichever slot it gets first.
  private final SequencedSet<Ticket> light = new LinkedHashSet<>();

  private int usedSlots;
  private int usedLightSlots;

  /// @param weigher gives the number of slots that work takes, at least 1. It is asked when the
  ///   work begins
  /// @param hasMemory is asked before work gets a slot. While it says no, all slots count as taken
  public FairLimiter(AdaptiveLimit limit, ToIntFunction<T> weigher, BooleanSupplier hasMemory) {
    this.hasMemory = hasMemory;
    this.limit = limit;
    this.weigher = weigher;
  }

  private final class Client {
    final Map<Object, Connection> connections = new LinkedHashMap<>();

    /// The connections with waiting work, the next one first.
    final SequencedSet<Connection> round = new LinkedHashSet<>();

    int tickets;
  }

  private final class Connection {
    final Client client;
    final Queue<Ticket> waiting = new ArrayDeque<>(2);
    int tickets;
    long quietNanos;
    boolean wasRefused;

    /// How much more of its work counts as light.
    int lightCredit;

    /// How many pieces of its work have begun in its present turn.
    int begunInTurn;

    Connection(Client client, long nanos) {
      this.client = client;
      this.quietNanos = nanos;
    }

    boolean isQuiet(long nanos) {
      return tickets == 0 && nanos - quietNanos >= 0;
    }
  }

  /// The place of some work, in the queue or in the slots.
  public final class Ticket {
    private final T work;

    /// Null if the work found a free slot at once, and after [#close].
    private Connection connection;

    private boolean followsRefusal;
    private boolean isLight;
    private boolean hasBegun;
    private boolean isClosed;
    private long sinceNanos;
    private int slots;

    private Ticket(T work) {
      this.work = work;
    }

    /// The work that was given to [FairLimiter#add].
    public T work() {
      return work;
    }

    /// Whether the work may run. If not, it waits for [FairLimiter#poll].
    public boolean hasBegun() {
      return hasBegun;
    }

    /// The least age at which work that may wait for `maxWaitNanos` is refused. It is 0 unless the
    /// connection has retried without a pause: then quick refusals would use up the processor.
    public long refusalDelayNanos(long maxWaitNanos) {
      return followsRefusal ? maxWaitNanos / 4 * 7 : 0;
    }

    /// For how long the work has held its slots; 0 if it holds none.
    public long heldNanos(long nanos) {
      return slots == 0 ? 0 : nanos - sinceNanos;
    }

    /// Frees the slots, if the work holds any, and adjusts the limit by how long it held them.
    public void finish(long nanos) {
      if (slots > 0) {
        limit.observe(slots, nanos - sinceNanos, 2 * usedSlots >= limit.get());
      }
      release();
    }

    /// Frees the slots of work whose duration says nothing about the load.
    public void release() {
      hold(0);
    }

    /// Lets work that has begun hold its slots again, even beyond the limit.
    public void retake(long nanos) {
      Check.that(hasBegun && !isClosed, "only running work holds slots");
      if (slots == 0) {
        sinceNanos = nanos;
        hold(weigher.applyAsInt(work));
        Check.that(slots > 0, "work takes at least one slot");
      }
    }

    /// Ends the ticket when its client gets the answer or leaves, even if the work still waits.
    /// Every ticket must be closed.
    public void close(boolean isRefused, long nanos) {
      isClosed = true;
      release();
      if (connection != null) {
        if (!hasBegun) {
          unqueue(this);
        }
        connection.tickets--;
        connection.client.tickets--;
        connection.quietNanos = nanos + QUIET_NANOS;
        connection.wasRefused = isRefused;
        connection = null;
      }
    }

    private Ticket begin(long nanos) {
      Check.that(!hasBegun, "work begins once");
      hasBegun = true;
      retake(nanos);
      return this;
    }

    private void hold(int wanted) {
      if (isLight) {
        usedLightSlots += wanted - slots;
      } else {
        usedSlots += wanted - slots;
      }
      slots = wanted;
      Check.that(usedSlots >= 0 && usedLightSlots >= 0, "no more slots are freed than were taken");
    }
  }

  /// Lets work begin now, or queues it.
  ///
  /// @param connection equal for all work that comes over the same connection
  public Ticket add(String client, Object connection, T work, long nanos) {
    var ticket = new Ticket(work);
    if (round.isEmpty() && hasSlot()) {
      return ticket.begin(nanos);
    }
    Client owner = clients.computeIfAbsent(client, _ -> new Client());
    Connection flow =
        owner.connections.computeIfAbsent(connection, _ -> new Connection(owner, nanos));
    ticket.followsRefusal = flow.wasRefused && !flow.isQuiet(nanos);
    if (flow.tickets == 0) {
      flow.lightCredit = owner.tickets == 0 || flow.isQuiet(nanos) ? LIGHT_WEIGHT : 0;
      flow.begunInTurn = 0;
    }
    flow.lightCredit = Math.max(-1, flow.lightCredit - weigher.applyAsInt(work));
    boolean isLight = flow.lightCredit >= 0;
    ticket.connection = flow;
    flow.tickets++;
    owner.tickets++;
    if (isLight && hasLightSlot() && flow.waiting.isEmpty()) {
      ticket.isLight = true;
      return ticket.begin(nanos);
    }
    if (isLight) {
      light.add(ticket);
    }
    flow.waiting.add(ticket);
    owner.round.add(flow);
    round.add(owner);
    return ticket;
  }

  /// Takes the next waiting work, and gives it its slots; empty if none waits or no slot is free.
  public Optional<Ticket> poll(long nanos) {
    Ticket next;
    if (!light.isEmpty() && hasLightSlot()) {
      next = light.getLast().connection.waiting.element();
      next.isLight = true;
    } else if (!round.isEmpty() && hasSlot()) {
      Client client = round.removeFirst();
      round.add(client);
      Connection connection = client.round.getFirst();
      if (++connection.begunInTurn % QUANTUM == 0) {
        client.round.addLast(connection);
      }
      next = connection.waiting.element();
    } else {
      return Optional.empty();
    }
    unqueue(next);
    return Optional.of(next.begin(nanos));
  }

  /// Removes waiting work from the queue, and forgets the connections that have become quiet.
  ///
  /// @return the work that was removed
  public List<T> sweep(Predicate<T> isOver, long nanos) {
    List<Ticket> over = new ArrayList<>();
    for (Client client : clients.values()) {
      for (Connection connection : client.round) {
        for (Ticket ticket : connection.waiting) {
          if (isOver.test(ticket.work)) {
            over.add(ticket);
          }
        }
      }
      client.connections.values().removeIf(connection -> connection.isQuiet(nanos));
    }
    clients.values().removeIf(client -> client.connections.isEmpty());
    over.forEach(this::unqueue);
    return over.stream().map(Ticket::work).toList();
  }

  private boolean hasSlot() {
    return usedSlots < limit.get() && hasMemory.getAsBoolean();
  }

  private boolean hasLightSlot() {
    return 2 * usedLightSlots < limit.get() && hasMemory.getAsBoolean();
  }

  private void unqueue(Ticket ticket) {
    Connection connection = ticket.connection;
    light.remove(ticket);
    connection.waiting.remove(ticket);
    if (connection.waiting.isEmpty()) {
      connection.client.round.remove(connection);
    }
    if (connection.client.round.isEmpty()) {
      round.remove(connection.client);
    }
  }

  /// Whether there is nothing to [#sweep].
  public boolean isCalm() {
    return clients.isEmpty();
  }

  /// The present number of slots.
  public int limit() {
    return limit.get();
  }
}
