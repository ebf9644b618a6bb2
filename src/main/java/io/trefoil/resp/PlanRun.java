package io.trefoil.resp;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Condition;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.Reply;
import io.trefoil.redis.ReplyEncoder;
import io.trefoil.service.Budget;
import io.trefoil.service.ClientMemory;
import io.trefoil.service.problem.ProblemException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Carries out the plans of one command or transaction, with one operation for each key.
///
/// No key is begun after one has failed, and the run ends only when all that were begun have ended.
/// Its failure is `UNKNOWN` if something may have been written.
public final class PlanRun {

  /// How many keys of one connection are under way at once.
  public static final int MAX_KEYS = 16;

  /// About the memory of a part, beside its words and its reply.
  private static final int PART_BYTES = 300;

  private final Session session;
  private final Budget.Hold memory;
  private final List<AllowedCommand> parts = new ArrayList<>();
  private final List<Reply> replies = new ArrayList<>();
  private long kept;
  private Throwable failure;
  private boolean mayHaveWritten;
  private boolean isRefused;

  PlanRun(Session session) {
    this.session = session;
    this.memory = session.memory().answers().open(session.client());
  }

  /// Runs one command, whose keys overlap. If a right is missing, nothing is done.
  public static Uni<Reply> of(Session session, CommandPlan plan) {
    var run = new PlanRun(session);

    return run.ending(
        Uni.createFrom()
            .item(() -> run.add(plan))
            .call(() -> run.parts(0, run.size(), new Condition.Always(), MAX_KEYS))
            .map(Supplier::get));
  }

  /// Adds the parts of a plan. The result gives its reply when they have run.
  Supplier<Reply> add(CommandPlan plan) {
    count((long) PART_BYTES * plan.parts().size());
    int from = size();
    for (KeyCommand part : plan.parts()) {
      parts.add(session.allow(part));
      replies.add(null);
    }
    int to = size();
    return () -> plan.combine().apply(replies.subList(from, to));
  }

  int size() {
    return parts.size();
  }

  Set<Key> keys() {
    return parts.stream().map(AllowedCommand::key).collect(Collectors.toSet());
  }

  /// Whether a condition did not hold.
  boolean isRefused() {
    return isRefused;
  }

  /// Something besides the parts may have written.
  void noteWrite() {
    mayHaveWritten = true;
  }

  /// Counts a reply until the run ends.
  ///
  /// @throws ProblemException if there is no memory for it
  Reply keep(Reply reply) {
    byte[] encoded = ReplyEncoder.encode(reply, session.protocol());
    count(encoded.length);
    return new Reply.Encoded(Bytes.of(encoded));
  }

  private void count(long bytes) {
    kept += bytes;
    if (kept > ClientMemory.SMALL_BYTES) {
      memory.grow(bytes);
    }
  }

  /// Runs a range of the parts. Keys begin in the order of their last commands.
  Uni<Void> parts(int from, int to, Condition condition, int atOnce) {
    Map<Key, List<Integer>> byKey = new LinkedHashMap<>(16, 0.75f, true);
    for (int i = from; i < to; i++) {
      byKey.computeIfAbsent(parts.get(i).key(), _ -> new ArrayList<>(1)).add(i);
    }
    return Multi.createFrom()
        .iterable(byKey.values())
        .select()
        .first(_ -> failure == null)
        .onItem()
        .transformToUni(places -> key(places, condition))
        .merge(atOnce)
        .onItem()
        .ignoreAsUni()
        .chain(
            () ->
                failure == null ? Uni.createFrom().voidItem() : Uni.createFrom().failure(failure));
  }

  private Uni<List<Reply>> key(List<Integer> places, Condition condition) {
    List<AllowedCommand> commands = places.stream().map(parts::get).toList();
    return Uni.createFrom()
        .deferred(() -> new ProgramCall(session, commands).whole(condition))
        .invoke(
            answers -> {
              isRefused |= answers.isEmpty();
              mayHaveWritten |= commands.stream().anyMatch(AllowedCommand::writes);
              for (int i = 0; i < answers.size(); i++) {
                replies.set(places.get(i), keep(answers.get(i)));
              }
            })
        .onFailure()
        .recoverWithItem(
            cause -> {
              if (failure == null || !ErrorReplies.didNothing(cause)) {
                failure = cause;
              }
              return List.of();
            });
  }

  /// The same work, which gives back the memory, and tells if it may be partly done.
  Uni<Reply> ending(Uni<Reply> work) {
    return work.onTermination()
        .invoke(memory::close)
        .onFailure(_ -> mayHaveWritten)
        .transform(cause -> ErrorReplies.partlyDone("A part may have been written.", cause));
  }
}
