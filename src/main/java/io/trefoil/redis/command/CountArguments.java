package io.trefoil.redis.command;

import io.trefoil.redis.Arguments;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.Numbers;

/// The counts that commands on collections take.
final class CountArguments {
  private CountArguments() {}

  /// Takes a number that is 0 or more.
  static long natural(Arguments arguments) {
    return natural(arguments, "value is out of range, must be positive");
  }

  /// The same with another error.
  static long natural(Arguments arguments, String error) {
    long count = Numbers.parseLong(arguments.next()).orElse(-1);
    if (count < 0) {
      throw new CommandException("ERR " + error);
    }
    return count;
  }

  /// Takes a number that is 1 or more.
  static long positive(Arguments arguments, String name) {
    long count = Numbers.parseLong(arguments.next()).orElse(0);
    if (count < 1) {
      throw new CommandException("ERR " + name + " should be greater than 0");
    }
    return count;
  }

  /// Takes the number after LIMIT, of which 0 means no limit.
  static long limit(Arguments arguments) {
    long limit = natural(arguments, "LIMIT can't be negative");
    return limit == 0 ? Long.MAX_VALUE : limit;
  }

  /// Takes a number that can be negated.
  static long signed(Arguments arguments) {
    long count = arguments.nextLong();
    if (count == Long.MIN_VALUE) {
      throw new CommandException(
          "ERR value is out of range, value must between "
              + -Long.MAX_VALUE
              + " and "
              + Long.MAX_VALUE);
    }
    return count;
  }

  /// Whether one argument is left. More are an error.
  static boolean isGiven(Arguments arguments) {
    if (arguments.remaining() > 1) {
      throw CommandException.syntax();
    }
    return arguments.hasNext();
  }
}
