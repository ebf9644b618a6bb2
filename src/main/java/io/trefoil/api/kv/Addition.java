package io.trefoil.api.kv;

import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.service.problem.ProblemException;
import java.util.Optional;
import java.util.function.Function;

/// Reads the arguments `add`, `min` and `max`.
///
/// @param kind what the arguments are, such as `field`, for error messages
/// @param arguments gives the text of an argument by its name
record Addition(String kind, Function<String, Optional<String>> arguments) {
  static final String MIN = "min";
  static final String MAX = "max";

  /// @throws ProblemException naming the argument that is wrong
  Operation.Add parse(Key key, int maxBytes, Condition condition) {
    long min = number(MIN, Long.MIN_VALUE);
    long max = number(MAX, Long.MAX_VALUE);
    if (min > max) {
      throw ProblemException.badRequest(
          "The %s min is %d, which is above max (%d).".formatted(kind, min, max));
    }
    return new Operation.Add(key, number("add", 0), maxBytes, condition, min, max);
  }

  private long number(String name, long otherwise) {
    Optional<String> text = arguments.apply(name);
    try {
      return text.map(Long::parseLong).orElse(otherwise);
    } catch (NumberFormatException _) {
      throw ProblemException.badRequest(
          "The %s %s is '%s'; it must be a whole number of 64 bits."
              .formatted(kind, name, text.orElseThrow()));
    }
  }
}
