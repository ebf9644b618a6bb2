package io.trefoil.runtime;

import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Notice;
import io.trefoil.runtime.observe.NodeListener;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/// Matches commands for the node with the events that answer them: admin commands and surveys. A
/// command without an answer ends at its timeout.
///
/// Used on the node's event loop.
public final class CommandTracker implements NodeListener {

  /// The longest timeout of an admin command; the node itself gives up after that.
  private static final long MAX_COMMAND_MILLIS = 25_000;

  /// How many commands may wait for an answer. Further ones end at once without one, so that
  /// clients that ask faster than the cluster answers cannot fill the memory.
  static final int MAX_PENDING = 1_000;

  private final Vertx vertx;
  private final Consumer<Notice> node;
  private final Map<Long, PendingCommand> pending = new HashMap<>();
  private long last;

  private record PendingCommand(Consumer<Optional<Event>> onEnd, long timer) {}

  /// A tracker without commands.
  ///
  /// @param node takes the commands
  /// @param first the number before the first command's; a random one, so that answers to an
  ///   earlier run are not mistaken for answers to this one
  public CommandTracker(Vertx vertx, Consumer<Notice> node, long first) {
    this.vertx = vertx;
    this.node = node;
    this.last = first;
  }

  /// Sends an admin command to the node.
  ///
  /// @param command makes the command, given its number
  /// @param millis how long to wait for an answer; 25,000 at most
  /// @param onEnd takes the result, once, after the node has handled its current input
  public void run(LongFunction<Command> command, long millis, Consumer<CommandResult> onEnd) {
    submit(
        command,
        Math.clamp(millis, 1, MAX_COMMAND_MILLIS),
        event -> onEnd.accept(event.map(CommandTracker::result).orElse(CommandResult.UNANSWERED)));
  }

  /// Asks how much every node stores.
  ///
  /// @param partition also asks which nodes have a complete replica of this partition; below 0 for
  ///   none
  /// @param withConditions also asks for the condition of each partition
  /// @param millis how long to wait for an answer
  /// @param onEnd takes the answer, once; empty if none came in time
  public void survey(
      int partition,
      boolean withConditions,
      long millis,
      Consumer<Optional<Event.Surveyed>> onEnd) {
    submit(
        number -> new Command.Survey(number, partition, withConditions),
        millis,
        event ->
            onEnd.accept(
                event.filter(Event.Surveyed.class::isInstance).map(Event.Surveyed.class::cast)));
  }

  @Override
  public void announced(Event event) {
    if (event instanceof Event.CommandAnswered(long number, var _)) {
      answered(number, Optional.of(event));
    } else if (event instanceof Event.Surveyed surveyed) {
      answered(surveyed.number(), Optional.of(event));
    }
  }

  private void submit(LongFunction<Command> command, long millis, Consumer<Optional<Event>> onEnd) {
    if (pending.size() >= MAX_PENDING) {
      vertx.runOnContext(_ -> onEnd.accept(Optional.empty()));
      return;
    }
    long number = ++last;
    long timer = vertx.setTimer(millis, _ -> answered(number, Optional.empty()));
    pending.put(number, new PendingCommand(onEnd, timer));
    node.accept(new Notice.Commanded(command.apply(number)));
  }

  private void answered(long number, Optional<Event> event) {
    PendingCommand command = pending.remove(number);
    if (command != null) {
      vertx.cancelTimer(command.timer);
      vertx.runOnContext(_ -> command.onEnd.accept(event));
    }
  }

  private static CommandResult result(Event event) {
    return event instanceof Event.CommandAnswered(long _, var refusal)
        ? refusal.map(CommandResult::refused).orElse(CommandResult.DONE)
        : CommandResult.DONE;
  }
}
