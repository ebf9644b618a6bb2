package io.trefoil.core.pacing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PacerTest {

  private final List<Effect<Void, WorkKind, Void>> effects = new ArrayList<>();
  private Pacer pacer = new Pacer(50, 1);
  private int clockMillis;

  @ParameterizedTest
  @CsvSource({"50, true, 30000", "10, true, 6000", "100, true, 60000", "10, false, 60000"})
  void anyKindAloneGetsTheWholeShare(int percent, boolean hasClients, int millis) {
    pacer = new Pacer(percent, 1);
    assertEquals(millis, workForAMinute(hasClients, WorkKind.SCRUB).get(WorkKind.SCRUB), 100.0);
  }

  @Test
  void allKindsDivideOneShareByUrgency() {
    workForAMinute(true, WorkKind.values());
    Map<WorkKind, Integer> millis = workForAMinute(true, WorkKind.values());

    assertEquals(30_000, millis.values().stream().mapToInt(each -> each).sum(), 200);
    assertTrue(millis.get(WorkKind.MISSING) > 15_000, millis::toString);
    assertTrue(millis.get(WorkKind.SCRUB) > 500, millis::toString);
  }

  @Test
  void comparisonsArePacedFromTheirBeginning() {
    pacer = new Pacer(10, 1);
    assertEquals(6_000, workForAMinute(true, WorkKind.DIFFERING).get(WorkKind.DIFFERING), 100.0);
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void votesCausePausesOnlyIfClientsWaitForThem(boolean areIgnored) {
    pacer.ignoreVotes(areIgnored);
    pacer.voted(at(0));
    pacer.worked(WorkKind.DIFFERING, 0, at(300));
    assertEquals(areIgnored, mayWork(WorkKind.DIFFERING, 300));
  }

  @Test
  void piecesThatOverlapCountOnce() {
    pacer.clientServed(at(0));
    pacer.worked(WorkKind.MISSING, 0, at(200));
    pacer.worked(WorkKind.MISSING, 0, at(300));

    assertFalse(mayWork(WorkKind.MISSING, 300));
    assertEquals(List.of(new Effect.Wake<>(WorkKind.MISSING, Duration.ofMillis(200))), effects);
  }

  @ParameterizedTest
  @CsvSource({"50, 900", "1, 4900"})
  void aStandstillIsNotFollowedByAsLongAPause(int percent, int pause) {
    pacer = new Pacer(percent, 1);
    pacer.clientServed(at(60_000));
    pacer.worked(WorkKind.MISSING, 0, at(60_000));
    pacer.clientServed(at(60_000 + pause - 1));

    assertFalse(mayWork(WorkKind.MISSING, 60_000 + pause - 1));
    assertTrue(mayWork(WorkKind.MISSING, 60_000 + pause));
  }

  /// The milliseconds that each kind gets, in pieces of 10.
  private Map<WorkKind, Integer> workForAMinute(boolean hasClients, WorkKind... kinds) {
    Map<WorkKind, Integer> worked = new EnumMap<>(WorkKind.class);
    for (int end = clockMillis + 60_000; clockMillis < end; clockMillis += 10) {
      int began = clockMillis;
      if (hasClients) {
        pacer.clientServed(at(began));
      }
      for (WorkKind kind : Stream.of(kinds).filter(each -> mayWork(each, began)).toList()) {
        pacer.worked(kind, at(began).nanos(), at(began + 10));
        worked.merge(kind, 10, Integer::sum);
      }
    }
    return worked;
  }

  private boolean mayWork(WorkKind kind, long millis) {
    return pacer.mayWork(kind, kind, new Turn<Void, WorkKind, Void>(at(millis), effects::add));
  }

  private static Now at(long millis) {
    return new Now(millis * 1_000_000, millis);
  }
}
