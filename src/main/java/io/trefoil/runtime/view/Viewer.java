package io.trefoil.runtime.view;

import java.util.Optional;
import java.util.function.Predicate;

/// What the client that asks for a view may know.
///
/// @param mayRead whether it may read a key, or all keys with a prefix
/// @param seesClients whether it may know the names and addresses of other clients
public record Viewer(Predicate<String> mayRead, boolean seesClients) {

  Optional<String> key(String text) {
    return Optional.of(text).filter(mayRead);
  }

  Optional<String> client(String name) {
    return seesClients ? Optional.of(name) : Optional.empty();
  }
}
