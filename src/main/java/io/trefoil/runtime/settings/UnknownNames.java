package io.trefoil.runtime.settings;

import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.logging.Logger;

/// Refuses a name in the [SettingsFile] that begins with `quarkus.` and that Quarkus does not know.
/// Quarkus has no list of its names, and tells of an unknown one only by a warning in its log.
public final class UnknownNames {

  private static final Set<String> NAMES = new ConcurrentSkipListSet<>();

  private UnknownNames() {}

  /// Begins to collect the warnings. To be called before Quarkus starts.
  public static void collect() {
    Logger.getLogger("io.quarkus.config")
        .setFilter(
            warning -> {
              if (warning.getMessage().startsWith("Unrecognized configuration key")) {
                NAMES.add(String.valueOf(warning.getParameters()[0]));
              }
              return true;
            });
  }

  /// To be called when Quarkus has started.
  ///
  /// @throws InvalidSettingException if the file has one of the names
  public static void check() {
    for (String name : NAMES) {
      var wrong = new InvalidSettingException(name, "is not a setting; check its spelling");
      if (!SettingsSource.withLine(wrong.getMessage()).equals(wrong.getMessage())) {
        throw wrong;
      }
    }
  }
}
