package io.trefoil.cli.access;

import io.smallrye.config.ConfigValidationException;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.serve.StartFailure;
import io.trefoil.runtime.settings.InvalidSettingException;
import io.trefoil.runtime.settings.Replication;
import io.trefoil.runtime.settings.SettingsReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/// Checks the settings that the nodes of a cluster would have, before any is written.
final class NodeFiles {

  private static final List<String> PORTS =
      List.of("trefoil.peer.port", "quarkus.http.port", "trefoil.resp.port", "trefoil.health-port");

  private static final String DATA = "trefoil.node.data-dir";

  /// The setting that has taken each port and folder of a machine.
  private final Map<List<String>, String> taken = new HashMap<>();

  private NodeFiles() {}

  /// Both maps have the text of each node's `config/application.properties`.
  ///
  /// @throws CommandFailedException if a node would not start, or if the change would put two
  ///   replicas of a key on one machine
  static void check(Map<ClusterNode, String> before, Map<ClusterNode, String> after)
      throws IOException {
    var files = new NodeFiles();
    for (var each : after.entrySet()) {
      checkValues(each.getKey(), each.getValue());
      files.checkNeighbours(each.getKey(), parse(each.getValue()));
    }
    if (lacksMachines(after) && !lacksMachines(before)) {
      throw wrong(
          "several nodes on a machine need at least %d machines, one for each replica of a key, but the cluster would have %d"
              .formatted(replicas(after), machines(after)));
    }
  }

  private static boolean lacksMachines(Map<ClusterNode, String> texts) throws IOException {
    return machines(texts) < Math.min(texts.size(), replicas(texts));
  }

  private static long machines(Map<ClusterNode, String> texts) {
    return texts.keySet().stream().map(node -> node.host().address()).distinct().count();
  }

  private static int replicas(Map<ClusterNode, String> texts) throws IOException {
    String any = texts.values().stream().findFirst().orElse("");
    return parse(any).getProperty(Replication.KEY, "").strip().equals("5")
        ? 5
        : ClusterLayout.REPLICAS;
  }

  private static Properties parse(String text) throws IOException {
    var settings = new Properties();
    settings.load(new StringReader(text));
    return settings;
  }

  private static void checkValues(ClusterNode node, String text) {
    String start = "node " + node.name() + " would not start: ";
    try {
      SettingsReader.checkFile(Path.of("nodes", node.name(), ClusterFolder.SETTINGS), text);
    } catch (InvalidSettingException wrong) {
      throw wrong(start + wrong.getMessage());
    } catch (ConfigValidationException wrong) {
      throw wrong(start + String.join("; ", StartFailure.problems(wrong)));
    }
  }

  private void checkNeighbours(ClusterNode node, Properties settings) {
    for (String key : PORTS) {
      take(node, key, settings.getProperty(key, ""));
    }
    String folder = settings.getProperty(DATA, "");
    take(node, DATA, folder.startsWith("/") && !folder.contains("${") ? folder : "");
  }

  private void take(ClusterNode node, String key, String value) {
    String own = key + " of node " + node.name();
    String other =
        value.isBlank() ? null : taken.put(List.of(node.host().address(), value.strip()), own);
    if (other != null) {
      throw wrong("%s and %s would both be %s".formatted(other, own, value));
    }
  }

  private static CommandFailedException wrong(String message) {
    return new CommandFailedException(
        ExitCode.USAGE, message.replaceFirst("\\.$", "") + ". Nothing was written.");
  }
}
