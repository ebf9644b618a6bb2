package io.trefoil.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.trefoil.client.Operation;
import io.trefoil.client.Outcome;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TrefoilBuilder;
import io.trefoil.client.Value;
import io.trefoil.client.WriteOptions;
import io.trefoil.client.http.SharedCalls;
import jakarta.enterprise.inject.Typed;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The tests of the Java client once more, with calls that share their requests. A caller must not
/// be able to tell.
@QuarkusTest
@TestProfile(RealNode.class)
@Tag("slow")
// Otherwise Quarkus would find two beans for its superclass.
@Typed(SharedCallsTest.class)
class SharedCallsTest extends JavaClientTest {
  private static final WriteOptions PLAIN = WriteOptions.defaults();
  private static final String KEY = "java/both ways/ä";

  private static final List<String> HEADERS =
      List.of(
          "ETag",
          "Content-Type",
          "Content-Length",
          "Last-Modified",
          "Location",
          "Trefoil-Expires",
          "Trefoil-Fencing-Token",
          "Trefoil-Acknowledgements",
          "Trefoil-Coordinator",
          "Transfer-Encoding");

  @Override
  Trefoil open(TrefoilBuilder builder) {
    return SharedCalls.always(builder);
  }

  /// A node answers the repetition of a write with the first outcome only if it takes both forms
  /// for the same request.
  @Test
  void bothFormsOfACallHaveTheSameAnswer() {
    byte[] allBytes = new byte[256];
    IntStream.range(0, 256).forEach(i -> allBytes[i] = (byte) i);
    Duration day = Duration.ofDays(1);
    try (Trefoil alone = builder().build();
        Trefoil shared = open(builder())) {
      List<Call> calls =
          List.of(
              new Call(Operation.delete(KEY), PLAIN),
              new Call(Operation.expire(KEY, day), PLAIN),
              new Call(Operation.put(KEY, "a"), PLAIN.ifPresent()),
              new Call(Operation.create(KEY, "\"grün\"\n😀"), PLAIN.ttl(day)),
              new Call(Operation.create(KEY, "b"), PLAIN),
              new Call(Operation.create(KEY, "b"), PLAIN.ifPresent()),
              new Call(Operation.add(KEY, 1), PLAIN),
              new Call(Operation.put(KEY, "b"), PLAIN.ifAbsent()),
              new Call(Operation.put(KEY, "b"), PLAIN.ifVersion("no such version")),
              new Call(Operation.put(KEY, "b"), PLAIN.ttl(Duration.ofDays(9_999))),
              new Call(Operation.put(KEY, Value.of(allBytes, " a/b; c=d ")), PLAIN.ifPresent()),
              new Call(Operation.put(KEY, Value.of(new byte[0])), PLAIN),
              new Call(Operation.put(KEY, "x".repeat(20_000)), PLAIN),
              new Call(Operation.expire(KEY, day), PLAIN),
              new Call(Operation.persist(KEY), PLAIN.ifPresent()),
              new Call(Operation.delete(KEY), PLAIN.ifPresent()),
              new Call(Operation.add(KEY, Long.MAX_VALUE), PLAIN.ttl(day)),
              new Call(Operation.add(KEY, 1), PLAIN),
              new Call(Operation.add(KEY, -7), PLAIN.min(0).max(5)),
              new Call(Operation.delete(KEY), PLAIN),
              new Call(Operation.put("trefoil/hidden/a", "a"), PLAIN));
      for (int i = 0; i < calls.size(); i++) {
        Operation<?> once = calls.get(i).named(" both ways " + i + " ");
        for (Operation<?> each : List.of(once, Operation.get(KEY))) {
          assertEquals(describe(shared.run(each)), describe(alone.run(each)), i + ": " + each);
        }
      }
    }
  }

  private record Call(Operation<?> operation, WriteOptions options) {
    Operation<?> named(String idempotencyKey) {
      return operation.with(options.idempotencyKey(idempotencyKey));
    }
  }

  private static Object describe(Outcome<?> outcome) {
    return outcome instanceof Outcome.Done<?>(var value, var answer)
        ? Stream.concat(
                Stream.of(value, answer.status(), List.of(Value.of(answer.body()))),
                HEADERS.stream().map(name -> name + ": " + answer.header(name)))
            .toList()
        : outcome;
  }
}
