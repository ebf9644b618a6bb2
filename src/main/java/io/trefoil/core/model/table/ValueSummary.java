package io.trefoil.core.model.table;

import io.trefoil.core.model.Value;

/// What a listing says of a value without sending it.
///
/// @param size its length in bytes
/// @param contentType its media type
public record ValueSummary(int size, String contentType) {

  /// The summary of a value.
  public static ValueSummary of(Value value) {
    return new ValueSummary(value.bytes().length, value.contentType());
  }
}
