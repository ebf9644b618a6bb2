package io.trefoil.simulation.history;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Operation;
import io.trefoil.redis.program.ProgramTransaction;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.BinaryOperator;

/// Searches an order of the calls on some keys that explains all answers. Each certain call takes
/// effect at one time between its request and its answer. A change with an unknown outcome does so
/// at any later time, or never.
///
/// The search goes through configurations (the calls that took effect, and the keys' states), and
/// visits none twice: Wing and Gong, Testing and Verifying Concurrent Objects, 1993, with the cache
/// of Lowe, Testing for Linearizability, 2017. It continues the order with the most certain calls,
/// and among those the one with the fewest unknown ones. Three shortcuts keep it exact:
/// - A call that changes nothing and is possible now is taken now, without alternatives. Any order
///   that takes it later is still valid if it is moved to the front.
/// - An order ends when it has passed a version or a value that an open call shows.
/// - An order ends if another has got to the same place with only some of its unknown changes.
///
/// So concurrent calls cost little. But each add with an unknown outcome can double the work.
final class Search {

  private final List<ClientCall> certain;
  private final List<ClientCall> unknown;
  private final StoreModel model;
  private final Map<Key, Identities> identities;

  /// The [ClientCall#versions] of each certain call.
  private final List<Map<Key, Version>> versions;

  /// The sets of unknown changes with which each place was reached.
  private final Map<Place, List<BitSet>> seen = new LinkedHashMap<>();

  private final Queue<Order> orders =
      new PriorityQueue<>(
          Comparator.<Order>comparingInt(order -> -order.place.done.cardinality())
              .thenComparingInt(order -> order.used.cardinality()));
  private Order longest;

  /// @param done the certain calls that took effect
  private record Place(BitSet done, Map<Key, KeyState> state) {}

  /// An order and one more call. Both are null in the empty order.
  ///
  /// @param used the unknown changes that took effect
  private record Order(Place place, BitSet used, Order before, ClientCall last) {}

  /// @param calls in the order of their requests
  /// @param identities for each of their keys
  Search(List<ClientCall> calls, StoreModel model, Map<Key, Identities> identities) {
    this.certain = calls.stream().filter(ClientCall::isCertain).toList();
    this.unknown = calls.stream().filter(ClientCall::isUnknown).toList();
    this.model = model;
    this.identities = identities;
    this.versions = certain.stream().map(ClientCall::versions).toList();
    Map<Key, KeyState> empty = new LinkedHashMap<>();
    identities.keySet().forEach(key -> empty.put(key, KeyState.NEVER_WRITTEN));
    this.longest = new Order(new Place(new BitSet(), empty), new BitSet(), null, null);
  }

  /// Whether there is such an order.
  boolean succeeds() {
    for (Order order = longest; order != null; order = orders.poll()) {
      int length = order.place.done.cardinality();
      if (length == certain.size()) {
        return true;
      }
      longest = length > longest.place.done.cardinality() ? order : longest;
      new Frontier(order).extend();
    }
    return false;
  }

  /// The longest order found, if there is none of all calls.
  List<ClientCall> longest() {
    var calls = new ArrayList<ClientCall>();
    for (Order order = longest; order.before != null; order = order.before) {
      calls.add(order.last);
    }
    return calls.reversed();
  }

  /// The calls that may follow an order: no open one had returned before they were invoked.
  private final class Frontier {

    private final Order order;
    private final BitSet done;
    private final Map<Key, KeyState> state;
    private final List<Integer> open = new ArrayList<>();

    /// For each key, the lowest version that an open call shows.
    private final Map<Key, Version> lowest = new LinkedHashMap<>();

    private long firstReturn = Long.MAX_VALUE;

    Frontier(Order order) {
      this.order = order;
      this.done = order.place.done;
      this.state = order.place.state;
      for (int i = done.nextClearBit(0); isInvoked(certain, i); i = done.nextClearBit(i + 1)) {
        open.add(i);
        versions
            .get(i)
            .forEach(
                (key, shown) -> lowest.merge(key, shown, BinaryOperator.minBy(Version::compareTo)));
        firstReturn = Math.min(firstReturn, certain.get(i).returned().orElseThrow().at().order());
      }
    }

    private boolean isInvoked(List<ClientCall> calls, int index) {
      return index < calls.size() && calls.get(index).invoked().order() < firstReturn;
    }

    void extend() {
      open.removeIf(
          i ->
              versions.get(i).entrySet().stream()
                  .anyMatch(shown -> isTooHigh(shown.getKey(), shown.getValue())));
      for (int i : open) {
        if (!hidesWrites(certain.get(i)) && model.after(certain.get(i), state).contains(state)) {
          offer(certain.get(i), new Place(with(done, i), state), order.used);
          return;
        }
      }
      open.forEach(i -> follow(certain.get(i), with(done, i), order.used));
      BitSet used = order.used;
      for (int i = used.nextClearBit(0); isInvoked(unknown, i); i = used.nextClearBit(i + 1)) {
        follow(unknown.get(i), done, with(used, i));
      }
    }

    private boolean isTooHigh(Key key, Version version) {
      return version.compareTo(lowest.getOrDefault(key, version)) > 0;
    }

    private void follow(ClientCall call, BitSet nowDone, BitSet used) {
      for (Map<Key, KeyState> next : model.after(call, state)) {
        if (call.keys().stream().noneMatch(key -> isDeadEnd(call, key, next.get(key)))) {
          offer(call, new Place(nowDone, next), used);
        }
      }
    }

    /// Whether a call takes from a key what another call still has to show.
    private boolean isDeadEnd(ClientCall call, Key key, KeyState next) {
      KeyState before = state.get(key);
      boolean passesVersion =
          isTooHigh(key, next.version())
              || before.version().equals(lowest.get(key)) && !next.equals(before);
      // A transaction may itself be the call that shows the value.
      boolean mayShowValue = call.isCertain() && call.operation() instanceof Operation.Transaction;
      return call.isUnknown() && passesVersion
          || !mayShowValue && identities.get(key).losesNeededValue(before, next);
    }

    private void offer(ClientCall call, Place place, BitSet used) {
      List<BitSet> others = seen.computeIfAbsent(place, _ -> new ArrayList<>(1));
      if (others.stream().noneMatch(other -> isSubset(other, used))) {
        others.add(used);
        orders.add(new Order(place, used, order, call));
      }
    }
  }

  /// A program on several keys tells no versions. It may change nothing now, because it writes what
  /// is there, and still change something later.
  private static boolean hidesWrites(ClientCall call) {
    return call.operation() instanceof ProgramTransaction program && program.mayWrite();
  }

  private static boolean isSubset(BitSet some, BitSet all) {
    var rest = (BitSet) some.clone();
    rest.andNot(all);
    return rest.isEmpty();
  }

  private static BitSet with(BitSet set, int index) {
    var more = (BitSet) set.clone();
    more.set(index);
    return more;
  }
}
