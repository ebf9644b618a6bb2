package io.trefoil.resp.keyspace;

import io.trefoil.redis.CommandGroup;
import io.trefoil.resp.PortCommand;
import io.trefoil.resp.Session;
import io.trefoil.service.StoredKeys;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/// The commands on all keys. Each is atomic only for each key.
public final class KeyspaceCommands {

  private KeyspaceCommands() {}

  /// Their rows in the table of the port.
  public static List<PortCommand> commands() {
    return List.of(
        PortCommand.of("SCAN", -2, CommandGroup.KEY, DatabaseListing::scan),
        PortCommand.of("KEYS", 2, CommandGroup.KEY, DatabaseListing::keys),
        PortCommand.of(
            "DBSIZE", 1, CommandGroup.KEY, (session, _) -> DatabaseListing.size(session)),
        flushing("FLUSHDB", session -> IntStream.of(session.database())),
        flushing("FLUSHALL", _ -> IntStream.range(0, StoredKeys.DATABASES)));
  }

  private static PortCommand flushing(String name, Function<Session, IntStream> databases) {
    return PortCommand.of(
        name,
        -1,
        CommandGroup.KEY,
        (session, words) -> new DatabaseFlush(session).run(words, databases.apply(session)));
  }
}
