package io.trefoil.cli.console;

import java.io.IOException;
import java.util.function.Consumer;

/// Handles signs that a load would misread its source. Each ends the load before the affected
/// records are written, or is only a warning with `--lossy`. No record is changed.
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
