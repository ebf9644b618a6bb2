package io.trefoil.core.map.council;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.map.protocol.MapMessage.Answered;
import io.trefoil.core.model.NodeId;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class AnsweredCommandsTest {

  private static final long VALID = Nonce.MAX_AGE.toNanos();

  private final AnsweredCommands commands = new AnsweredCommands();

  private int carriedOut;

  @Test
  void aCommandThatComesAgainGetsItsAnswerAndDoesNothing() {
    assertEquals(done(7), command(7, 0));
    assertEquals(done(7), command(7, VALID));
    assertEquals(1, carriedOut);
  }

  /// Otherwise one loop of commands makes the steward's memory grow.
  @Test
  void aCommandTooManyWaitsUntilAnotherIsForgotten() {
    for (int number = 1; number <= AnsweredCommands.MAX_COMMANDS; number++) {
      command(number, number);
    }

    assertEquals(Optional.empty(), command(0, VALID));
    assertEquals(AnsweredCommands.MAX_COMMANDS, carriedOut);
    assertEquals(done(5), command(5, VALID), "an old command keeps its answer");

    assertEquals(done(0), command(0, VALID + 2));
    assertEquals(AnsweredCommands.MAX_COMMANDS + 1, carriedOut);
  }

  private Optional<Answered> command(long number, long nanos) {
    return commands.answer(
        new NodeId(1),
        number,
        () -> {
          carriedOut++;
          return done(number);
        },
        nanos);
  }

  private static Optional<Answered> done(long number) {
    return Optional.of(new Answered(number, Optional.empty()));
  }
}
