package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message;
import io.trefoil.core.node.Write;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Observer;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A node that misses the opening of the cluster finishes no write of the restore afterwards. Each
/// node is the proposer of one key.
@Tag("simulation")
class LateRestoreTest {

  private static final Duration SOON = Duration.ofSeconds(30);
  private static final long PATIENT_MILLIS = 20_000;
  private static final int LATE = 2;

  private final Cluster cluster = new Cluster(WorldSettings.of(Seeds.any(), 3));
  private final List<Outcome> lateOutcomes = new ArrayList<>();
  private final List<Key> keys = new ArrayList<>();
  private long commands;

  /// How the late node misses the opening.
  enum Absence {
    CUT_OFF(new Fault.Split(List.of(List.of(0, 1), List.of(LATE))), new Fault.Heal()),
    FROZEN(new Fault.Pause(LATE), new Fault.Resume(LATE));

    @SuppressWarnings("ImmutableEnumChecker") // The faults are records of immutable lists.
    final List<Fault> faults;

    Absence(Fault begin, Fault end) {
      faults = List.of(begin, end);
    }
  }

  @BeforeEach
  void restore() {
    cluster.world.setAwaitsRestore(cluster.world.host(0), true);
    cluster.world.startAll();
    cluster.await(
        SOON,
        "all are ready",
        () -> IntStream.range(0, 3).allMatch(n -> cluster.node(n).isReady()));
    cluster.run(Duration.ofSeconds(5));
    for (int n = 0; keys.size() < 3; n++) {
      var key = new Key("key " + n);
      if (cluster.replicas(key).getFirst() == keys.size()) {
        keys.add(key);
      }
    }
    for (Outcome outcome : all(0, key -> ofRestore(put(key, "saved")))) {
      assertInstanceOf(Outcome.Done.class, outcome);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aKeyThatWasOverwrittenKeepsItsValue(Absence absence) {
    openWithout(absence, key -> put(key, "saved"));
    change(key -> put(key, "newer"));

    assertAfterReturn(absence, Optional.of(Cluster.value("newer")));
  }

  @ParameterizedTest
  @EnumSource
  void aKeyThatWasDeletedStaysDeleted(Absence absence) {
    openWithout(absence, key -> put(key, "saved"));
    change(Cluster::delete);

    assertAfterReturn(absence, Optional.empty());
  }

  @ParameterizedTest
  @EnumSource
  void aSecondRestoreWritesNothing(Absence absence) {
    openWithout(absence, key -> put(key, "of another backup"));

    assertAfterReturn(absence, Optional.of(Cluster.value("saved")));
  }

  @ParameterizedTest
  @EnumSource
  void aSecondRestoreDeletesNothing(Absence absence) {
    openWithout(absence, Cluster::delete);

    assertAfterReturn(absence, Optional.of(Cluster.value("saved")));
  }

  @Test
  void promisesFromBeforeTheOpeningLetNoWriteThrough() {
    keys.retainAll(List.of(keys.get(LATE)));
    cluster.world.observe(
        new Observer() {
          private boolean hasPrepared;

          @Override
          public void emitted(Host host, Effect<Envelope, Alarm, Write> effect, long nanos) {
            if (!hasPrepared
                && effect instanceof Effect.Send(_, Envelope envelope)
                && envelope.message() instanceof Message.OfRegister(RegisterMessage.Promised _)) {
              hasPrepared = true;
              cluster.world.after(Duration.ZERO, () -> cluster.world.apply(new Fault.Pause(LATE)));
            }
          }
        });
    ask(LATE, ofRestore(put(keys.getFirst(), "of another backup")), lateOutcomes);
    cluster.run(Duration.ofMillis(100));
    open();

    assertAfterReturn(Absence.FROZEN, Optional.of(Cluster.value("saved")));
  }

  @Test
  void votersThatKnowOfTheOpeningRefuseEveryBallotOfTheClosedCluster() {
    long closed = cluster.node(0).maps().epoch();

    open();

    var sets = cluster.node(0).map().orElseThrow().replicaSets();
    assertTrue(sets.stream().allMatch(set -> set.epoch() > closed));
  }

  private void openWithout(Absence absence, Function<Key, Operation> late) {
    cluster.world.apply(absence.faults.getFirst());
    keys.forEach(key -> ask(LATE, ofRestore(late.apply(key)), lateOutcomes));
    open();
  }

  private void open() {
    cluster.await(
        SOON,
        "the cluster is open",
        () -> {
          cluster.world.tell(
              cluster.world.host(0),
              new Notice.Commanded(new Command.Open(++commands, 0, List.of())));
          cluster.run(Duration.ofMillis(200));
          return IntStream.of(0, 1)
              .noneMatch(n -> cluster.node(n).map().orElseThrow().restoreState().isClosed());
        });
  }

  private void change(Function<Key, Operation> change) {
    for (Outcome outcome : all(0, key -> Request.of(change.apply(key)))) {
      assertInstanceOf(Outcome.Done.class, outcome);
    }
  }

  private void assertAfterReturn(Absence absence, Optional<Value> expected) {
    cluster.world.apply(absence.faults.getLast());
    cluster.run(SOON);

    for (int host = 0; host < 3; host++) {
      for (Outcome outcome : all(host, key -> Request.of(Cluster.get(key)))) {
        assertInstanceOf(Outcome.Found.class, outcome);
        assertEquals(expected, Cluster.found(outcome));
      }
    }
    var refusal = new Outcome.Invalid(ChangeResult.Cause.ALREADY_OPEN);
    assertEquals(Collections.nCopies(keys.size(), refusal), lateOutcomes);
    cluster.assertClean();
  }

  private List<Outcome> all(int host, Function<Key, Request> request) {
    List<Outcome> outcomes = new ArrayList<>();
    keys.forEach(key -> ask(host, request.apply(key), outcomes));
    cluster.await(SOON, "all are answered", () -> outcomes.size() == keys.size());
    return outcomes;
  }

  private void ask(int host, Request request, List<Outcome> outcomes) {
    assertTrue(
        cluster.world.ask(
            cluster.world.host(host),
            request.within(PATIENT_MILLIS),
            outcome -> outcomes.add(outcome.orElseThrow())));
  }

  private static Request ofRestore(Operation operation) {
    return Request.of(operation).asRestore(true);
  }

  private static Operation put(Key key, String value) {
    return Cluster.put(key, value, new Condition.Always());
  }
}
