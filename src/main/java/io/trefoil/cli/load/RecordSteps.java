package io.trefoil.cli.load;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.client.TimeLeft;
import io.trefoil.client.Operation;
import io.trefoil.client.Value;
import io.trefoil.client.http.KeyResult;
import io.trefoil.client.http.RequestProblem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// The two steps of `trefoil load`. Each sends its records in one request.
public final class RecordSteps {

  private RecordSteps() {}

  /// The judgement about the result of one operation.
  private record Verdict(RecordOutcome outcome, String reason) {

    static final Verdict DONE = new Verdict(RecordOutcome.DONE, "");

    /// An invalid request counts as refused, because repeating it cannot help.
    static Verdict of(RequestProblem problem) {
      RecordOutcome outcome =
          switch (problem.outcome()) {
            case REFUSED -> RecordOutcome.REFUSED;
            case UNKNOWN -> RecordOutcome.UNKNOWN;
            case NONE -> problem.isWorthRepeating() ? RecordOutcome.NONE : RecordOutcome.REFUSED;
          };
      return new Verdict(outcome, problem.detail());
    }
  }

  /// Decides what a result means for its line.
  private interface ResultCheck {
    Verdict verdictOf(RecordLine.Entry entry, KeyResult result);
  }

  /// Writes each record, and replaces any existing value.
  ///
  /// @param ttl how long values without an expiry live, such as `1h`; empty for ever
  public static RecordStep writing(
      Function<List<ObjectNode>, List<KeyResult>> client, Optional<String> ttl) {
    return step(
        client,
        entry -> {
          ObjectNode operation = Operation.put(entry.key().text(), Value.of(entry.value())).json();
          entry.contentType().ifPresent(type -> operation.put("contentType", type));
          entry
              .expires()
              .map(Instant::toEpochMilli)
              .map(TimeLeft::until)
              .ifPresentOrElse(
                  left -> operation.put("timeLeft", left),
                  () -> ttl.ifPresent(time -> operation.put("ttl", time)));
          return operation;
        },
        (_, result) ->
            switch (result) {
              case KeyResult.Done _ -> Verdict.DONE;
              case KeyResult.Failed(RequestProblem problem, _) -> Verdict.of(problem);
            });
  }

  /// Reads each record and compares it byte by byte.
  public static RecordStep verifying(Function<List<ObjectNode>, List<KeyResult>> client) {
    return step(
        client,
        entry -> Operation.get(entry.key().text()).json(),
        (entry, result) ->
            switch (result) {
              case KeyResult.Done done -> compared(entry, done);
              case KeyResult.Failed(RequestProblem problem, _)
                  when problem.name().equals("not-found") ->
                  new Verdict(RecordOutcome.MISSING, "the key has no value");
              case KeyResult.Failed(RequestProblem problem, _) -> Verdict.of(problem);
            });
  }

  private static RecordStep step(
      Function<List<ObjectNode>, List<KeyResult>> client,
      Function<RecordLine.Entry, ObjectNode> operation,
      ResultCheck check) {

    return entries -> {
      long started = System.nanoTime();
      List<ObjectNode> operations = entries.stream().map(operation).toList();
      List<KeyResult> results = client.apply(operations);
      long micros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - started);
      List<RecordResult> lines = new ArrayList<>(entries.size());
      for (int i = 0; i < entries.size(); i++) {
        RecordLine.Entry entry = entries.get(i);
        Verdict verdict = check.verdictOf(entry, results.get(i));
        int repetitions = results.get(i).repetitions();
        lines.add(
            new RecordResult(
                entry.number(),
                entry.key().text(),
                verdict.outcome(),
                verdict.reason(),
                repetitions,
                micros));
      }
      return lines;
    };
  }

  private static Verdict compared(RecordLine.Entry entry, KeyResult.Done done) {
    byte[] value = done.value();
    if (Arrays.equals(value, entry.value())) {
      return comparedProperties(entry, done.outcome());
    }
    String difference =
        String.format(
            "%s has %,d bytes, the file has %,d; the first difference is at byte %,d",
            done.answer().endpoint(),
            value.length,
            entry.value().length,
            Arrays.mismatch(value, entry.value()));
    return new Verdict(RecordOutcome.DIFFERENT, difference);
  }

  /// Compares what the file says besides the value. The moment of an expiry shifts with each copy.
  private static Verdict comparedProperties(RecordLine.Entry entry, JsonNode stored) {
    String type = stored.path("contentType").asText();
    if (!entry.contentType().orElse(type).equals(type)) {
      return new Verdict(RecordOutcome.DIFFERENT, "the stored media type is " + type);
    }
    return entry.expires().isPresent() && !stored.hasNonNull("expires")
        ? new Verdict(RecordOutcome.DIFFERENT, "the stored value never expires")
        : Verdict.DONE;
  }
}
