package io.trefoil.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Notice;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CommandTrackerTest {

  private static final long LONG_MILLIS = 60_000;

  @Test
  void aCommandAboveTheLimitEndsAtOnceWithoutAnAnswer() {
    Vertx vertx = Vertx.vertx();
    try {
      List<Notice> given = new ArrayList<>();
      CommandTracker commands = new CommandTracker(vertx, given::add, 0);
      for (int i = 0; i < CommandTracker.MAX_PENDING; i++) {
        commands.survey(-1, false, LONG_MILLIS, _ -> {});
      }
      CompletableFuture<Optional<Event.Surveyed>> answer = new CompletableFuture<>();

      commands.survey(-1, false, LONG_MILLIS, answer::complete);

      assertEquals(Optional.empty(), answer.join());
      assertEquals(CommandTracker.MAX_PENDING, given.size());
    } finally {
      vertx.close().toCompletionStage().toCompletableFuture().join();
    }
  }
}
