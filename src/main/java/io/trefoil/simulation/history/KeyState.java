package io.trefoil.simulation.history;

import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import java.util.Optional;

/// What a key holds at one point of an order.
///
/// @param value empty if the key is absent
/// @param version the highest version so far
/// @param isUnnamed whether the value is from a change with an unknown outcome, and no call has
///   named its version yet. That may be any higher one
record KeyState(Optional<Value> value, ExpiryWindow expiry, Version version, boolean isUnnamed) {

  static final KeyState NEVER_WRITTEN =
      new KeyState(Optional.empty(), ExpiryWindow.NEVER, Version.NONE, false);

  /// After the value was deleted, or has expired.
  KeyState absent() {
    return new KeyState(Optional.empty(), ExpiryWindow.NEVER, version, false);
  }

  /// After a write whose version is not known yet.
  KeyState holding(Value next, ExpiryWindow until) {
    return new KeyState(Optional.of(next), until, version, true);
  }

  /// The same under a new version; empty if that is not higher.
  Optional<KeyState> risingTo(Version next) {
    return next.compareTo(version) > 0
        ? Optional.of(new KeyState(value, expiry, next, false))
        : Optional.empty();
  }

  /// The same if it has a value of this version; empty if it cannot have.
  Optional<KeyState> named(Version name) {
    return isUnnamed
        ? risingTo(name)
        : Optional.of(this).filter(_ -> value.isPresent() && version.equals(name));
  }

  /// The same after a call has shown this record; empty if none can. Refusals, listings and watches
  /// show only the version.
  Optional<KeyState> showing(Optional<Record> shown) {
    if (shown.isEmpty()) {
      return Optional.of(this).filter(_ -> value.isEmpty());
    }
    Record record = shown.get();
    if (record.value().isEmpty()) {
      return named(record.version());
    }
    return named(record.version())
        .filter(_ -> value.equals(record.value()))
        .flatMap(_ -> expiry.showing(record.expiresAtMillis()))
        .map(until -> new KeyState(value, until, record.version(), false));
  }
}
