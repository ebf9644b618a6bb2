package io.trefoil.cli.access;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.files.PropertiesText;
import io.trefoil.runtime.settings.Setting;
import java.io.IOException;
import java.util.Set;
import java.util.regex.Pattern;

/// A setting that all nodes of a cluster have. If it is a port, the nodes of one machine get
/// consecutive ones.
///
/// @param value empty if no node has the setting
record SharedSetting(String key, String value) {

  /// What tells nodes apart, or follows from them.
  private static final Pattern OWN =
      Pattern.compile(
          "trefoil\\.(cluster\\.(name|seeds)|node\\.(name|zone|machine)|peer\\.(advertise|host|port))"
              + "|quarkus\\.http\\.(host|port)");

  private static final Set<String> PORTS = Set.of("trefoil.resp.port", "trefoil.health-port");

  private static final Set<String> NEEDED =
      Set.of("trefoil.peer.keys-file", "trefoil.security.tokens", "trefoil.tls.cert");

  private static final String PORT = "[1-9][0-9]{0,4}";
  private static final int MAX_PORT = 65_536 - ClusterNode.MAX_PER_MACHINE;

  /// Reads `KEY=VALUE`.
  ///
  /// @throws CommandFailedException if it is malformed, or not a setting that nodes can share
  static SharedSetting parse(String text) {
    String[] parts = text.split("=", 2);
    if (parts.length < 2 || text.chars().anyMatch(Character::isISOControl)) {
      throw wrong("takes KEY=VALUE, in one line");
    }
    var setting = new SharedSetting(parts[0].strip(), parts[1].strip());
    if (!Setting.exists(setting.key) && !setting.key.matches("quarkus\\.[\\w.\"-]+")) {
      throw wrong("names '" + setting.key + "', which is not a setting; check its spelling");
    }
    if (setting.isOwn()) {
      throw wrong("cannot change " + setting.key + ", which 'trefoil init' chooses");
    }
    if (setting.value.isEmpty() && NEEDED.contains(setting.key)) {
      throw wrong("cannot remove " + setting.key + ", without which the cluster would not work");
    }
    if (PORTS.contains(setting.key)
        && !setting.value.isEmpty()
        && (!setting.isPort() || Integer.parseInt(setting.value) > MAX_PORT)) {
      throw wrong("needs a port from 1 to " + MAX_PORT + " for " + setting.key);
    }
    return setting;
  }

  /// Whether `trefoil init` chooses it.
  boolean isOwn() {
    return OWN.matcher(key).matches();
  }

  /// The setting of a node that comes this many places later on its machine.
  SharedSetting shifted(int places) {
    return isPort() ? new SharedSetting(key, "" + (Integer.parseInt(value) + places)) : this;
  }

  private boolean isPort() {
    return PORTS.contains(key) && value.matches(PORT);
  }

  /// The text of a file with this setting.
  PropertiesText in(PropertiesText text) throws IOException {
    return text.with(key, value);
  }

  private static CommandFailedException wrong(String predicate) {
    return new CommandFailedException(ExitCode.USAGE, "--set " + predicate);
  }
}
