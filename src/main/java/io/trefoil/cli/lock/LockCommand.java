package io.trefoil.cli.lock;

import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OptionCheck;
import io.trefoil.cli.console.OutputOptions;
import io.trefoil.client.Trefoil;
import io.trefoil.files.FileErrors;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `trefoil lock`: runs a command while it holds a lock.
@Command(
    name = "lock",
    header = "Run a command while no other one with the same lock runs.",
    description =
        "Waits until the lock is free, and frees it when the command ends. If this process or its"
            + " machine dies, the lock is free after --ttl. The command finds a number in"
            + " TREFOIL_LOCK_TOKEN. Each later holder has a higher one, so a resource can refuse a"
            + " holder that was frozen and does not know that its time is over. The exit code is"
            + " that of the command.",
    footer = {
      "  trefoil lock nightly -- ./report.sh",
      "  trefoil lock leader --ttl 5 --wait 0 -- ./serve.sh   # give up if another one holds it"
    })
public final class LockCommand implements Callable<Integer> {

  /// The environment variable with the fencing token.
  static final String TOKEN = "TREFOIL_LOCK_TOKEN";

  private static final long STEP_MILLIS = 50;

  /// How long the command may take to stop, as a part of the lock's time. The lock counts as lost a
  /// quarter before its end, so everything has ended before another process can take it.
  private static final int STOP_PER_TTL = 20;

  /// How long a process that is told to stop tries to free its lock.
  private static final Duration LONGEST_RELEASE = Duration.ofSeconds(5);

  @Mixin private EndpointOptions nodes;

  /// An error is then printed as JSON. The results are those of the command that runs.
  @Mixin private OutputOptions output;

  @Parameters(index = "0", paramLabel = "NAME", description = "The name of the lock.")
  private String name;

  /// Tells which arguments stand behind `--`.
  @Spec private CommandSpec spec;

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "COMMAND",
      description = "The command with its arguments, after '--'.")
  private List<String> command;

  @Option(
      names = "--ttl",
      paramLabel = "SECONDS",
      defaultValue = "10",
      description =
          "How long the lock is held after the last sign of life, 1 to 3600. Default:"
              + " ${DEFAULT-VALUE}.")
  private int ttlSeconds;

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      defaultValue = "86400",
      description = "How long to wait for the lock. Default: ${DEFAULT-VALUE}.")
  private int waitSeconds;

  private final Console console;
  private volatile boolean isStopping;

  public LockCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws InterruptedException {
    OptionCheck.between("--ttl", ttlSeconds, 1, 3_600);
    OptionCheck.atLeast("--wait", waitSeconds, 0);
    checkSeparator();
    Duration ttl = Duration.ofSeconds(ttlSeconds);
    try (Trefoil client = nodes.client();
        Trefoil poller = nodes.client(LockClient.LONGEST_POLL)) {
      LockClient lock = new LockClient(client, poller, name, ttl);
      long deadline = System.nanoTime() + Duration.ofSeconds(waitSeconds).toNanos();
      Optional<LockClient.Held> held = lock.acquire(deadline);
      if (held.isEmpty()) {
        throw new CommandFailedException(ExitCode.REFUSED, "the lock is held by another process");
      }
      return run(lock, held.get(), ttl);
    } catch (IllegalArgumentException e) {
      throw new CommandFailedException(ExitCode.USAGE, "the name is not valid: " + e.getMessage());
    }
  }

  /// Without `--`, options of the command that runs would be taken for those of the lock.
  private void checkSeparator() {
    List<String> given = spec.commandLine().getParseResult().originalArgs();
    int separator = given.indexOf("--");
    if (separator < 0 || !given.subList(separator + 1, given.size()).equals(command)) {
      throw new CommandFailedException(ExitCode.USAGE, "write '--' before the command to run");
    }
  }

  private int run(LockClient lock, LockClient.Held held, Duration ttl) throws InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    builder.environment().put(TOKEN, Long.toString(held.token()));
    Duration patience = ttl.dividedBy(STOP_PER_TTL);
    CompletableFuture<Void> ended = new CompletableFuture<>();
    CompletableFuture<Void> released = new CompletableFuture<>();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stopBefore(ended, released)));
    try {
      Process process = builder.start();
      boolean isHeld = isHeldToTheEnd(process, new LockKeeper(lock, ttl, held.sinceNanos()));
      stop(withChildren(process), patience);
      ended.complete(null);
      if (!isHeld) {
        throw new CommandFailedException(
            ExitCode.REFUSED, "the lock " + name + " was lost, and the command was stopped");
      }
      lock.release();
      return process.waitFor();
    } catch (IOException e) {
      ended.complete(null);
      lock.release();
      throw new CommandFailedException(ExitCode.USAGE, FileErrors.sentence(e));
    } finally {
      ended.complete(null);
      released.complete(null);
    }
  }

  /// Lets this process end only when the command has ended and the lock is free, or when freeing it
  /// takes too long.
  private void stopBefore(CompletableFuture<Void> ended, CompletableFuture<Void> released) {
    isStopping = true;
    ended.join();
    released.completeOnTimeout(null, LONGEST_RELEASE.toMillis(), TimeUnit.MILLISECONDS).join();
  }

  /// Keeps the lock until the command ends. If this process is told to stop, it tells the command,
  /// which may take its time for that.
  ///
  /// @return false as soon as the lock is lost
  private boolean isHeldToTheEnd(Process process, LockKeeper keeper) throws InterruptedException {
    boolean isTold = false;
    while (!process.waitFor(STEP_MILLIS, TimeUnit.MILLISECONDS)) {
      if (isStopping && !isTold) {
        isTold = true;
        withChildren(process).forEach(ProcessHandle::destroy);
      }
      if (!keeper.keep()) {
        return false;
      }
    }
    return true;
  }

  private static List<ProcessHandle> withChildren(Process process) {
    return Stream.concat(process.descendants(), Stream.of(process.toHandle())).toList();
  }

  /// Stops processes. What does not end by itself is killed.
  private static void stop(List<ProcessHandle> all, Duration patience) {
    all.forEach(ProcessHandle::destroy);
    long end = System.nanoTime() + patience.toNanos();
    while (all.stream().anyMatch(ProcessHandle::isAlive) && System.nanoTime() < end) {
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
    }
    all.forEach(ProcessHandle::destroyForcibly);
  }
}
