package io.trefoil.core.register.quorum;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.clock.RttEstimator;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.register.protocol.RoundId;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class VoterWindowsTest {

  private static final long MILLI = 1_000_000;
  private static final NodeId VOTER = new NodeId(2);
  private static final NodeId OTHER = new NodeId(3);

  private final VoterWindows windows = new VoterWindows(new NodeId(1), new RttEstimator());

  @Test
  void aBurstDoesNotFillTheWindowUntilItIsOverdue() {
    IntStream.range(0, 100).forEach(question -> send(VOTER, question, 0));
    assertFalse(windows.isFull(VOTER));

    send(VOTER, 100, 150);
    assertTrue(windows.isFull(VOTER));

    IntStream.rangeClosed(0, 100).forEach(question -> answer(VOTER, question, 160));
    assertFalse(windows.isFull(VOTER));
    assertTrue(windows.isBehind(VOTER));
    windows.sweep(1_200 * MILLI);
    assertFalse(windows.isBehind(VOTER));
  }

  @Test
  void aVoterThatIsAsSlowAsTheOthersIsNotBehind() {
    for (int round = 0; round < 20; round++) {
      for (NodeId voter : new NodeId[] {VOTER, OTHER}) {
        for (int question = 0; question < 20; question++) {
          send(voter, question, round * 400L);
        }
        for (int question = 0; question < 20; question++) {
          answer(voter, question, (round + 1) * 400L);
        }
      }
      windows.sweep((round + 1) * 400L * MILLI);
    }

    assertFalse(windows.isBehind(VOTER));
  }

  @Test
  void aQuestionIsLostOnlyIfItIsOvertakenOrTheVoterFallsSilent() {
    IntStream.range(0, 3).forEach(question -> send(VOTER, question, question));

    answer(VOTER, 0, 100);
    assertFalse(windows.seemsLost(VOTER, id(1), 110 * MILLI));
    assertTrue(windows.seemsLost(VOTER, id(1), 1_000 * MILLI));

    answer(VOTER, 2, 120);
    assertTrue(windows.seemsLost(VOTER, id(1), 130 * MILLI));
  }

  @Test
  void onlyAVoterThatWasSlowMayBeSilentForLong() {
    send(VOTER, 0, 0);
    send(OTHER, 0, 790);
    answer(VOTER, 0, 800);
    answer(OTHER, 0, 800);

    assertTrue(windows.showsLife(VOTER, 2_500 * MILLI, 3_000 * MILLI));
    assertFalse(windows.showsLife(VOTER, 4_500 * MILLI, 5_000 * MILLI));
    assertFalse(windows.showsLife(OTHER, 850 * MILLI, 900 * MILLI));
  }

  @Test
  void anAnswerThatNobodyAskedForIsNoSignOfLife() {
    send(VOTER, 0, 0);
    answer(VOTER, 1, 10);

    assertFalse(windows.showsLife(VOTER, 0, 20 * MILLI));
  }

  private void send(NodeId voter, int question, long millis) {
    windows.sent(voter, id(question), 0, millis * MILLI);
  }

  private void answer(NodeId voter, int question, long millis) {
    windows.answered(voter, id(question), millis * MILLI);
  }

  private static RoundId id(int question) {
    return new RoundId(question, 1);
  }
}
