package io.trefoil.cli.load;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.client.TimeLeft;
import io.trefoil.client.Operation;
import io.trefoil.client.RequestProblem;
import io.trefoil.client.Value;
import io.trefoil.client.http.KeyResult;
import io.trefoil.client.http.Throttle;
import io.trefoil.client.http.Transport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;

/// The steps that write records to a cluster, or compare them with it. Each step sends its group as
/// one batch. The client retries the operations that failed, until its retry timeout is over; see
/// [Transport#batch(List, boolean, Throttle)].
public final class RecordSteps {

  /// The reason of a record that is done, and has replaced a value.
  static final String REPLACED = "the key had a value";

  /// An entity tag that no value has.
  private static final String NO_VERSION = "dry-run";

  private final Transport transport;
  private final Throttle throttle;
  private final boolean repeatsUnknown;

  /// What the result of an operation means for its record.
  private record Verdict(RecordOutcome outcome, String reason) {

    static final Verdict DONE = new Verdict(RecordOutcome.DONE, "");
    static final Verdict OVER_A_VALUE = new Verdict(RecordOutcome.DONE, REPLACED);
    static final Verdict KEPT = new Verdict(RecordOutcome.KEPT, "the key has a value");

    /// The verdict on an answer that needs no further look: done, or failed with its problem.
    static Verdict of(KeyResult answer) {
      return problemOf(answer)
          .map(problem -> new Verdict(RecordOutcome.of(problem), problem.detail()))
          .orElse(DONE);
    }
  }

  /// Steps for one cluster.
  ///
  /// @param throttle learns how fast the cluster answers
  /// @param repeatsUnknown false to give each write an Idempotency-Key, so that it takes effect
  ///   only once. True to retry writes without one, which is safe only if no other client writes
  ///   the same keys
  public RecordSteps(Transport transport, Throttle throttle, boolean repeatsUnknown) {
    this.throttle = throttle;
    this.transport = transport;
    this.repeatsUnknown = repeatsUnknown;
  }

  /// Writes each record, and replaces any existing value.
  ///
  /// @param ttl how long values without an expiry of their own live, such as `1h`; empty for ever
  public RecordStep overwriting(Optional<String> ttl) {
    return step(entry -> put(entry, ttl), (_, answer) -> Verdict.of(answer));
  }

  /// Writes each record whose key has no value. The other records are [RecordOutcome#KEPT].
  public RecordStep creating() {
    return creating(Optional.empty());
  }

  /// The same with a time to live, as for [#overwriting].
  RecordStep creating(Optional<String> ttl) {
    return step(
        entry -> put(entry, ttl).put("ifNoneMatch", "*"),
        (_, answer) ->
            failedWith("precondition-failed", answer) ? Verdict.KEPT : Verdict.of(answer));
  }

  /// Like [#overwriting], but tells which records have [#REPLACED] a value. The answer to a plain
  /// write does not say that, so each key is first created, and overwritten only if that fails.
  RecordStep replacing(Optional<String> ttl) {
    RecordStep overwriting =
        step(
            entry -> put(entry, ttl),
            (_, answer) ->
                answer instanceof KeyResult.Done ? Verdict.OVER_A_VALUE : Verdict.of(answer));
    return followed(creating(ttl), RecordOutcome.KEPT, overwriting);
  }

  /// Like [#planning], but only for the records that a node would accept. The node has its own
  /// limits and knows the token's rights, so it gets each write, with a condition that never holds.
  RecordStep rehearsing(Optional<String> ttl, ConflictPolicy policy) {
    RecordStep trying =
        new RecordSteps(transport, throttle, true)
            .step(
                entry -> put(entry, ttl).put("ifMatch", NO_VERSION).without("idempotencyKey"),
                (_, answer) ->
                    failedWith("precondition-failed", answer) ? Verdict.DONE : Verdict.of(answer));
    return followed(trying, RecordOutcome.DONE, planning(policy));
  }

  /// A step that takes the records with one outcome through a second step.
  public static RecordStep followed(RecordStep first, RecordOutcome outcome, RecordStep second) {
    return entries -> {
      List<RecordResult> results = first.apply(entries);
      List<RecordLine.Entry> again =
          IntStream.range(0, entries.size())
              .filter(i -> results.get(i).outcome() == outcome)
              .mapToObj(entries::get)
              .toList();
      if (again.isEmpty()) {
        return results;
      }
      Iterator<RecordResult> later = second.apply(again).iterator();
      return results.stream().map(each -> each.outcome() == outcome ? later.next() : each).toList();
    };
  }

  /// Reads each key, and gives the result that a write would have under a policy.
  RecordStep planning(ConflictPolicy policy) {
    return step(
        entry -> Operation.get(entry.key().text()).json(),
        (entry, answer) -> {
          if (!(answer instanceof KeyResult.Done stored)) {
            return failedWith("not-found", answer) ? Verdict.DONE : Verdict.of(answer);
          }
          Verdict comparison = compare(entry, stored);
          return switch (policy) {
            case OVERWRITE -> Verdict.OVER_A_VALUE;
            case KEEP -> Verdict.KEPT;
            case REFUSE -> comparison.equals(Verdict.DONE) ? Verdict.KEPT : comparison;
          };
        });
  }

