package io.trefoil.simulation.history;

import io.trefoil.core.model.Key;
import io.trefoil.redis.KeyName;
import io.trefoil.redis.program.KeyAccess;
import java.util.List;

/// The keys that a simulated program may use, whether it names them or not.
public record KnownKeys(List<Key> keys) implements KeyAccess {
  @Override
  public Key locate(KeyName name, boolean toWrite) {
    return new Key(name.name().text());
  }
}
