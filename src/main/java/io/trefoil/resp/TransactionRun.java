package io.trefoil.resp;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Condition;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.Reply;
import io.trefoil.runtime.settings.RespSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/// One EXEC. All commands are planned first, so a transaction that is refused has written nothing.
/// On one key it is one operation, and WATCH is its condition.
final class TransactionRun {

  /// A command that runs alone.
  ///
  /// @param after how many parts come before it
  private record Lone(int after, Supplier<Uni<?>> run) {}

  private final Session session;
  private final Map<Key, Condition> watched;
  private final PlanRun run;
  private final List<Supplier<Reply>> replies = new ArrayList<>();
  private final List<Lone> onSeveralKeys = new ArrayList<>();
  private final List<Lone> withoutKeys = new ArrayList<>();
  private int partsBegun;

  TransactionRun(Session session, Map<Key, Condition> watched) {
    this.session = session;
    this.watched = watched;
    this.run = new PlanRun(session);
  }

  Uni<Reply> run(List<RespTransaction.Queued> queued) {
    return run.ending(
        inOrder(queued, this::plan)
            .chain(this::useKeys)
            .chain(
                isDone ->
                    isDone
                        ? inOrder(withoutKeys, lone -> lone.run.get()).map(_ -> reply())
                        : Uni.createFrom().item(Reply.NULL_ARRAY)));
  }

  private Reply reply() {
    return new Reply.Array(replies.stream().map(Supplier::get).toList());
  }

  private Uni<?> plan(RespTransaction.Queued next) {
    return switch (next.command().body()) {
      case PortCommand.Planned(var function) ->
          Uni.createFrom()
              .deferred(() -> function.apply(session, next.words()))
              .onFailure(TransactionRun::failsAlone)
              .recoverWithItem(error -> CommandPlan.of(ErrorReplies.of(error)))
              .invoke(plan -> replies.add(run.add(counted(plan))));
      case PortCommand.Alone alone -> {
        int place = replies.size();
        replies.add(null);
        (alone.inMulti() == PortCommand.InMulti.NO_KEYS ? withoutKeys : onSeveralKeys)
            .add(new Lone(run.size(), () -> runAlone(alone, next.words(), place)));
        yield Uni.createFrom().voidItem();
      }
    };
  }

  /// A plan without parts has its reply already. That of a script can be large.
  private CommandPlan counted(CommandPlan plan) {
    return plan.parts().isEmpty()
        ? CommandPlan.of(run.keep(plan.combine().apply(List.of())))
        : plan;
  }

  /// As in Redis, a command's own error leaves the others in effect.
  private static boolean failsAlone(Throwable failure) {
    return failure instanceof CommandException && !failure.getMessage().startsWith("CROSSSLOT");
  }

  private Uni<?> runAlone(PortCommand.Alone command, List<Bytes> words, int place) {
    return Uni.createFrom()
        .deferred(() -> command.function().apply(session, words))
        .onFailure(TransactionRun::failsAlone)
        .recoverWithItem(ErrorReplies::of)
        .invoke(
            reply -> {
              if (command.inMulti() == PortCommand.InMulti.SEVERAL_KEYS) {
                run.noteWrite();
              }
              Reply kept = run.keep(reply);
              replies.set(place, () -> kept);
            });
  }

  /// False if a watched key has changed.
  private Uni<Boolean> useKeys() {
    Set<Key> keys = run.keys();
    boolean hasSeveral = keys.size() > 1 || !onSeveralKeys.isEmpty();
    if (keys.isEmpty() && !hasSeveral) {
      return areUnchanged();
    }
    if (!watched.isEmpty() && (hasSeveral || !keys.equals(watched.keySet()))) {
      throw new CommandException(
          "CROSSSLOT WATCH and its transaction must name the same one key, because several keys"
              + " cannot be atomic here. Nothing was written");
    }
    if (hasSeveral) {
      session.requireSplit("A transaction");
    }
    return inOrder(onSeveralKeys, lone -> partsUpTo(lone.after).call(lone.run))
        .chain(() -> partsUpTo(run.size()))
        .map(_ -> !run.isRefused());
  }

  private Uni<Boolean> areUnchanged() {
    Map<Key, Condition> now = new HashMap<>();
    return inOrder(
            watched.keySet(),
            key -> RespTransaction.state(session, key).invoke(state -> now.put(key, state)))
        .map(_ -> now.equals(watched));
  }

  private Uni<Void> partsUpTo(int end) {
    int from = partsBegun;
    partsBegun = end;
    Condition condition = watched.values().stream().findAny().orElseGet(Condition.Always::new);
    boolean overlap = session.settings().resp().order() == RespSettings.Order.PER_KEY;
    return run.parts(from, end, condition, overlap ? PlanRun.MAX_KEYS : 1);
  }

  private static <T> Uni<Void> inOrder(Iterable<T> items, Function<T, Uni<?>> step) {
    return Multi.createFrom().iterable(items).onItem().call(step).onItem().ignoreAsUni();
  }
}
