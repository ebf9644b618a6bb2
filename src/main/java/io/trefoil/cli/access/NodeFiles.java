package io.trefoil.cli.access;

import io.smallrye.config.ConfigValidationException;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.serve.StartFailure;
import io.trefoil.files.PropertiesText;
import io.trefoil.runtime.settings.InvalidSettingException;
import io.trefoil.runtime.settings.Replication;
import io.trefoil.runtime.settings.SettingsReader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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
  static void check(
      Map<ClusterNode, PropertiesText> before, Map<ClusterNode, PropertiesText> after) {
    var files = new NodeFiles();
    for (var each : after.entrySet()) {
      checkValues(each.getKey(), each.getValue().toString());
      files.checkNeighbours(each.getKey(), each.getValue());
    }
    if (lacksMachines(after) && !lacksMachines(before)) {
      throw wrong(
          "several nodes on a machine need at least %d machines, one for each replica of a key, but the cluster would have %d"
              .formatted(replicas(after), machines(after)));
    }
  }

  private static boolean lacksMachines(Map<ClusterNode, PropertiesText> texts) {
    return machines(texts) < Math.min(texts.size(), replicas(texts));
  }

  private static long machines(Map<ClusterNode, PropertiesText> texts) {
    return texts.keySet().stream().map(node -> node.host().address()).distinct().count();
  }

  /// The replication factor, as the first node's file has it.
  private static int replicas(Map<ClusterNode, PropertiesText> texts) {
    boolean hasFive =
        texts.values().stream().limit(1).anyMatch(any -> any.get(Replication.KEY).equals("5"));
    return hasFive ? 5 : ClusterLayout.REPLICAS;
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

  private void checkNeighbours(ClusterNode node, PropertiesText settings) {
    for (String key : PORTS) {
      take(node, key, settings.get(key));
    }
    String folder = settings.get(DATA);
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
