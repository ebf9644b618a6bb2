package io.trefoil.redis.program;

import io.trefoil.core.model.Key;
import io.trefoil.redis.KeyName;

/// Where a client's keys are stored, and which of them it may use. It is called on the node's
/// thread.
public interface KeyAccess {
  /// The stored key for a name.
  ///
  /// @throws io.trefoil.redis.CommandException if the name is too long, or the client lacks the
  ///   right
  Key locate(KeyName name, boolean toWrite);
}
