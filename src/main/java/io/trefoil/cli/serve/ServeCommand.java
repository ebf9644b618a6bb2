package io.trefoil.cli.serve;

import io.quarkus.runtime.ApplicationLifecycleManager;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OptionCheck;
import io.trefoil.cli.console.ProcessExit;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.runtime.host.NodeLauncher;
import io.trefoil.runtime.settings.InvalidSettingException;
import io.trefoil.runtime.settings.SeedResolver;
import io.trefoil.runtime.settings.SettingsSource;
import io.trefoil.runtime.settings.UnknownNames;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `trefoil serve`: runs one node in this process.
@Command(
    name = "serve",
    header = "Run one node in this process.",
    description =
        "Runs until Ctrl-C or SIGTERM. Every setting can be given as -Dname=value, as an"
            + " environment variable (trefoil.node.name is TREFOIL_NODE_NAME), or in"
            + " config/application.properties.",
    footer = {
      "  trefoil serve",
      "  trefoil serve --name a --seeds 10.0.0.1:7400,10.0.0.2:7400,10.0.0.3:7400 \\",
      "    -Dtrefoil.peer.keys-file=peer-keys -Dtrefoil.security.tokens=tokens",
      "  trefoil serve -Dtrefoil.storage.engine=memory"
    })
@SuppressWarnings("UnusedMethod") // picocli calls the methods that have @Option.
public final class ServeCommand extends ResultCommand {

  /// With `--json`, standard output has nothing but the document.
  private static final List<String> LOG_TO_STANDARD_ERROR =
      List.of(
          "quarkus.log.console.stderr",
          "quarkus.log.handler.console.\"operations\".stderr",
          "quarkus.log.handler.console.\"audit\".stderr");

  private final Map<String, String> settings = new LinkedHashMap<>();

  @Option(
      names = "--name",
      order = 1,
      paramLabel = "NAME",
      description = "This node's name (trefoil.node.name). Default: the host name.")
  private void name(String name) {
    settings.put("trefoil.node.name", name);
  }

  @Option(
      names = "--seeds",
      order = 2,
      paramLabel = "HOST:PORT,...",
      description =
          "The founding nodes, including this one. All nodes need the same list"
              + " (trefoil.cluster.seeds).%nDefault: this node only.")
  private void seeds(String seeds) {
    settings.put("trefoil.cluster.seeds", seeds);
  }

  @Option(
      names = "--http-port",
      order = 3,
      paramLabel = "PORT",
      description = "The port for clients (quarkus.http.port). Default: 8080, with TLS 8443.")
  private void httpPort(int port) {
    settings.put("quarkus.http.port", Integer.toString(port));
  }

  @Option(
      names = "--peer-port",
      order = 4,
      paramLabel = "PORT",
      description = "The port for other nodes, UDP and TCP (trefoil.peer.port). Default: 7400.")
  private void peerPort(int port) {
    settings.put("trefoil.peer.port", Integer.toString(port));
  }

  @Option(
      names = "--resp-port",
      order = 5,
      paramLabel = "PORT",
      description = "The port for Redis clients (trefoil.resp.port). Default: none.")
  private void respPort(int port) {
    settings.put("trefoil.resp.port", Integer.toString(port));
  }

  @Option(
      names = "--data",
      order = 6,
      paramLabel = "DIR",
      description =
          "The folder for the node's identity and data (trefoil.node.data-dir). Default: data.")
  private void data(String folder) {
    settings.put("trefoil.node.data-dir", folder);
  }

  @Option(
      names = "--tls-cert",
      order = 7,
      paramLabel = "FILE",
      description = "The node's certificate (trefoil.tls.cert). Clients then need TLS.")
  private void tlsCert(String file) {
    settings.put("trefoil.tls.cert", file);
  }

  @Option(
      names = "--tls-key",
      order = 8,
      paramLabel = "FILE",
      description = "Its private key (trefoil.tls.key). Default: in the certificate's file.")
  private void tlsKey(String file) {
    settings.put("trefoil.tls.key", file);
  }

  @Option(
      names = "-D",
      order = 9,
      paramLabel = "NAME=VALUE",
      description = "Any setting, by its full name. Can be repeated.")
  private void setting(Map<String, String> given) {
    settings.putAll(given);
  }

  @Option(
      names = "--stop-with",
      hidden = true,
      paramLabel = "PID",
      description = "Stop when the process with this id ends.")
  private Long stopWith;

  @Override
  protected void run() {
    OptionCheck.noSecret(settings);
    if (isJson()) {
      LOG_TO_STANDARD_ERROR.forEach(name -> System.setProperty(name, "true"));
    }
    settings.forEach(System::setProperty);
    try {
      SettingsSource.check();
      PlannedHeap.ensure();
    } catch (InvalidSettingException wrong) {
      throw new CommandFailedException(ExitCode.REFUSED, wrong.getMessage());
    } catch (ConfigurationException wrong) {
      throw new CommandFailedException(
          ExitCode.REFUSED, SettingsSource.withLine(wrong.getMessage()));
    }
    UnknownNames.collect();
    SeedResolver.disableJavaCache();
    if (stopWith != null) {
      stopWithProcess(stopWith);
    }
    String[] arguments = isJson() ? new String[] {ServeApplication.JSON} : new String[0];
    Quarkus.run(ServeApplication.class, this::ended, arguments);
  }

  /// Ends this process when another one has ended or does not exist.
  private static void stopWithProcess(long pid) {
    ProcessHandle.of(pid)
        .ifPresentOrElse(
            process -> process.onExit().thenRun(() -> System.exit(ExitCode.OK.code())),
            () -> System.exit(ExitCode.OK.code()));
  }

  private void ended(int code, Throwable thrown) {
    if (thrown != null) {
      StartFailure.print(console, thrown, isJson());
    }
    if (code == NodeLauncher.RESTART && mayRestart()) {
      ProcessRestart.with(List.of(), Map.of());
    }
    ProcessExit.with(code);
  }

  /// A signal that arrived while the node was stopping must still end the process.
  private static boolean mayRestart() {
    return LaunchMode.current() == LaunchMode.NORMAL
        && !ApplicationLifecycleManager.isVmShuttingDown();
  }
}
