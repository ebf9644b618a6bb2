package io.trefoil.redis.command;

import io.trefoil.redis.Arguments;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.Numbers;
import io.trefoil.redis.Slot;

/// The four ways to name the end of a value, called as the options of SET.
enum ExpiryUnit {
  EX(1_000, true),
  PX(1, true),
  EXAT(1_000, false),
  PXAT(1, false);

  private final long millis;
  private final boolean isRelative;

  ExpiryUnit(long millis, boolean isRelative) {
    this.millis = millis;
    this.isRelative = isRelative;
  }

  /// The time that an amount names, in milliseconds since 1970.
  long toTime(long amount, Slot slot, Arguments arguments) {
    try {
      return Math.addExact(Math.multiplyExact(amount, millis), origin(slot));
    } catch (ArithmeticException _) {
      throw invalid(arguments);
    }
  }

  /// The same for an amount that must be above 0.
  long positiveToTime(Bytes digits, Slot slot, Arguments arguments) {
    long amount = Numbers.toLong(digits);
    if (amount <= 0) {
      throw invalid(arguments);
    }
    return toTime(amount, slot, arguments);
  }

  /// The key's expiry in this unit, rounded. A locked value may have outlived its expiry.
  long amount(Slot slot) {
    return Long.divideUnsigned(
        Math.max(0, slot.expiresAtMillis() - origin(slot)) + millis / 2, millis);
  }

  private long origin(Slot slot) {
    return isRelative ? slot.nowMillis() : 0;
  }

  private static CommandException invalid(Arguments arguments) {
    return new CommandException("ERR invalid expire time in '" + arguments.command() + "' command");
  }
}