  /// Deletes the key of each record. A key that has no value counts as deleted.
  public RecordStep deleting() {
    return step(
        entry -> Transport.named(Operation.delete(entry.key().text()).json()),
        (_, answer) -> failedWith("not-found", answer) ? Verdict.DONE : Verdict.of(answer));
  }

  /// Reads each key, and compares the value byte by byte, and the media type if the record has one.
  /// A record is [RecordOutcome#DONE] if both are equal.
  public RecordStep comparing() {
    return reading(RecordSteps::compare);
  }

  /// Like [#comparing], but if the record expires, the stored value must expire too. The two times
  /// are not compared, because an expiry shifts a little whenever a record is copied.
  RecordStep comparingWithExpiry() {
    return reading(RecordSteps::compareWithExpiry);
  }

  /// Like [#comparingWithExpiry], but the stored value must also not expire if the record does not.
  public RecordStep comparingExactly() {
    return reading(
        (entry, stored) ->
            entry.expires().isEmpty() && stored.outcome().hasNonNull("expires")
                ? new Verdict(RecordOutcome.DIFFERENT, "the stored value expires")
                : compareWithExpiry(entry, stored));
  }

  private RecordStep reading(BiFunction<RecordLine.Entry, KeyResult.Done, Verdict> comparison) {
    return step(
        entry -> Operation.get(entry.key().text()).json(),
        (entry, answer) ->
            switch (answer) {
              case KeyResult.Done stored -> comparison.apply(entry, stored);
              case KeyResult.Failed _ ->
                  failedWith("not-found", answer) ? absent(entry) : Verdict.of(answer);
            });
  }

  private RecordStep step(
      Function<RecordLine.Entry, ObjectNode> operation,
      BiFunction<RecordLine.Entry, KeyResult, Verdict> judge) {
    return entries -> {
      long started = System.nanoTime();
      List<KeyResult> answers =
          transport.batch(entries.stream().map(operation).toList(), repeatsUnknown, throttle);
      long micros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - started);
      List<RecordResult> results = new ArrayList<>(entries.size());
      for (int i = 0; i < entries.size(); i++) {
        RecordLine.Entry entry = entries.get(i);
        KeyResult answer = answers.get(i);
        Verdict verdict = judge.apply(entry, answer);
        results.add(
            new RecordResult(
                entry,
                verdict.outcome(),
                verdict.reason(),
                problemOf(answer),
                answer.repetitions(),
                micros));
      }
      return results;
    };
  }

  private ObjectNode put(RecordLine.Entry entry, Optional<String> ttl) {
    ObjectNode operation = Operation.put(entry.key().text(), Value.of(entry.value())).json();
    entry.contentType().ifPresent(type -> operation.put("contentType", type));
    entry
        .expires()
        .ifPresentOrElse(
            end -> operation.put("timeLeft", TimeLeft.until(end.toEpochMilli())),
            () -> ttl.ifPresent(time -> operation.put("ttl", time)));
    return repeatsUnknown ? operation : Transport.named(operation);
  }

  private static Optional<RequestProblem> problemOf(KeyResult answer) {
    return answer instanceof KeyResult.Failed failed
        ? Optional.of(failed.problem())
        : Optional.empty();
  }

  private static boolean failedWith(String name, KeyResult answer) {
    return answer instanceof KeyResult.Failed failed && failed.problem().name().equals(name);
  }

  /// The value may have expired while the read was retried. Then the key rightly has no value.
  private static Verdict absent(RecordLine.Entry entry) {
    return entry.isExpiredAt(Instant.now())
        ? new Verdict(RecordOutcome.SKIPPED, "it has expired")
        : new Verdict(RecordOutcome.MISSING, "the key has no value");
  }

  private static Verdict compare(RecordLine.Entry entry, KeyResult.Done stored) {
    byte[] value = stored.value();
    if (!Arrays.equals(value, entry.value())) {
      String difference =
          String.format(
              "%s has %,d bytes, the file has %,d; the first difference is at byte %,d",
              stored.answer().endpoint(),
              value.length,
              entry.value().length,
              Arrays.mismatch(value, entry.value()));
      return new Verdict(RecordOutcome.DIFFERENT, difference);
    }
    String type = stored.outcome().path("contentType").asText();
    return entry.contentType().orElse(type).equals(type)
        ? Verdict.DONE
        : new Verdict(RecordOutcome.DIFFERENT, "the stored media type is " + type);
  }

  private static Verdict compareWithExpiry(RecordLine.Entry entry, KeyResult.Done stored) {
    Verdict verdict = compare(entry, stored);
    boolean lostExpiry = entry.expires().isPresent() && !stored.outcome().hasNonNull("expires");
    return verdict.outcome() == RecordOutcome.DONE && lostExpiry
        ? new Verdict(RecordOutcome.DIFFERENT, "the stored value never expires")
        : verdict;
  }
}
