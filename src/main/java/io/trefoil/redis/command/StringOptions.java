package io.trefoil.redis.command;

import io.trefoil.redis.Arguments;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.Slot;
import java.util.List;
import java.util.Optional;

/// The options of SET and GETEX: at most one condition, and at most one about the expiry.
final class StringOptions {
  /// The options that SET takes.
  static final List<String> OF_SET =
      List.of("NX", "XX", "IFEQ", "GET", "EX", "PX", "EXAT", "PXAT", "KEEPTTL");

  /// The options that GETEX takes.
  static final List<String> OF_GETEX = List.of("EX", "PX", "EXAT", "PXAT", "PERSIST");

  private final Arguments arguments;
  private String condition = "";
  private String expiry = "";
  private Optional<Bytes> expected = Optional.empty();
  private Optional<Bytes> amount = Optional.empty();
  private boolean returnsOld;

  /// Reads all arguments that are left.
  StringOptions(Arguments arguments, List<String> allowed) {
    this.arguments = arguments;
    while (arguments.hasNext()) {
      String option = arguments.next().upper();
      if (!allowed.contains(option) || (option.equals("IFEQ") && expected.isPresent())) {
        throw CommandException.syntax();
      }
      switch (option) {
        case "GET" -> returnsOld = true;
        case "NX", "XX" -> condition = only(condition, option);
        case "IFEQ" -> {
          condition = only(condition, option);
          expected = Optional.of(arguments.next());
        }
        case "KEEPTTL", "PERSIST" -> expiry = only(expiry, option);
        default -> {
          expiry = only(expiry, option);
          amount = Optional.of(arguments.next());
        }
      }
    }
  }

  private static String only(String earlier, String option) {
    if (!earlier.isEmpty() && !earlier.equals(option)) {
      throw CommandException.syntax();
    }
    return option;
  }

  boolean returnsOld() {
    return returnsOld;
  }

  boolean keepsExpiry() {
    return expiry.equals("KEEPTTL");
  }

  boolean persists() {
    return expiry.equals("PERSIST");
  }

  /// The new expiry, in milliseconds since 1970.
  Optional<Long> time(Slot slot) {
    return amount.map(digits -> ExpiryUnit.valueOf(expiry).positiveToTime(digits, slot, arguments));
  }

  boolean conditionHolds(Slot slot) {
    return switch (condition) {
      case "NX" -> !slot.exists();
      case "XX" -> slot.exists();
      case "IFEQ" -> slot.string().equals(expected);
      default -> true;
    };
  }
}
