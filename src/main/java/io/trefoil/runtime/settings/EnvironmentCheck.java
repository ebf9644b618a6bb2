package io.trefoil.runtime.settings;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Refuses environment variables that begin with `TREFOIL_` and name no setting. Quarkus refuses
/// misspelt settings everywhere else, but ignores them in the environment.
public final class EnvironmentCheck {

  private static final String PREFIX = "TREFOIL_";

  /// Variables of the command line and its launcher, and the usual name for an application's nodes.
  private static final Set<String> OTHERS =
      Set.of(
          "TREFOIL_CA",
          "TREFOIL_CERT",
          "TREFOIL_CONTEXT",
          "TREFOIL_ENDPOINT",
          "TREFOIL_ENDPOINTS",
          "TREFOIL_HEADER_FILE",
          "TREFOIL_JDK_PLACES",
          "TREFOIL_FENCING_TOKEN",
          "TREFOIL_TOKEN",
          "TREFOIL_TOKEN_FILE");

  /// What Kubernetes sets in every pod for a service whose name begins with "trefoil".
  private static final Pattern SERVICE_LINK =
      Pattern.compile(
          ".*_SERVICE_(HOST|PORT(_.*)?)|.*_PORT_\\d+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?");

  /// The value of the variable that it sets with only `_PORT` behind the name of the service.
  private static final Pattern SERVICE_ADDRESS = Pattern.compile("(tcp|udp|sctp)://.*");

  /// The index that makes a variable one element of a list.
  private static final Pattern INDEX = Pattern.compile("_\\d+_$");

  private EnvironmentCheck() {}

  /// Checks environment variables.
  ///
  /// @param variables values by name
  /// @throws InvalidSettingException for the first one that names no setting
  public static void check(Map<String, String> variables) {
    new TreeMap<>(variables)
        .forEach(
            (name, value) -> {
              // Settings are found in any case; Windows and some shells have small letters.
              String upper = name.toUpperCase(Locale.ROOT);
              if (upper.startsWith(PREFIX) && !isKnown(upper) && !isServiceLink(upper, value)) {
                throw new InvalidSettingException(
                    "The environment variable " + name, "names no setting" + suggestion(upper));
              }
            });
  }

  private static boolean isKnown(String name) {
    return OTHERS.contains(name)
        || Setting.ALL.stream()
            .map(Setting::variable)
            .anyMatch(INDEX.matcher(name).replaceFirst("")::equals);
  }

  private static boolean isServiceLink(String name, String value) {
    return SERVICE_LINK.matcher(name).matches()
        || name.endsWith("_PORT") && SERVICE_ADDRESS.matcher(value).matches();
  }

  private static String suggestion(String name) {
    return nearest(name).map(known -> "; the nearest one is " + known.variable()).orElse("");
  }

  /// The setting whose variable has the most similar name, if one is similar.
  static Optional<Setting> nearest(String name) {
    return Setting.ALL.stream()
        .filter(known -> distance(known.variable(), name) <= 2)
        .min(Comparator.comparingInt(known -> distance(known.variable(), name)));
  }

  /// How many characters must be inserted, deleted or replaced to make one text of the other.
  private static int distance(String one, String other) {
    int[] row = new int[other.length() + 1];
    Arrays.setAll(row, i -> i);
    for (int i = 1; i <= one.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j <= other.length(); j++) {
        int replaced = diagonal + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
      }
    }
    return row[other.length()];
  }
}
