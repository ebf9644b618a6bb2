package io.trefoil.cli.load.redis;

import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.Doubts;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.console.Progress;
import io.trefoil.core.model.Value;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.Numbers;
import io.trefoil.service.StoredKeys;
import io.trefoil.service.problem.ProblemException;
import java.io.EOFException;
import java.io.IOException;
import java.io.Writer;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;

/// Writes the keys of a running Redis or Valkey as lines for `trefoil load`. It reads key by key,
/// with commands that hosted servers allow too, so the result is no snapshot.
public final class RedisExport {

  private static final String PAGE = "500";
  private static final Pattern DATABASE = Pattern.compile("(?m)^db(\\d+):keys=(\\d+)(.*)");

  /// How Redis and Valkey say that some fields of hashes expire.
  private static final String FIELDS_EXPIRE = ".*(subexpiry|keys_with_volatile_items)=[1-9].*";

  /// A line of INFO which shows that a server's data may not be current and complete.
  private record Sign(String line, String doubt, String remedy) {}

  private static final List<Sign> SIGNS =
      List.of(
          new Sign(
              "master_link_status:down",
              "has no connection to its master, so its data may be old or incomplete",
              "load its master"),
          new Sign("role:(slave|replica)", "is a replica, and may be behind", "load its master"),
          new Sign("(async_)?loading:1", "is still loading its data", "wait"),
          new Sign(
              "evicted_keys:[1-9].*",
              "has evicted keys for lack of memory",
              "write them there again and run CONFIG RESETSTAT"));

  private static final Pattern MASTER = Pattern.compile("(?m)^master\\d+:.*address=([^,\\s]+)");

  private record Database(int number, long keys, boolean hasExpiringFields) {}

  private interface Step {
    void take(RedisKey key) throws IOException;
  }

  private final RedisConnection server;
  private final String prefix;
  private final Writer lines;
  private final List<String> leftOut = new ArrayList<>();

  private RedisExport(RedisConnection server, String prefix, Writer lines) {
    this.server = server;
    this.prefix = prefix;
    this.lines = lines;
  }

  /// Reads all keys, with a progress bar.
  ///
  /// @param authorities a PEM file with further certificates to trust
  /// @param prefix stands before the name of each key
  /// @return a message for each key or database that cannot be carried over
  public static List<String> run(
      RedisAddress address,
      Optional<Path> authorities,
      String prefix,
      Writer lines,
      Console console,
      Doubts doubts)
      throws IOException {
    try (var server = new RedisConnection(address, authorities)) {
      var export = new RedisExport(server, prefix, lines);
      String before = export.info("default");
      refuseSentinel(before);
      check(before, doubts);
      if (has(before, "cluster_enabled:1")) {
        console.message(address + " has only a part of a Redis Cluster; load each of its masters");
      }
      List<Database> databases =
          export
              .databases()
              .filter(each -> address.database().orElse(each.number) == each.number)
              .toList();
      if (databases.isEmpty()) {
        throw new IOException(
            "it reports no keys"
                + address.database().map(number -> " in database " + number).orElse(""));
      }
      try (Progress progress =
          Progress.of(console, "Reading", databases.stream().mapToLong(Database::keys).sum())) {
        for (Database database : databases) {
          export.copy(database, progress);
        }
      }
      String after = export.info("default");
      check(after, doubts);
      if (!changes(before).equals(changes(after))) {
        doubts.raise("the source may have changed while it was read", "stop its writers");
      }
      return export.leftOut;
    } catch (IOException | CommandException | IllegalArgumentException failure) {
      throw new IOException("cannot copy " + address + ": " + reason(failure), failure);
    }
  }

  private static void refuseSentinel(String info) throws IOException {
    if (has(info, "(redis|server)_mode:sentinel")) {
      throw new IOException(
          "it is a Sentinel; load its master: "
              + MASTER
                  .matcher(info)
                  .results()
                  .map(each -> each.group(1))
                  .collect(Collectors.joining(" or ")));
    }
  }

  private static void check(String info, Doubts doubts) throws IOException {
    for (Sign sign : SIGNS) {
      if (has(info, sign.line)) {
        doubts.raise("the source " + sign.doubt, sign.remedy);
      }
    }
  }

  private static boolean has(String info, String pattern) {
    return info.lines().anyMatch(line -> line.matches(pattern));
  }

  /// A save resets the count of changes, so its time counts too.
  private static List<String> changes(String info) {
    return info.lines()
        .filter(line -> line.matches("rdb_(changes_since_last_save|last_save_time):.*"))
        .toList();
  }

