package io.trefoil.simulation.workload;

import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.program.Program;
import io.trefoil.redis.program.ProgramCodec;
import io.trefoil.redis.program.ProgramTransaction;
import io.trefoil.simulation.history.KnownKeys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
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

  /// Which of its arguments it uses as a key depends on the value of its only declared key.
  private static final String INDIRECT =
      "local other = ARGV[1 + redis.call('INCR', KEYS[1]) % 2]"
          + " return redis.call('GETSET', other, ARGV[3])";

  private static final String PEEK = "return redis.call('MGET', KEYS[1], ARGV[1], ARGV[2])";

  private RedisCalls() {}

  /// Commands or a script on some of these keys.
  public static Operation.Transaction onSeveral(List<Key> keys, RandomGenerator random) {
    List<String> some = random.ints(3, 0, keys.size()).mapToObj(i -> keys.get(i).text()).toList();
    String a = some.get(0);
    String b = some.get(1);
    String c = some.get(2);
    String number = Integer.toString(random.nextInt(1, 1_000));
    List<List<String>> commands =
        switch (random.nextInt(10)) {
          case 0 ->
              List.of(List.of(random.nextBoolean() ? "MSET" : "MSETNX", a, number, b, number));
          case 1 -> List.of(List.of("MGET", a, b, c));
          case 2 -> List.of(List.of("DEL", a, b));
          case 3 -> List.of(List.of(random.nextBoolean() ? "RENAME" : "COPY", a, b));
          case 4 -> List.of(List.of("DECRBY", a, number), List.of("INCRBY", b, number));
          case 5 -> List.of(List.of("RPUSH", a, number), List.of("RPOPLPUSH", a, b));
          case 6 -> List.of(List.of("EVAL_RO", PEEK, "1", a, b, c));
          case 7 -> List.of(List.of("EVAL", SLOW, "2", a, b, number));
          default -> List.of(List.of("EVAL", INDIRECT, "1", a, b, c, number));
        };
    return transaction(keys, commands);
  }

  /// Commands as one transaction, which uses no other keys than these.
  public static Operation.Transaction transaction(List<Key> keys, List<List<String>> commands) {
    Program program =
        Program.of(commands.stream().map(words -> words.stream().map(Bytes::of).toList()).toList());
    List<Key> named =
        program.commands().stream()
            .flatMap(
                words ->
                    Program.COMMANDS.find(words.getFirst()).orElseThrow().keys().in(words).stream())
            .map(name -> new Key(name.text()))
            .toList();
    return new ProgramTransaction(
        program, named, Collections.emptyMap(), new KnownKeys(keys), false);
  }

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
    return new Operation.Call(
        key,
        ProgramCodec.encode(Program.of(commands), Optional.of(Bytes.of(key.text()))),
        condition);
  }
}
