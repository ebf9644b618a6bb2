package io.trefoil.cli.lock;

import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.client.Failures;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OptionCheck;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.HeldLock;
import io.trefoil.client.Lock;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TrefoilException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `trefoil lock`: runs a command while it holds a lock. `--json` is only for errors: the results
/// are those of the command that runs.
@Command(
    name = "lock",
    header = "Run a command while no other one with the same lock runs.",
    description =
        "Waits until the lock is free, and frees it when all processes of the command have ended."
            + " They are stopped if the lock is lost. If this process or its"
            + " machine dies, the lock is free after --ttl. The command finds a number in"
            + " TREFOIL_FENCING_TOKEN. Each later holder has a higher one, so a resource can refuse a"
            + " holder that was frozen and does not know that its time is over. The exit code is"
            + " that of the command.",
    exitCodeList = {
      " 2:usage error: an option, an argument or a file is wrong",
      " 69:the store still does not answer after --wait",
      " 75:the lock is still taken after --wait",
      " 76:the lock was lost, and the command was stopped",
      " 77:the store does not accept the request, such as for a wrong token",
      " 126:the command cannot be run",
      " 127:the command was not found"
    },
    footer = {
      "  trefoil lock nightly -- ./report.sh",
      "  trefoil lock leader --ttl 5 --wait 0 -- ./serve.sh   # give up if another one holds it"
    })
public final class LockCommand extends ResultCommand {

  /// The environment variable with the fencing token.
  static final String FENCING_TOKEN = "TREFOIL_FENCING_TOKEN";

  /// How long a process that is told to stop while it waits tries to leave the queue.
  private static final Duration MAX_LEAVE_TIME = Duration.ofSeconds(5);

  /// The exit code that a shell reports for a process that SIGTERM has ended.
  private static final int TERMINATED = 143;

  @Mixin private EndpointOptions nodes;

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
      description =
          "How long to wait for the lock, also through an outage. Default: ${DEFAULT-VALUE}.")
  private int waitSeconds;

  @Option(
      names = {"-E", "--conflict-exit-code"},
      paramLabel = "CODE",
      defaultValue = "" + LockFailure.TAKEN,
      description = "The exit code if the lock is still taken. Default: ${DEFAULT-VALUE}.")
  private int conflictCode;

  @Option(
      names = "--kill-after",
      paramLabel = "SECONDS",
      defaultValue = "30",
      description =
          "How long processes that the command leaves behind may take after SIGTERM."
              + " Default: ${DEFAULT-VALUE}.")
  private int killAfterSeconds;

  @Option(
      names = "--holder",
      paramLabel = "TEXT",
      description = "The value of the key locks/NAME meanwhile. Default: 'process PID on HOST'.")
  private String holder;

  @Override
  protected void run() {
    OptionCheck.between("--ttl", ttlSeconds, 1, 3_600);
    OptionCheck.atLeast("--wait", waitSeconds, 0);
    OptionCheck.atLeast("--kill-after", killAfterSeconds, 0);
    OptionCheck.between("--conflict-exit-code", conflictCode, 0, 255);
    checkSeparator();
    if (System.getProperty("os.name").startsWith("Windows")) {
      throw new CommandFailedException(ExitCode.USAGE, "'lock' needs Linux or macOS");
    }
    CompletableFuture<Void> left = interruptAtShutdown();
    try (Trefoil store = nodes.builder().build()) {
      Sessions sessions = Sessions.find();
      HeldLock held = acquire(lock(store));
      var run = new GuardedRun(sessions, held, Duration.ofSeconds(ttlSeconds));
      setExitCode(run.run(command, Duration.ofSeconds(killAfterSeconds)));
    } catch (LockFailure e) {
      if (isJson()) {
        console.print(document().put("detail", e.getMessage()).toString());
      }
      console.message(e.getMessage());
      setExitCode(e.exitCode());
    } catch (InterruptedException _) {
      setExitCode(TERMINATED); // The signal's own code takes precedence.
    } finally {
      left.complete(null);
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

  /// A signal ends the wait. The process then ends when the returned future is complete.
  private static CompletableFuture<Void> interruptAtShutdown() {
    var left = new CompletableFuture<Void>();
    Thread waiter = Thread.currentThread();
    Runnable leave =
        () -> {
          if (!left.isDone()) {
            waiter.interrupt();
            left.completeOnTimeout(null, MAX_LEAVE_TIME.toMillis(), TimeUnit.MILLISECONDS).join();
          }
        };
    Runtime.getRuntime().addShutdownHook(new Thread(leave));
    return left;
  }

  private Lock lock(Trefoil store) {
    try {
      Lock lock = store.lock(name).ttl(Duration.ofSeconds(ttlSeconds));
      return holder == null ? lock : lock.holder(holder);
    } catch (IllegalArgumentException e) {
      throw new CommandFailedException(ExitCode.USAGE, e.getMessage());
    }
  }

  private HeldLock acquire(Lock lock) throws LockFailure, InterruptedException {
    String taken = "another process holds the lock " + name + ", or is next to get it";
    try {
      return lock.onOutage(e -> console.message("still waiting for the lock: " + e.getMessage()))
          .tryAcquire(Duration.ofSeconds(waitSeconds))
          .orElseThrow(() -> new LockFailure(conflictCode, taken));
    } catch (TrefoilException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      int code = e.problem().isPassing() ? LockFailure.UNAVAILABLE : LockFailure.DENIED;
      throw new LockFailure(code, Failures.of(e.problem()).getMessage());
    }
  }
}
