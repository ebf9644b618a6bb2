package io.trefoil.cli.recovery;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.OtherVersion;
import io.trefoil.core.model.Version;
import picocli.CommandLine.Parameters;

/// Names one value on the command line, as `trefoil recovery list` prints it.
final class OtherVersionParameters {

  @Parameters(index = "0", paramLabel = "KEY", description = "The key that it was written to.")
  private Key key;

  @Parameters(
      index = "1",
      paramLabel = "VERSION",
      description = "Its version, from 'trefoil recovery list'.")
  private Version version;

  /// The key that it is kept under.
  Key place() {
    return new OtherVersion(key, version).place();
  }

  @Override
  public String toString() {
    return key + " " + version;
  }
}
