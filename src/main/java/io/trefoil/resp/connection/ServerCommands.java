package io.trefoil.resp.connection;

import static io.trefoil.redis.CommandGroup.CONNECTION;

import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.CommandGroup;
import io.trefoil.redis.CommandSpec;
import io.trefoil.redis.KeyPositions;
import io.trefoil.redis.Reply;
import io.trefoil.redis.program.Program;
import io.trefoil.resp.ErrorReplies;
import io.trefoil.resp.PortCommand;
import io.trefoil.service.StoredKeys;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.ConfigProvider;

/// The commands that describe the server. To a client, each node is a single Redis that takes
/// writes.
public final class ServerCommands {

  private static final int MAX_NAMES = 1_000;

  /// The version by which libraries choose their commands.
  static final String REDIS_VERSION = "7.2.4";

  private static final Set<String> ALL_SECTIONS = Set.of("ALL", "DEFAULT", "EVERYTHING");

  private final Map<String, PortCommand> table;

  /// The commands of a server with this table, by name. It may be filled later.
  public ServerCommands(Map<String, PortCommand> table) {
    this.table = table;
  }

  /// All of them.
  public List<PortCommand> commands() {
    return List.of(
        PortCommand.local("INFO", -1, CONNECTION, (_, words) -> info(words)),
        PortCommand.local("TIME", 1, CONNECTION, (_, _) -> time()),
        // They allow and forbid stale reads, and no read here is stale.
        PortCommand.local("READONLY", 1, CONNECTION, (_, _) -> Reply.OK),
        PortCommand.local("READWRITE", 1, CONNECTION, (_, _) -> Reply.OK),
        PortCommand.local("CONFIG", -2, CONNECTION, (_, words) -> config(words)),
        PortCommand.local("COMMAND", -1, CONNECTION, (_, words) -> command(words)));
  }

  private static Reply info(List<Bytes> words) {
    String version =
        ConfigProvider.getConfig().getValue("quarkus.application.version", String.class);
    String sections =
        """
        # Server
        redis_version:%s
        redis_mode:standalone
        server_name:trefoil
        trefoil_version:%s

        # Memory
        maxmemory_policy:noeviction

        # Persistence
        loading:0

        # Replication
        role:master
        connected_slaves:0

        # Cluster
        cluster_enabled:0
        """
            .formatted(REDIS_VERSION, version);
    List<String> asked = words.stream().skip(1).map(Bytes::upper).toList();
    boolean wantsAll = asked.isEmpty() || !Collections.disjoint(asked, ALL_SECTIONS);
    return new Reply.Verbatim(
        Arrays.stream(sections.split("(?<=\n)\n"))
            .filter(section -> wantsAll || asked.contains(title(section)))
            .collect(Collectors.joining("\n"))
            .replace("\n", "\r\n"));
  }

  private static String title(String section) {
    return section.substring(2, section.indexOf('\n')).toUpperCase(Locale.ROOT);
  }

  private static Reply time() {
    Instant now = Instant.now();
    return Reply.bulks(List.of(Bytes.of(now.getEpochSecond()), Bytes.of(now.getNano() / 1_000)));
  }

  private static Reply config(List<Bytes> words) {
    if (!words.get(1).is("GET")) {
      throw NotOffered.because(
          "CONFIG " + ErrorReplies.quoted(words.get(1)),
          "a node has none of the settings of Redis, and sends no keyspace events");
    }
    if (words.size() < 3) {
      throw CommandException.arity("config|get");
    }
    return new Reply.MapOf(
        words.stream().anyMatch(word -> word.is("DATABASES"))
            ? List.of(Reply.of("databases"), Reply.of(Integer.toString(StoredKeys.DATABASES)))
            : List.of());
  }

  /// Without COMMAND DOCS, redis-cli shows its own help texts.
  private Reply command(List<Bytes> words) {
    List<Bytes> names = words.subList(Math.min(2, words.size()), words.size());
    String subcommand = words.size() == 1 ? "INFO" : words.get(1).upper();
    if (!names.isEmpty() && (subcommand.equals("COUNT") || subcommand.equals("LIST"))) {
      throw CommandException.arity("command");
    }
    if (names.size() > MAX_NAMES) {
      throw CommandException.tooMany("COMMAND", MAX_NAMES, "names");
    }
    return switch (subcommand) {
      case "COUNT" -> Reply.of(table.size());
      case "LIST" -> new Reply.Array(table.keySet().stream().map(ServerCommands::lower).toList());
      case "INFO" ->
          new Reply.Array(
              (names.isEmpty() ? table.keySet().stream() : names.stream().map(Bytes::upper))
                  .map(name -> table.containsKey(name) ? describe(table.get(name)) : Reply.NULL)
                  .toList());
      default -> throw NotOffered.subcommand(words, "COUNT, LIST and INFO");
    };
  }

  /// Name, arity, flags, first key, last key, distance of keys, and four lists that are empty here.
  private static Reply describe(PortCommand command) {
    Optional<CommandSpec> spec =
        Program.COMMANDS
            .find(Bytes.of(command.name()))
            .filter(each -> each.group() != CommandGroup.SCRIPT);
    KeyPositions keys = spec.map(CommandSpec::keys).orElse(new KeyPositions(0, 0, 0, 0));
    Reply none = Reply.array();
    return Reply.array(
        lower(command.name()),
        Reply.of(command.arity()),
        new Reply.SetOf(
            spec.map(each -> new Reply.Status(each.writes() ? "write" : "readonly")).stream()
                .toList()),
        Reply.of(keys.first()),
        Reply.of(keys.last()),
        Reply.of(keys.step()),
        none,
        none,
        none,
        none);
  }

  private static Reply lower(String name) {
    return Reply.of(name.toLowerCase(Locale.ROOT));
  }
}
