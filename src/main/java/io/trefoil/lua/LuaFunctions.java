package io.trefoil.lua;

import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntBinaryOperator;
import java.util.logging.Logger;
import java.util.random.RandomGenerator;

/// The functions of `sandbox.lua` that are written in Java and do not touch a key: patterns, JSON,
/// binary formats, bit operations, random numbers and logging. One instance serves one script.
/// `sandbox.lua` has already checked the types of the arguments.
public final class LuaFunctions implements Sandbox.Host {

  private final StepMeter meter;
  private RandomGenerator random;

  /// @param random the source of `math.random`, until the script calls `math.randomseed`
  public LuaFunctions(StepMeter meter, RandomGenerator random) {
    this.meter = meter;
    this.random = random;
  }

  @Override
  public Object call(String function, List<Object> arguments) {
    Object first = arguments.isEmpty() ? null : arguments.getFirst();
    return switch (function) {
      case "charge" -> {
        meter.charge(((Double) first).longValue());
        yield null;
      }
      case "randomseed" -> {
        random = new SplittableRandom(((Double) first).longValue());
        yield null;
      }
      case "log" -> {
        Logger.getLogger("io.trefoil.lua").fine(() -> ((String) first).replaceAll("[^ -~]", "?"));
        yield null;
      }
      case "random" -> random.nextDouble();
      case "encode" -> new LuaJson(meter).encode(first);
      case "decode" -> new LuaJson(meter).decode((String) first);
      case "cmsgpack.pack" -> new LuaMessagePack(meter).pack(arguments);
      case "cmsgpack.unpack" ->
          results(
              new LuaMessagePack(meter)
                  .unpack((String) first, bits(arguments.get(1)), bits(arguments.get(2))));
      case "struct.size" -> new LuaStruct((String) first, meter).size();
      case "struct.pack" ->
          new LuaStruct((String) first, meter).pack(((LuaTable) arguments.get(1)).items());
      case "struct.unpack" ->
          results(
              new LuaStruct((String) first, meter)
                  .unpack((String) arguments.get(1), bits(arguments.get(2))));
      case "index" -> index((String) first, (String) arguments.get(1), bits(arguments.get(2)));
      case "matches" ->
          new LuaPattern((String) arguments.get(1), meter)
              .matches((String) first, bits(arguments.get(2)), bits(arguments.get(3)));
      case "tobit" -> (double) bits(first);
      case "bnot" -> (double) ~bits(first);
      case "bswap" -> (double) Integer.reverseBytes(bits(first));
      case "band" -> fold(arguments, (a, b) -> a & b);
      case "bor" -> fold(arguments, (a, b) -> a | b);
      case "bxor" -> fold(arguments, (a, b) -> a ^ b);
      case "lshift" -> (double) (bits(first) << bits(arguments.get(1)));
      case "rshift" -> (double) (bits(first) >>> bits(arguments.get(1)));
      case "arshift" -> (double) (bits(first) >> bits(arguments.get(1)));
      case "rol" -> (double) Integer.rotateLeft(bits(first), bits(arguments.get(1)));
      case "ror" -> (double) Integer.rotateRight(bits(first), bits(arguments.get(1)));
      default -> throw new IllegalArgumentException("no function: " + function);
    };
  }

  private static LuaTable results(List<?> values) {
    return new LuaTable(values, Collections.singletonMap("n", (double) values.size()));
  }

  /// The first position of `part` in `text` at or after the offset `from`, counted from 1 as in
  /// Lua; null if there is none.
  private Double index(String text, String part, int from) {
    for (int at = from; at + part.length() <= text.length(); at++) {
      if (part.isEmpty() || text.charAt(at) == part.charAt(0)) {
        meter.charge(1 + part.length() / 16);
        if (text.startsWith(part, at)) {
          return at + 1.0;
        }
      }
    }
    return null;
  }

  private static double fold(List<Object> numbers, IntBinaryOperator operator) {
    return numbers.stream().mapToInt(LuaFunctions::bits).reduce(operator).orElseThrow();
  }

  /// The lowest 32 bits of the nearest integer.
  private static int bits(Object number) {
    return (int) (long) Math.rint((Double) number);
  }
}
