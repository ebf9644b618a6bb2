package io.trefoil.runtime;

import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.runtime.observe.NodeListener;
import io.vertx.core.Context;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/// Passes the node's events to its watchers, each on the event loop of its connection.
///
/// Used on the node's event loop.
public final class WatchHub implements NodeListener {

  private record Watcher(Context context, Consumer<WatchEvent> events) {}

  private final Consumer<Notice> node;

  private final Map<Long, Watcher> watchers = new HashMap<>();

  private long last;

  /// A hub without watchers.
  ///
  /// @param node takes the commands
  public WatchHub(Consumer<Notice> node) {
    this.node = node;
  }

  /// Begins to tell a watcher.
  ///
  /// @param command makes the command, given the watch's number
  /// @param context where the watcher is called
  /// @return the watch's number
  long add(LongFunction<Command.Watch> command, Context context, Consumer<WatchEvent> watcher) {
    long number = ++last;
    watchers.put(number, new Watcher(context, watcher));
    node.accept(new Notice.Commanded(command.apply(number)));
    return number;
  }

  /// Tells a watcher nothing more.
  void remove(long number) {
    if (watchers.remove(number) != null) {
      node.accept(new Notice.Commanded(new Command.Unwatch(number)));
    }
  }

  /// Tells all watchers that this node stops.
  public void close() {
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
      Watcher watcher = watchers.get(number);
      if (watcher != null) {
        byContext.computeIfAbsent(watcher.context(), _ -> new ArrayList<>()).add(watcher.events());
      }
    }
    byContext.forEach(
        (context, some) ->
            context.runOnContext(_ -> some.forEach(watcher -> watcher.accept(event))));
  }
}
