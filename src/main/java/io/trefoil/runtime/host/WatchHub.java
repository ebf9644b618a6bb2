package io.trefoil.runtime.host;

import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.runtime.NodeCall;
import io.trefoil.runtime.observe.NodeListener;
import io.vertx.core.Context;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Passes the node's events to its watchers, each on the event loop of its connection.
///
/// Used on the node's event loop.
final class WatchHub implements NodeListener {

  private final Consumer<Notice> node;

  private final Map<Long, NodeCall.Watch> watchers = new HashMap<>();

  private long last;

  /// A hub without watchers.
  ///
  /// @param node takes the commands
  WatchHub(Consumer<Notice> node) {
    this.node = node;
  }

  /// Begins to tell a watcher.
  ///
  /// @return its number
  long add(NodeCall.Watch watch) {
    long number = ++last;
    watchers.put(number, watch);
    node.accept(
        new Notice.Commanded(
            new Command.Watch(
                number, watch.keys(), watch.position(), watch.values(), watch.timeoutMillis())));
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
          new Event.OfWatch(
              List.copyOf(watchers.keySet()),
              new WatchEvent.Failed(Outcome.Reason.NotReady.STOPPING)));
    }
  }

  @Override
  public void announced(Event event) {
    if (event instanceof Event.OfWatch delivery) {
      tell(delivery.watches(), delivery.event());
      if (delivery.event() instanceof WatchEvent.Failed) {
        delivery.watches().forEach(watchers::remove);
      }
    }
  }

  private void tell(List<Long> numbers, WatchEvent event) {
    Map<Context, List<Consumer<WatchEvent>>> byContext = new LinkedHashMap<>();
    for (long number : numbers) {
      NodeCall.Watch watch = watchers.get(number);
      if (watch != null) {
        byContext.computeIfAbsent(watch.context(), _ -> new ArrayList<>()).add(watch.watcher());
      }
    }
    byContext.forEach(
        (context, some) ->
            context.runOnContext(_ -> some.forEach(watcher -> watcher.accept(event))));
  }
}