  private static String reason(Exception failure) {
    return switch (failure) {
      case EOFException _ -> "it has closed the connection";
      case SocketTimeoutException _ ->
          "it does not answer; check the port, and use rediss:// only for TLS";
      case SSLHandshakeException error
          when String.valueOf(error.getMessage()).contains("PKIX path building") ->
          "its certificate is not from an authority that Java trusts; name yours with --source-ca";
      case UnknownHostException _ -> "there is no such host";
      case CommandException error when error.getMessage().startsWith("NOAUTH") ->
          "it needs a password; set REDISCLI_AUTH, or use redis://:PASSWORD@HOST";
      default -> OneLine.of(String.valueOf(failure.getMessage()));
    };
  }

  private String info(String section) throws IOException {
    return server.ask("INFO", section).getFirst().text();
  }

  private Stream<Database> databases() throws IOException {
    return DATABASE
        .matcher(info("keyspace"))
        .results()
        .map(
            line ->
                new Database(
                    Integer.parseInt(line.group(1)),
                    Long.parseLong(line.group(2)),
                    line.group(3).matches(FIELDS_EXPIRE)));
  }

  private void copy(Database database, Progress progress) throws IOException {
    if (database.number >= StoredKeys.DATABASES) {
      leftOut.add(
          "the %,d keys of database %d: Trefoil has the databases 0 to %d"
              .formatted(database.keys, database.number, StoredKeys.DATABASES - 1));
      return;
    }
    server.ask("SELECT", Integer.toString(database.number));
    // SCAN may return a key twice.
    Set<Bytes> seen = new HashSet<>();
    String cursor = "0";
    do {
      List<Bytes> page = server.ask("SCAN", cursor, "COUNT", PAGE);
      cursor = page.removeFirst().text();
      page.removeIf(name -> !seen.add(name));
      List<RedisKey> keys = smallEnough(typed(database, page));
      copy(database.hasExpiringFields ? forEach(keys, this::requireLastingFields) : keys);
      progress.step(page.size());
    } while (!cursor.equals("0"));
  }

  private List<RedisKey> typed(Database database, List<Bytes> names) throws IOException {
    for (Bytes name : names) {
      server.send(List.of(Bytes.of("TYPE"), name));
    }
    List<RedisKey> keys = new ArrayList<>();
    for (Bytes name : names) {
      keys.add(new RedisKey(database.number, name, server.read().getFirst().text()));
    }
    keys.removeIf(key -> key.type().equals("none"));
    return keys;
  }

  /// Reading a huge value would stall the server, and be of no use.
  private List<RedisKey> smallEnough(List<RedisKey> keys) throws IOException {
    return forEach(
        forEach(keys, key -> server.send(key.lengthCommand())),
        _ -> {
          if (Numbers.toLong(server.read().getFirst()) > Value.MAX_BYTES) {
            throw new CommandException(RedisKey.TOO_LARGE);
          }
        });
  }

  private void requireLastingFields(RedisKey key) throws IOException {
    if (key.type().equals("hash")) {
      server.send(key.command("HKEYS"));
      List<Bytes> fields = server.read();
      List<Bytes> question = key.command("HPTTL FIELDS " + fields.size());
      question.addAll(fields);
      server.send(question);
      if (server.read().stream().anyMatch(millis -> Numbers.toLong(millis) >= 0)) {
        throw new CommandException("some of its fields expire, and here only whole keys do");
      }
    }
  }

  private void copy(List<RedisKey> keys) throws IOException {
    Instant asked = Instant.now();
    for (RedisKey key : keys) {
      server.send(key.command("PTTL"));
      server.send(key.readCommand());
    }
    forEach(
        keys,
        key -> {
          long millis = readTimeLeft();
          List<Bytes> content = server.read();
          if (millis >= -1 && !content.isEmpty()) {
            lines.write(
                key.line(
                        prefix,
                        content,
                        Optional.of(asked.plusMillis(millis)).filter(_ -> millis >= 0))
                    + "\n");
          }
        });
  }

  /// In milliseconds; -1 for ever, and -2 if the key is gone. An error ends the export, because the
  /// next reply would be taken for another key's.
  private long readTimeLeft() throws IOException {
    try {
      return Numbers.toLong(server.read().getFirst());
    } catch (CommandException error) {
      throw new IOException(error.getMessage(), error);
    }
  }

  /// Takes a step for each key, and returns those that it has not refused.
  private List<RedisKey> forEach(List<RedisKey> keys, Step step) throws IOException {
    List<RedisKey> passed = new ArrayList<>();
    for (RedisKey key : keys) {
      try {
        step.take(key);
        passed.add(key);
      } catch (CommandException | ProblemException refusal) {
        leftOut.add(key + ": " + OneLine.of(refusal.getMessage()));
      }
    }
    return passed;
  }
}
