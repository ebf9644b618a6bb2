package io.trefoil.resp.keyspace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.redis.CommandException;
import io.trefoil.resp.ErrorReplies;
import io.trefoil.service.problem.OutcomeProblems;
import io.trefoil.service.problem.ProblemException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/// RENAME among other clients and failures. The store's answers are scripted.
class KeyMoveTest {

  private static final Key FROM = new Key("from");
  private static final Key TO = new Key("to");
  private static final Value VALUE = new Value(new byte[1], "text/plain");
  private static final Version ORIGINAL = version(1);
  private static final Version COPY = version(2);
  private static final Outcome FOUND =
      new Outcome.Found(Optional.of(new Record(ORIGINAL, Optional.of(VALUE), 5_000)), 1_000);
  private static final Outcome DONE = new Outcome.Done(COPY, 2);
  private static final Outcome CHANGED = new Outcome.Refused(Optional.of(version(3)));
  private static final Outcome BUSY = new Outcome.NotDone(new Outcome.Reason.Overloaded());

  private final List<Request> asked = new ArrayList<>();

  @Test
  void aSourceThatChangedIsCopiedAgain() {
    assertEquals("true", move(FOUND, DONE, CHANGED, DONE, FOUND, DONE, DONE));

    Request read = Request.of(new Operation.Get(FROM, Consistency.LINEARIZABLE));
    Request copy =
        Request.of(new Operation.Put(TO, VALUE, new Condition.Absent())).expiringAfter(4_000);
    assertEquals(
        List.of(
            read,
            copy,
            delete(FROM, ORIGINAL),
            delete(TO, COPY),
            read,
            copy,
            delete(FROM, ORIGINAL)),
        asked);
  }

  @Test
  void theTargetGetsATimeToLiveOfCenturies() {
    long left = Duration.ofDays(100_000).toMillis();
    var lasting = new Record(ORIGINAL, Optional.of(VALUE), 1_000 + left);
    move(new Outcome.Found(Optional.of(lasting), 1_000), DONE, DONE);
    assertEquals(left, asked.get(1).ttlMillis());
  }

  @Test
  void anExistingTargetStays() {
    assertEquals("false", move(FOUND, CHANGED));
  }

  @Test
  void aClientMayTryAgainOnlyIfNoCopyIsLeft() {
    assertEquals("TRYAGAIN", move(FOUND, BUSY));
    assertEquals("UNKNOWN", move(FOUND, DONE, BUSY));
    assertEquals("UNKNOWN", move(FOUND, DONE, CHANGED, BUSY));
    assertEquals("UNKNOWN", move(FOUND, DONE, CHANGED, CHANGED));
    assertEquals("TRYAGAIN", move(FOUND, DONE, CHANGED, DONE));
  }

  /// The result, or the code of the error. The outcomes repeat.
  private String move(Outcome... outcomes) {
    asked.clear();
    Function<Request, Uni<Outcome>> store =
        request -> {
          Outcome next = outcomes[asked.size() % outcomes.length];
          asked.add(request);
          return Uni.createFrom().item(OutcomeProblems.definite(next, true));
        };
    try {
      return new KeyMove(store, FROM, TO).run().await().indefinitely().toString();
    } catch (CommandException | ProblemException failure) {
      return ErrorReplies.of(failure).text().split(" ")[0];
    }
  }

  private static Request delete(Key key, Version version) {
    return Request.of(new Operation.Delete(key, new Condition.VersionIn(List.of(version))));
  }

  private static Version version(long millis) {
    return new Version(new Ballot(1, HybridTimestamp.ofMillis(millis), new NodeId(1), 0));
  }
}
