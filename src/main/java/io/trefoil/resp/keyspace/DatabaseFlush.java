package io.trefoil.resp.keyspace;

import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.redis.Arguments;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.Reply;
import io.trefoil.resp.ErrorReplies;
import io.trefoil.resp.Session;
import io.trefoil.runtime.access.Role;
import io.trefoil.service.KeyService;
import io.trefoil.service.problem.OutcomeProblems;
import io.trefoil.service.problem.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// One FLUSHDB or FLUSHALL: it lists keys and deletes them, a page at a time. It replies at the
/// end, also with ASYNC, because later commands must not see the keys.
final class DatabaseFlush {

  /// Few enough that they are deleted within one timeout.
  private static final int PAGE = 250;

  private final Session session;
  private boolean mayHaveDeleted;

  DatabaseFlush(Session session) {
    this.session = session;
  }

  Uni<Reply> run(List<Bytes> words, IntStream databases) {
    var arguments = new Arguments(words, 1);
    if (!arguments.accept("SYNC")) {
      arguments.accept("ASYNC");
    }
    arguments.end();
    List<DatabaseWalk> walks = databases.mapToObj(this::allowedWalk).toList();
    Uni<Void> all =
        session.announceFlush(walks.size() > 1 ? "all" : String.valueOf(session.database()));
    for (DatabaseWalk walk : walks) {
      all = all.chain(() -> walk.forEachPage(Math.min(PAGE, session.keys().burst()), this::delete));
    }
    return all.replaceWith(Reply.OK)
        .onFailure(failure -> mayHaveDeleted && failure instanceof ProblemException)
        .transform(
            failure ->
                ErrorReplies.partlyDone("Some keys may be deleted, and others not.", failure));
  }

  private DatabaseWalk allowedWalk(int database) {
    var walk = new DatabaseWalk(session, database);
    walk.require(Role.WRITER);
    if (database == 0 && !session.settings().resp().flushAll()) {
      throw new CommandException(
          "ERR this would also delete the keys of HTTP clients, which are in database 0. Use"
              + " FLUSHDB in another database, or set trefoil.resp.flush-all=true");
    }
    return walk;
  }

  private Uni<?> delete(List<DatabaseWalk.Named> page) {
    if (page.isEmpty()) {
      return Uni.createFrom().voidItem();
    }
    List<ProblemException> failures = new ArrayList<>();
    return session
        .keys()
        .batch(
            session.caller(),
            page.stream().map(each -> deletion(each.key(), failures)).toList(),
            () ->
                failures.isEmpty()
                    ? Uni.createFrom().voidItem()
                    : Uni.createFrom().failure(failures.getFirst()));
  }

  private KeyService.Item deletion(Key key, List<ProblemException> failures) {
    return new KeyService.Item(
        session.request(new Operation.Delete(key, new Condition.Always())),
        outcome -> {
          mayHaveDeleted |= !(outcome instanceof Outcome.NotDone);
          if (outcome instanceof Outcome.NotDone(var reason)) {
            failures.add(OutcomeProblems.notDone(reason));
          } else if (outcome instanceof Outcome.Unknown(var reason)) {
            failures.add(OutcomeProblems.unknown(reason));
          }
        },
        problem -> failures.add(new ProblemException(problem)));
  }
}
