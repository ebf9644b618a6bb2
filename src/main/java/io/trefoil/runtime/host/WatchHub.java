package io.trefoil.runtime.host;

import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.table.KeyChange;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.NodeCall;
import io.trefoil.runtime.observe.NodeListener;
import io.trefoil.runtime.view.WatchNews;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Passes the node's news to its watchers, each on the event loop of its connection. Values are
/// read once for all watchers that want them. If they change faster than that, or cannot be read,
/// these watchers end, and can go on from where they were.
///
/// Used on the node's event loop.
final class WatchHub implements NodeListener {

  private static final int MOST_VALUES = 16;
  static final int MOST_UNREAD = 1_000;

  /// The time for reading a value. After a stall, a node takes the stall's length from the time of
  /// each request. With the usual 2 s, a short stall would end the watchers.
  private static final long READ_MILLIS = 10_000;

  private final Consumer<Notice> node;
  private final BiConsumer<Request, Consumer<Outcome>> reader;
  private final Map<Long, NodeCall.Watch> watchers = new HashMap<>();

  /// The news for watchers that want values, in their order. The first is being read.
  private final ArrayDeque<Event.OfWatch> unread = new ArrayDeque<>();

  /// Keys with a value that was told before its change came. The nearest voter may still have an
  /// older one, which must not be told after it.
  private final LinkedHashSet<Key> early = new LinkedHashSet<>();

  private boolean isEndingReaders;
  private long last;

  /// A hub without watchers.
  ///
  /// @param node takes the commands
  /// @param reader carries out reads
  WatchHub(Consumer<Notice> node, BiConsumer<Request, Consumer<Outcome>> reader) {
    this.node = node;
    this.reader = reader;
  }

  /// Begins to tell a watcher.
  ///
  /// @return its number
  long add(NodeCall.Watch watch) {
    long number = ++last;
    watchers.put(number, watch);
    node.accept(
        new Notice.Commanded(
            new Command.Watch(number, watch.keys(), watch.position(), watch.timeoutMillis())));
    return number;
  }

  /// Tells a watcher nothing more.
  void remove(long number) {
    if (watchers.remove(number) != null) {
      node.accept(new Notice.Commanded(new Command.Unwatch(number)));
    }
  }

  /// Tells all watchers that this node stops.
  void close() {
    if (!watchers.isEmpty()) {
      announced(
          new Event.WatchFailed(List.copyOf(watchers.keySet()), new Outcome.Reason.NotReady()));
    }
  }

  /// The node announces the changes that it already knows together with the beginning of a watch.
  /// This adds an empty list of changes after them, which marks their end.
  private void tellCaughtUp(Event.WatchBegan began) {
    announced(new Event.KeysChanged(began.watches(), List.of(), ""));
  }

  @Override
  public void announced(Event event) {
    if (event instanceof Event.WatchBegan began && began.isResumed()) {
      Vertx.currentContext().runOnContext(_ -> tellCaughtUp(began));
    }
    if (event instanceof Event.OfWatch news) {
      tell(news.watches(), newsOf(news, Map.of()), false);
      if (news.watches().stream().anyMatch(this::wantsValues)) {
        tellWithValues(parts(news));
        if (unread.size() > MOST_UNREAD && !isEndingReaders) {
          isEndingReaders = true;
          Vertx.currentContext().runOnContext(_ -> endReaders());
        }
      }
      if (news instanceof Event.WatchFailed) {
        news.watches().stream().filter(number -> !wantsValues(number)).forEach(watchers::remove);
      }
    }
  }

  /// Ends the watchers that want values, when they have been told what is unread.
  private void endReaders() {
    isEndingReaders = false;
    List<Long> readers = watchers.keySet().stream().filter(this::wantsValues).toList();
    readers.forEach(number -> node.accept(new Notice.Commanded(new Command.Unwatch(number))));
    tellWithValues(List.of(new Event.WatchFailed(readers, new Outcome.Reason.Overloaded())));
  }

  private void tellWithValues(List<Event.OfWatch> news) {
    boolean isIdle = unread.isEmpty();
    unread.addAll(news);
    if (isIdle) {
      readNext();
    }
  }

  /// Many changes are told in several parts, so that few values are in memory. Only the last part
  /// has a position.
  private static List<Event.OfWatch> parts(Event.OfWatch news) {
    if (!(news instanceof Event.KeysChanged(var watches, var changes, String position))
        || changes.size() <= MOST_VALUES) {
      return List.of(news);
    }
    List<Event.OfWatch> parts = new ArrayList<>();
    for (int i = 0; i < changes.size(); i += MOST_VALUES) {
      int end = Math.min(i + MOST_VALUES, changes.size());
      String after = end == changes.size() ? position : "";
      parts.add(new Event.KeysChanged(watches, changes.subList(i, end), after));
    }
    return parts;
  }

