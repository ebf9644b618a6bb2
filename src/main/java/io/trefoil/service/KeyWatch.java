package io.trefoil.service;

import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The watch of one caller, with the checks of rights and limits around [NodeFacade#watch]. The
/// protocol can pause it while a slow client catches up. It fails when the caller loses its rights.
/// Use it only on the event loop of the client's connection.
///
/// The first start counts as one operation against the caller's rate. A watch that resumes from an
/// earlier position makes the node send old values, and a client could repeat that without limit.
/// So each of these values counts against the rate, too.
public final class KeyWatch implements AutoCloseable {

  /// How often a watch without events checks the rights.
  private static final long CHECK_MILLIS = 2_000;

  private final KeyService service;
  private final Caller caller;
  private final WatchedKeys keys;
  private final String subject;
  private final boolean values;
  private final Budget.Hold place;
  private final Budget.Hold kept;
  private long keptBytes;

  /// The actions that end the current run, which lasts from [#start] to [#pause]. The identity of
  /// the list also identifies the run, so that late events of an earlier run can be dropped.
  private List<Runnable> run = List.of();

  /// When the first start was, until it is counted as a request.
  private OptionalLong beganNanos = OptionalLong.empty();

  private boolean isStarted;
  private boolean isCaughtUp;

  /// `replayed` is the number of old values that this run has delivered while catching up, and
  /// `counted` the number that was already counted against the rate. The node delivers old values
  /// again after a pause, and they should count only once.
  private int replayed;

  private int counted;

  KeyWatch(KeyService service, Caller caller, WatchedKeys keys, boolean values, Budget.Hold place) {
    this.service = service;
    this.caller = caller;
    this.keys = keys;
    this.subject =
        switch (keys) {
          case WatchedKeys.One(Key key) -> key.text();
          case WatchedKeys.WithPrefix(String prefix) -> TrafficRecorder.underPrefix(prefix);
        };
    this.values = values;
    this.place = place;
    this.kept = service.memory.answers().open(caller.client());
  }

  /// Starts the watch, or resumes it after a pause; see [NodeFacade#watch].
  ///
  /// @param watcher may throw a [ProblemException], which ends the watch
  /// @param failed is told why the watch has ended
  public void start(
      Optional<String> position,
      long timeoutMillis,
      Consumer<WatchEvent> watcher,
      Consumer<Problem> failed) {
    List<Runnable> own = new ArrayList<>();
    run = own;
    replayed = 0;
    Consumer<Runnable> guard =
        step -> {
          try {
            if (run == own) {
              caller.requireCurrent();
              step.run();
            }
          } catch (ProblemException refusal) {
            pause();
            failed.accept(refusal.problem());
          }
        };
    long timer = service.vertx.setPeriodic(CHECK_MILLIS, _ -> guard.accept(() -> {}));
    own.add(() -> service.vertx.cancelTimer(timer));
    Consumer<WatchEvent> guarded =
        event ->
            guard.accept(
                () -> {
                  recordTraffic(event);
                  count(event);
                  watcher.accept(event);
                });
    Supplier<Uni<Long>> begin =
        () -> service.node.watch(keys, position, values, timeoutMillis, guarded);
    Uni<Long> begun = isStarted ? begin.get() : service.atRate(caller, begin);
    beganNanos = isStarted ? beganNanos : OptionalLong.of(System.nanoTime());
    isStarted = true;
    begun
        .subscribe()
        .with(
            number -> {
              if (run == own) {
                own.add(() -> service.node.unwatch(number));
              } else {
                service.node.unwatch(number);
              }
            },
            failure ->
                guard.accept(
                    () -> {
                      if (failure instanceof ProblemException refusal) {
                        throw refusal;
                      }
                      watcher.accept(new WatchEvent.Failed(NodeFacade.whyUnanswered(failure)));
                    }));
  }

  /// The time until the watch begins is that of a request. Its events add only their bytes.
  private void recordTraffic(WatchEvent event) {
    if (beganNanos.isPresent()) {
      long micros = (System.nanoTime() - beganNanos.getAsLong()) / 1_000;
      beganNanos = OptionalLong.empty();
      service.traffic().count(caller, subject, 1, 0, micros);
    }
    if (event instanceof WatchEvent.Changed changed) {
      long bytes =
          changed.changes().stream().mapToLong(change -> change.key().bytes()).sum()
              + changed.records().values().stream().mapToLong(Record::valueBytes).sum();
      service.traffic().count(caller, subject, 0, bytes, 0);
    }
  }

  private void count(WatchEvent event) {
    isCaughtUp |=
        event instanceof WatchEvent.CaughtUp
            || event instanceof WatchEvent.Began began && !began.isResumed();
    if (!isCaughtUp && event instanceof WatchEvent.Changed changed) {
      replayed += changed.records().size();
      if (replayed > counted) {
        service.rates.count(caller.client(), replayed - counted, System.nanoTime());
        counted = replayed;
      }
    }
  }

  /// Whose watch it is.
  public Caller caller() {
    return caller;
  }

  /// Checks that changes of this size in bytes may be sent now; see [ClientMemory#admitAnswer].
  public void admit(long bytes) {
    service.memory.admitAnswer(caller.client(), bytes);
  }

  /// Takes memory for changes that are collected to be sent later. It is held until the watch is
  /// closed.
  ///
  /// @throws ProblemException if there is no room
  public void keep(long bytes) {
    boolean wasSmall = keptBytes <= ClientMemory.SMALL_BYTES;
    keptBytes += bytes;
    if (keptBytes > ClientMemory.SMALL_BYTES) {
      kept.grow(wasSmall ? keptBytes : bytes);
    }
  }

  /// Stops the events until the next [#start].
  public void pause() {
    run.forEach(Runnable::run);
    run = List.of();
  }

  @Override
  public void close() {
    pause();
    place.close();
    kept.close();
  }
}
