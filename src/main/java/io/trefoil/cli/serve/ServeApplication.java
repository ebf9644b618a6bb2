package io.trefoil.cli.serve;

import io.quarkus.arc.Unremovable;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.QuarkusApplication;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.runtime.host.NodeLauncher;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.trefoil.runtime.settings.UnknownNames;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;

/// Starts the node, prints when it is ready, and keeps the process running until it is stopped. If
/// the log is JSON, nothing else is printed, because programs read the output.
@Singleton
@Unremovable
public class ServeApplication implements QuarkusApplication {

  /// The argument for output in JSON.
  static final String JSON = "--json";

  private final NodeLauncher launcher;
  private final NodeFacade node;
  private final WarmUp warmUp;
  private final boolean jsonLog;

  /// An application for this process's node.
  @Inject
  ServeApplication(
      NodeLauncher launcher, NodeFacade node, WarmUp warmUp, TrefoilSettings settings) {
    this.warmUp = warmUp;
    this.launcher = launcher;
    this.node = node;
    this.jsonLog = settings.log().json();
  }

  @Override
  public int run(String... arguments) {
    UnknownNames.check();
    warmUp.start();
    launcher.start();
    boolean json = List.of(arguments).contains(JSON);
    if (json || !jsonLog) {
      ReadinessReporter reporter = new ReadinessReporter(node, Console.ofThisProcess(), json);
      Thread.ofVirtual().name("readiness-reporter").start(reporter::awaitReady);
    }
    Quarkus.waitForExit();
    return ExitCode.OK.code();
  }
}
