package io.trefoil.core.model.table;

import io.trefoil.core.model.Value;
import java.util.Optional;

/// What a listing says of a value.
///
/// @param size its length in bytes
/// @param sent its media type, with all of its bytes or with none
public record ValueSummary(int size, Value sent) {

  /// The summary of a value, without its bytes.
  public static ValueSummary of(Value value) {
    return new ValueSummary(value.bytes().length, value).withoutContent();
  }

  /// The value's media type.
  public String contentType() {
    return sent.contentType();
  }

  /// The whole value; empty if the listing has left its bytes out.
  public Optional<Value> value() {
    return sent.bytes().length == size ? Optional.of(sent) : Optional.empty();
  }

  /// The same summary without the value's bytes.
  public ValueSummary withoutContent() {
    return new ValueSummary(size, new Value(new byte[0], contentType()));
  }
}
