package io.trefoil.resp.keyspace;

import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.HiddenKeys;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.resp.Session;
import io.trefoil.service.problem.OutcomeProblems;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import org.apache.commons.codec.digest.DigestUtils;

/// Turns positions into the numbers that SCAN needs, and back. A hidden register has the position,
/// so that a scan can go on at any node.
///
/// The number is a hash of the position, so a reader cannot fill the disks by scanning again and
/// again. Each token has its own cursors, or a guess would show which keys exist.
record ScanCursors(Session session) {

  private static final Duration LIFE = Duration.ofHours(1);

  /// JavaScript's numbers are exact up to here.
  private static final long LARGEST = (1L << 53) - 1;

  /// The cursor for a position; never 0.
  Uni<Long> save(DatabaseWalk.Position position) {
    String text = (position.isEscaped() ? "e" : "p") + position.after().map(Key::text).orElse("");
    long cursor = 1 + Math.floorMod(ByteBuffer.wrap(DigestUtils.sha256(text)).getLong(), LARGEST);
    var put =
        new Operation.Put(key(cursor), Value.of(Bytes.of(text).array()), new Condition.Always());
    return execute(session.request(put).expiringAfter(LIFE.toMillis())).replaceWith(cursor);
  }

  /// The position of a cursor. Fails with a [CommandException] if it is unknown.
  Uni<DatabaseWalk.Position> load(long cursor) {
    if (cursor == 0) {
      return Uni.createFrom().item(DatabaseWalk.Position.START);
    }
    return execute(session.request(new Operation.Get(key(cursor), Consistency.LINEARIZABLE)))
        .map(found -> ((Outcome.Found) found).record().flatMap(Record::value))
        .map(value -> position(Bytes.of(value.orElseThrow(ScanCursors::unknown).bytes()).text()));
  }

  private static DatabaseWalk.Position position(String text) {
    Optional<String> after = Optional.of(text.substring(1)).filter(key -> !key.isEmpty());
    return new DatabaseWalk.Position(text.startsWith("e"), after.map(Key::new));
  }

  private static CommandException unknown() {
    return new CommandException(
        "ERR invalid cursor: a cursor lasts an hour, for one token and database; begin again at 0");
  }

  private Key key(long cursor) {
    String owner = session.caller().hasToken() ? session.caller().name() : "";
    return new Key(
        HiddenKeys.CURSORS
            + DigestUtils.sha256Hex(owner)
            + "/"
            + session.database()
            + "/"
            + cursor);
  }

  /// For the client SCAN is a read, which it may repeat after any failure.
  private Uni<Outcome> execute(Request request) {
    return session
        .keys()
        .executeHidden(session.caller(), request)
        .map(outcome -> OutcomeProblems.definite(outcome, false));
  }
}
