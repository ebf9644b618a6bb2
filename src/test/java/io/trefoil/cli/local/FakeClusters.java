package io.trefoil.cli.local;

import io.trefoil.Ports;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Clusters of fake node processes on free ports.
public final class FakeClusters {

  private FakeClusters() {}

  /// The command line of a fake node.
  public static NodeCommandLine program() {
    try {
      String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
      Path classes =
          Path.of(
              FakeNodeProcess.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      return new NodeCommandLine(
          List.of(java, "-Xshare:auto", "-cp", classes.toString(), FakeNodeProcess.class.getName()),
          true);
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  /// A plan for fake nodes with one behaviour.
  public static LocalPlan plan(int size, Path folder, String behaviour) {
    Map<String, String> settings = Map.of("behaviour", behaviour);
    return new LocalPlan(
        size, folder, Ports.free(size, 1), Ports.free(size, 10), Ports.free(size, 1), settings);
  }
}
