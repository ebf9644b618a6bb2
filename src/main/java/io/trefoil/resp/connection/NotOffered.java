package io.trefoil.resp.connection;

import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.resp.ErrorReplies;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Says why a command of Redis is not offered.
public final class NotOffered {

  static final String NO_MESSAGES =
      "this port tells of no commands or changes; HTTP clients can watch keys (/v1/watch)";

  /// From a reason to the names of its commands.
  private static final Map<String, String> COMMANDS =
      Map.of(
          NO_MESSAGES,
          "MONITOR",
          "no command waits for another client",
          "BLPOP BRPOP BLMOVE BLMPOP BRPOPLPUSH BZPOPMIN BZPOPMAX BZMPOP",
          "few applications use it; a script can do the same",
          "MSETEX LCS SORT SORT_RO",
          "there are no streams, bitmaps, HyperLogLogs or geographic indexes",
          "XADD XACK XAUTOCLAIM XCLAIM XDEL XGROUP XINFO XLEN XPENDING XRANGE XREAD"
              + " XREADGROUP XREVRANGE XSETID XTRIM SETBIT GETBIT BITCOUNT BITPOS BITFIELD"
              + " BITFIELD_RO PFADD PFCOUNT PFMERGE PFDEBUG PFSELFTEST GEOADD GEODIST GEOHASH"
              + " GEOPOS GEORADIUS GEORADIUS_RO GEORADIUSBYMEMBER GEORADIUSBYMEMBER_RO GEOSEARCH"
              + " GEOSEARCHSTORE BITOP",
          "only whole keys expire",
          "HEXPIRE HPEXPIRE HEXPIREAT HPEXPIREAT HEXPIRETIME HPEXPIRETIME HTTL HPTTL"
              + " HPERSIST HGETEX HSETEX",
          "every node serves all keys; connect as to a single server, or to sentinels",
          "CLUSTER ASKING REPLICAOF SLAVEOF FAILOVER SYNC PSYNC REPLCONF",
          "a majority of its replicas has each write before the reply; for backups, use"
              + " 'trefoil backup'",
          "WAIT WAITAOF SAVE BGSAVE BGREWRITEAOF LASTSAVE DUMP RESTORE RESTORE-ASKING MIGRATE",
          "operators use the command 'trefoil', its tokens, and /q/metrics",
          "ACL DEBUG LATENCY MEMORY MODULE OBJECT SHUTDOWN SLOWLOG COMMANDLOG LOLWUT",
          "there are no stored functions; use EVAL",
          "FUNCTION FCALL FCALL_RO",
          "a database can only be walked key by key; use SCAN",
          "RANDOMKEY SWAPDB");

  private static final Map<String, String> REASONS = new HashMap<>();

  static {
    COMMANDS.forEach(
        (reason, names) -> List.of(names.split(" ")).forEach(name -> REASONS.put(name, reason)));
  }

  private NotOffered() {}

  /// The error for a command that is not in the table.
  public static CommandException command(List<Bytes> words) {
    String name = words.getFirst().upper();
    if (REASONS.containsKey(name)) {
      return because(name, REASONS.get(name));
    }
    return new CommandException(
        "ERR unknown command "
            + ErrorReplies.quoted(words.getFirst())
            + ", with args beginning with: "
            + words.stream()
                .skip(1)
                .limit(3)
                .map(word -> ErrorReplies.quoted(word) + " ")
                .collect(Collectors.joining()));
  }

  static CommandException because(String command, String reason) {
    return new CommandException("ERR " + command + " is not offered by Trefoil: " + reason);
  }

  /// The error for an unknown subcommand.
  public static CommandException subcommand(List<Bytes> words, String offered) {
    return new CommandException(
        "ERR unknown subcommand %s. Of %s, Trefoil offers %s."
            .formatted(ErrorReplies.quoted(words.get(1)), words.getFirst().upper(), offered));
  }
}
