package io.trefoil.runtime.view;

/// The release of this program.
public final class Release {

  /// As in pom.xml.
  public static final String VERSION = "0.1.0-SNAPSHOT";

  private Release() {}
}