  private boolean wantsValues(long number) {
    NodeCall.Watch watch = watchers.get(number);
    return watch != null && watch.values();
  }

  private static WatchNews newsOf(Event.OfWatch event, Map<Key, Record> records) {
    return switch (event) {
      case Event.WatchBegan(_, boolean isResumed, String position) ->
          new WatchNews.Began(isResumed, position);
      case Event.KeysChanged(_, var changes, _) when changes.isEmpty() -> new WatchNews.CaughtUp();
      case Event.KeysChanged(_, var changes, String position) ->
          new WatchNews.Changed(changes, records, position);
      case Event.WatchFailed(_, var reason) -> new WatchNews.Failed(reason);
    };
  }

  private void tell(List<Long> numbers, WatchNews news, boolean withValues) {
    Map<Context, List<Consumer<WatchNews>>> byContext = new LinkedHashMap<>();
    for (long number : numbers) {
      NodeCall.Watch watch = watchers.get(number);
      if (watch != null && watch.values() == withValues) {
        byContext.computeIfAbsent(watch.context(), _ -> new ArrayList<>()).add(watch.watcher());
      }
    }
    byContext.forEach(
        (context, some) ->
            context.runOnContext(_ -> some.forEach(watcher -> watcher.accept(news))));
  }

  /// Reads the values of the first news that have not been told.
  private void readNext() {
    Event.OfWatch news = unread.getFirst();
    List<KeyChange> changes =
        news instanceof Event.KeysChanged changed
                && changed.watches().stream().anyMatch(this::wantsValues)
            ? changed.changes().stream()
                .filter(change -> change.kind() == KeyChange.Kind.PUT)
                .toList()
            : List.of();
    read(changes);
  }

  private void read(List<KeyChange> changes) {
    Map<Key, Record> records = new HashMap<>();
    int[] left = {changes.size()};
    boolean[] isRead = {true};
    if (changes.isEmpty()) {
      finish(records);
    }
    for (KeyChange change : changes) {
      read(
          change,
          outcome -> {
            if (outcome instanceof Outcome.Found(var record)) {
              record.ifPresent(found -> records.put(change.key(), found));
            } else {
              isRead[0] = false;
            }
            if (--left[0] == 0 && isRead[0]) {
              finish(records);
            } else if (left[0] == 0) {
              giveUp();
            }
          });
    }
  }

  /// Reads the value from the nearest voter, often this node. If that has another one than the
  /// change says, all voters are asked.
  private void read(KeyChange change, Consumer<Outcome> client) {
    if (early.contains(change.key())) {
      readFromAll(change, client);
      return;
    }
    reader.accept(
        Request.of(new Operation.Get(change.key(), Consistency.ONE)).within(READ_MILLIS),
        nearest -> {
          if (hasValueOf(change, nearest)) {
            client.accept(nearest);
          } else {
            readFromAll(change, client);
          }
        });
  }

  private void readFromAll(KeyChange change, Consumer<Outcome> client) {
    reader.accept(
        Request.of(new Operation.Get(change.key(), Consistency.LINEARIZABLE)).within(READ_MILLIS),
        outcome -> {
          if (hasValueOf(change, outcome)) {
            early.remove(change.key());
          } else if (early.add(change.key()) && early.size() > MOST_UNREAD) {
            early.removeFirst();
          }
          client.accept(outcome);
        });
  }

  private static boolean hasValueOf(KeyChange change, Outcome outcome) {
    return outcome instanceof Outcome.Found(var record)
        && record.filter(r -> r.version().equals(change.version())).isPresent();
  }

  /// Ends the watchers that wait for values which cannot be read.
  private void giveUp() {
    List<Long> readers = unread.removeFirst().watches().stream().filter(this::wantsValues).toList();
    readers.forEach(number -> node.accept(new Notice.Commanded(new Command.Unwatch(number))));
    unread.addFirst(new Event.WatchFailed(readers, new Outcome.Reason.Overloaded()));
    finish(Map.of());
  }

  private void finish(Map<Key, Record> records) {
    Event.OfWatch news = unread.removeFirst();
    tell(news.watches(), newsOf(news, records), true);
    if (news instanceof Event.WatchFailed) {
      news.watches().forEach(watchers::remove);
    }
    if (!unread.isEmpty()) {
      Vertx.currentContext().runOnContext(_ -> readNext());
    }
  }
}
