package io.trefoil.runtime.settings;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import io.trefoil.files.FileErrors;
import io.trefoil.files.TextFile;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/// A setting whose value can change while the node runs: the contents of a file, which is read
/// again after a change. It can also have a fixed value. If the file is wrong later, the value
/// stays.
public final class LiveSetting<T> implements Supplier<T> {

  private static final Logger LOG = Logger.getLogger(LiveSetting.class);
  private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

  /// The files that have a setting's value.
  ///
  /// @param key the setting that names them
  /// @param parser makes the value of all their lines, or throws an IllegalArgumentException with a
  ///   message
  private record Source<T>(String key, List<Path> paths, Function<List<String>, T> parser) {

    String path() {
      return paths.stream().map(Path::toString).collect(Collectors.joining(" and "));
    }

    List<String> lines() {
      List<String> all = new ArrayList<>();
      for (Path path : paths) {
        try {
          all.addAll(TextFile.read(path).lines().toList());
        } catch (IOException error) {
          throw new InvalidSettingException(
              key, "names " + path + ", which cannot be read: " + FileErrors.reason(error));
        }
      }
      return all;
    }

    T parse(List<String> lines) {
      try {
        return parser.apply(lines);
      } catch (IllegalArgumentException error) {
        throw new InvalidSettingException(key, "names " + path() + ": " + error.getMessage());
      }
    }
  }

  private final Optional<Source<T>> source;
  private volatile T value;

  @GuardedBy("this")
  private List<String> lines = List.of();

  /// The lines at the last look.
  @GuardedBy("this")
  private List<String> seen;

  /// What was last wrong with the file; empty if nothing is. It is logged once.
  private volatile String complaint = "";

  private LiveSetting(T value) {
    this.source = Optional.empty();
    this.value = value;
    this.seen = lines;
  }

  private LiveSetting(Source<T> source) {
    this.source = Optional.of(source);
    this.lines = source.lines();
    this.value = source.parse(lines);
    this.seen = lines;
  }

  /// A value that does not change.
  public static <T> LiveSetting<T> of(T value) {
    return new LiveSetting<>(value);
  }

  /// The value in a file.
  ///
  /// @param key the setting that names the file
  /// @param parser makes the value of the lines, or throws an IllegalArgumentException with a
  ///   message
  /// @throws InvalidSettingException if the file cannot be read or is wrong
  public static <T> LiveSetting<T> ofFile(String key, Path path, Function<List<String>, T> parser) {
    return ofFiles(key, List.of(path), parser);
  }

  /// The same for files that count only together. The parser gets the lines of all.
  public static <T> LiveSetting<T> ofFiles(
      String key, List<Path> paths, Function<List<String>, T> parser) {
    return new LiveSetting<>(new Source<>(key, paths, parser));
  }

  /// Shows in a metric whether the node goes on with an old value of a setting.
  public static void showFailure(String key, BooleanSupplier hasFailed) {
    Gauge.builder("trefoil.reload.failed", () -> hasFailed.getAsBoolean() ? 1 : 0)
        .description(
            "1 while a setting's source cannot be read again, so that its old value counts")
        .tag("setting", key)
        .register(Metrics.globalRegistry);
  }

  /// The present value.
  @Override
  public T get() {
    return value;
  }

  /// Looks for changes from now on.
  public void follow(Vertx vertx) {
    if (source.isPresent()) {
      showFailure(source.get().key(), () -> !complaint.isEmpty());
      vertx.setPeriodic(LOOK_AGAIN.toMillis(), _ -> vertx.executeBlocking(this::readAgain));
    }
  }

  /// Takes a changed file, when it looks the same for the second time: it may be half written.
  synchronized Void readAgain() {
    Source<T> file = source.orElseThrow();
    try {
      List<String> now = file.lines();
      boolean isWhole = now.equals(seen);
      seen = now;
      if (isWhole && !now.equals(lines)) {
        value = file.parse(now);
        lines = now;
        LOG.infof("%s was read again: %s", file.path(), value);
      }
      complaint = "";
    } catch (InvalidSettingException error) {
      complain(error.getMessage(), null);
    } catch (RuntimeException defect) {
      complain(file.path() + " was not read again: " + defect + ".", defect);
    }
    return null;
  }

  private void complain(String message, Throwable defect) {
    if (!message.equals(complaint)) {
      complaint = message;
      LOG.errorf(defect, "%s The node goes on with the last good one.", message);
    }
  }
}
