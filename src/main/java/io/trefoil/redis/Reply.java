package io.trefoil.redis;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// What a command answers, in the types of RESP3. RESP2 gets the nearest type that it has.
public sealed interface Reply {
  /// Done.
  Reply OK = new Status("OK");

  /// No value.
  Reply NULL = new Null();

  /// No array.
  Reply NULL_ARRAY = new NullArray();

  /// One line of text.
  record Status(String text) implements Reply {}

  /// An error.
  ///
  /// @param text begins with a code, such as `ERR`
  record Failure(String text) implements Reply {}

  /// A whole number.
  record Int(long value) implements Reply {}

  /// A byte string.
  record Bulk(Bytes bytes) implements Reply {}

  /// A double; in RESP2 its digits.
  record Real(double value) implements Reply {}

  /// True or false; in RESP2 1 or 0.
  record Bool(boolean value) implements Reply {}

  /// No value.
  record Null() implements Reply {}

  /// No array. Only RESP2 tells it from [Null].
  record NullArray() implements Reply {}

  /// Replies in order.
  record Array(List<? extends Reply> items) implements Reply {}

  /// A set; in RESP2 an array.
  record SetOf(List<? extends Reply> items) implements Reply {}

  /// A map; in RESP2 a flat array.
  ///
  /// @param items key, value, key, value
  record MapOf(List<? extends Reply> items) implements Reply {}

  /// An array of arrays of two; in RESP2 a flat array.
  ///
  /// @param items first, second, first, second
  record Pairs(List<? extends Reply> items) implements Reply {}

  /// A message or a confirmation of pub/sub; in RESP2 an array.
  record Push(List<? extends Reply> items) implements Reply {}

  /// Several replies to one command.
  record Several(List<? extends Reply> items) implements Reply {}

  /// Text for people; in RESP2 a byte string.
  record Verbatim(String text) implements Reply {}

  /// A reply that is already in the client's protocol.
  record Encoded(Bytes bytes) implements Reply {
    /// The text of a status or an error, or the digits of an integer.
    public String line() {
      return new String(bytes.array(), 1, bytes.length() - 3, StandardCharsets.UTF_8);
    }
  }

  /// An integer.
  static Reply of(long number) {
    return new Int(number);
  }

  /// The integer 1 or 0.
  static Reply of(boolean isTrue) {
    return new Int(isTrue ? 1 : 0);
  }

  /// A byte string.
  static Reply of(Bytes bytes) {
    return new Bulk(bytes);
  }

  /// A byte string of UTF-8.
  static Reply of(String text) {
    return new Bulk(Bytes.of(text));
  }

  /// A byte string, or null.
  static Reply of(Optional<Bytes> bytes) {
    return bytes.isPresent() ? new Bulk(bytes.get()) : NULL;
  }

  /// An array.
  static Reply array(Reply... items) {
    return new Array(List.of(items));
  }

  /// An array of byte strings.
  static Reply bulks(Collection<Bytes> items) {
    return new Array(items.stream().map(Bulk::new).toList());
  }
}
