package io.trefoil.cli.console;

import java.io.IOException;
import java.util.function.Consumer;

/// Decides what becomes of signs that a source is not what the user takes it for. A doubt never
/// changes a record: it ends the load before the doubtful records are written, or it is accepted.
///
/// @param warnings is told of the doubts that are accepted
public record Doubts(boolean areAccepted, Consumer<String> warnings) {

  /// Ends the reading, unless doubts are accepted.
  ///
  /// @param remedy what the user can do if the doubt is right
  public void raise(String doubt, String remedy) throws IOException {
    if (!areAccepted) {
      throw new IOException("%s; %s, or add --lossy to load it as it is".formatted(doubt, remedy));
    }
    warnings.accept(doubt);
  }
}
