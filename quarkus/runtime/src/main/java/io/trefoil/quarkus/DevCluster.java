package io.trefoil.quarkus;

import io.quarkus.dev.console.DevConsoleManager;
import io.trefoil.quarkus.runtime.TrefoilConfig;
import jakarta.inject.Singleton;
import java.util.function.BiConsumer;

/**
 * The nodes that Dev Services have started. Inject it into a {@code QuarkusTest} to make them fail.
 * All tests share the nodes, so call {@link #heal} after a test that has caused a fault.
 *
 * <p>Nodes count from 1. The methods block. They throw {@link IllegalArgumentException} if there is
 * no such node, and {@link IllegalStateException} if the node is in the wrong state or does not
 * come back in time.
 */
@Singleton
public final class DevCluster {
  /** The cluster lives in the class loader of the build, so only types of the JDK can reach it. */
  private final BiConsumer<String, Integer> commands;

  DevCluster(TrefoilConfig config) {
    commands = DevConsoleManager.getGlobal(String.join(",", config.endpoints().orElseThrow()));
    if (commands == null) {
      throw new IllegalStateException(
          "DevCluster needs the nodes of Dev Services, but quarkus.trefoil.endpoints names others");
    }
  }

  /** Kills a node with SIGKILL, like a crash. */
  public void kill(int node) {
    commands.accept("kill", node);
  }

  /** Stops a node gracefully with SIGTERM. */
  public void stop(int node) {
    commands.accept("stop", node);
  }

  /** Freezes a node. Its connections stay open, but it answers nothing. */
  public void pause(int node) {
    commands.accept("pause", node);
  }

  /** Lets a paused node continue. */
  public void resume(int node) {
    commands.accept("resume", node);
  }

  /** Stops a node if it is running, and starts it with the same address and data. */
  public void restart(int node) {
    commands.accept("restart", node);
  }

  /** Resumes paused nodes, starts those that are down, and waits until all are ready. */
  public void heal() {
    commands.accept("heal", 0);
  }
}
