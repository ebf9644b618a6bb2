package io.trefoil.cli.recovery;

import io.trefoil.cli.keys.KeyConverter;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.OtherVersion;
import io.trefoil.core.model.Version;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/// Names one value on the command line, as `trefoil recovery list` prints it.
final class OtherVersionParameters {

  @Parameters(
      index = "0",
      paramLabel = "KEY",
      converter = KeyConverter.class,
      description = "The key that it was written to.")
  private Key key;

  @Parameters(
      index = "1",
      paramLabel = "VERSION",
      converter = VersionConverter.class,
      description = "Its version, from 'trefoil recovery list'.")
  private Version version;

  /// Reads a version from the command line.
  static final class VersionConverter implements ITypeConverter<Version> {

    @Override
    public Version convert(String text) {
      try {
        return Version.parse(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }

  /// The key that it is kept under.
  Key place() {
    return new OtherVersion(key, version).place();
  }

  @Override
  public String toString() {
    return key + " " + version;
  }
}
