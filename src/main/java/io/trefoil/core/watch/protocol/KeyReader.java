package io.trefoil.core.watch.protocol;

import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import java.util.function.Consumer;

/// Reads keys as a client of this node does.
@FunctionalInterface
public interface KeyReader {

  /// Starts a read. `client` gets the outcome exactly once, possibly before this method returns.
  void read(Request request, Consumer<Outcome> client);
}
