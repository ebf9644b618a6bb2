package io.trefoil.simulation.workload;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.program.Program;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Commands, transactions and scripts of the Redis protocol, as its port sends them to the core.
///
/// Collections stay short, so that writes with an unknown outcome leave the checker few states. No
/// reply tells the time.
public final class RedisCalls {

  /// Its reply is released after use.
  private static final String LARGE = "x".repeat(5_000);

  private static final String LIMITER =
      "local n = redis.call('INCRBY', KEYS[1], ARGV[1])"
          + " if n > 900 then redis.call('DEL', KEYS[1]) end return n";
  private static final String UNLOCK =
      "if redis.call('GET', KEYS[1]) == ARGV[1]"
          + " then return redis.call('DEL', KEYS[1]) end return 0";

  /// It runs so long that others have to wait in the slow lane.
  private static final String SLOW =
      "for i = 1, 200000 do end return redis.call('GETSET', KEYS[1], ARGV[1])";

  private RedisCalls() {}

  /// A call of any kind.
  ///
  /// @param watched the condition of a transaction after WATCH
  /// @param ttlMillis for a lock; 0 if values must not expire
  static Operation.Call any(Key key, Condition watched, long ttlMillis, RandomGenerator random) {
    int number = random.nextInt(1, 1_000);
    String owner = "owner" + random.nextInt(2);
    var always = new Condition.Always();
    return switch (random.nextInt(16)) {
      case 0, 1 -> of(key, always, "INCR");
      case 2, 3 ->
          of(key, always, "SET " + owner + " NX" + (ttlMillis == 0 ? "" : " PX " + ttlMillis));
      case 4 -> of(key, always, "GETSET " + number + (random.nextBoolean() ? LARGE : ""));
      case 5 -> of(key, always, "GETDEL");
      case 6 -> of(key, always, "DEL", random.nextBoolean() ? "HSET a 1 b 2" : "RPUSH a b");
      case 7 -> of(key, always, "HINCRBY a " + number, "HGETALL");
      case 8 -> of(key, always, "HDEL a");
      case 9 -> of(key, always, "RPUSH " + number, "LTRIM -2 -1");
      case 10 -> of(key, always, "LPOP");
      case 11, 12 ->
          of(
              key,
              random.nextInt(4) == 0 ? new Condition.Absent() : watched,
              "GET",
              "SET " + number + " KEEPTTL",
              "INCR");
      case 13 -> script(key, LIMITER, Integer.toString(number));
      case 14 -> script(key, UNLOCK, owner);
      default -> script(key, SLOW, Integer.toString(number));
    };
  }

  /// Commands that take effect together.
  ///
  /// @param commands words between spaces, without the key, such as `INCRBY 2`
  public static Operation.Call of(Key key, Condition condition, String... commands) {
    return call(key, condition, Stream.of(commands).map(each -> words(key, each)).toList());
  }

  private static List<Bytes> words(Key key, String command) {
    var words = new ArrayList<>(List.of(command.split(" ")));
    words.add(1, key.text());
    return words.stream().map(Bytes::of).toList();
  }

  private static Operation.Call script(Key key, String source, String argument) {
    List<Bytes> words =
        Stream.of("EVAL", source, "1", key.text(), argument).map(Bytes::of).toList();
    return call(key, new Condition.Always(), List.of(words));
  }

  private static Operation.Call call(Key key, Condition condition, List<List<Bytes>> commands) {
    var program = new Program(Bytes.of(key.text()), commands, 2, 0, Value.MAX_BYTES);
    return new Operation.Call(key, program.encode(), condition);
  }
}
