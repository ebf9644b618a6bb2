package io.trefoil.runtime.observe;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.trefoil.core.machine.Event;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import io.trefoil.runtime.TestCluster;
import io.trefoil.runtime.settings.TrefoilSettings.Engine;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class OperationTracingTest {

  private static final Key APPLE = new Key("apple");
  private static final Request READ =
      Request.of(new Operation.Get(APPLE, Consistency.LINEARIZABLE));
  private static final NodeId ALDER = new NodeId(1);
  private static final NodeId BIRCH = new NodeId(2);

  private final InMemorySpanExporter spans = InMemorySpanExporter.create();
  private final Tracer tracer =
      SdkTracerProvider.builder()
          .addSpanProcessor(SimpleSpanProcessor.create(spans))
          .build()
          .get("test");
  private final OperationTracing operationTracing =
      new OperationTracing(tracer, "cedar", id -> id.equals(ALDER) ? "a" : "b");

  @TempDir Path folder;

  @Test
  void aWriteHasASpanForItsProposer() throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.MEMORY, folder, "a", "b", "c")) {
      cluster.traceWith(tracer);
      cluster.startAll();
      cluster.ask("b", new Operation.Put(APPLE, Value.of(new byte[] {1}), new Condition.Always()));
      await().until(() -> !named("trefoil write").isEmpty());

      SpanData whole = only("trefoil write");
      assertEquals("success", text(whole, "trefoil.outcome"));
      assertEquals("b", text(whole, "trefoil.node"));
      assertEquals("apple", text(whole, "trefoil.key"));
      // On a busy machine more than one is asked.
      assertEquals(
          1,
          named("replica submit").stream()
              .map(span -> span.getAttributes().get(AttributeKey.booleanKey("trefoil.granted")))
              .filter(Boolean.TRUE::equals)
              .count());
      for (SpanData question : named("replica submit")) {
        assertEquals(whole.getSpanId(), question.getParentSpanId());
        assertEquals(whole.getTraceId(), question.getTraceId());
        assertEquals(SpanKind.CLIENT, question.getKind());

        assertTrue(question.getStartEpochNanos() >= whole.getStartEpochNanos());
      }
    }
  }

  @Test
  void aReadHasASpanForEachVoterThatItAsks() throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.MEMORY, folder, "a", "b", "c")) {
      cluster.traceWith(tracer);
      cluster.startAll();
      cluster.ask("a", READ.operation());

      await().until(() -> !named("trefoil read").isEmpty());
      assertTrue(voters("replica read").size() >= 2, () -> spans.getFinishedSpanItems().toString());
    }
  }

  @Test
  void anOperationIsPartOfWhatItWasAskedWithin() {
    Span outer = tracer.spanBuilder("outer").startSpan();
    operationTracing.operationBegan(1, READ, Context.root().with(outer));
    operationTracing.operationEnded(1, READ, Source.HOST, new Outcome.Found(Optional.empty()), 1);
    assertEquals(outer.getSpanContext().getSpanId(), only("trefoil read").getParentSpanId());
    assertEquals("fail", text(only("trefoil read"), "trefoil.outcome"));
  }

  @Test
  void anAnswerEndsItsSpanAndAMissingAnswerIsAnError() {
    operationTracing.operationBegan(1, READ, Context.root());
    ask(1, ALDER);
    ask(1, BIRCH);
    ask(1, BIRCH);
    assertEquals(List.of(), named("replica read"));
    operationTracing.announced(new Event.VoterAnswered(1, 1, ALDER, false));
    assertEquals(Set.of("a"), voters("replica read"));
    operationTracing.operationEnded(1, READ, Source.HOST, new Outcome.Found(Optional.empty()), 1);

    SpanData lost =
        named("replica read").stream()
            .filter(s -> text(s, "trefoil.replica").equals("b"))
            .findAny()
            .get();
    assertEquals(StatusCode.ERROR, lost.getStatus().getStatusCode());
    assertEquals("asked again", lost.getEvents().getFirst().getName());
    assertEquals(2, named("replica read").size());
  }

  @Test
  void whatWasNotDoneIsAnErrorAndWhatComesLaterIsLeftAlone() {
    operationTracing.operationBegan(7, READ, Context.root());
    operationTracing.operationEnded(
        7, READ, Source.HOST, new Outcome.NotDone(new Outcome.Reason.Overloaded()), 1);
    assertEquals(StatusCode.ERROR, only("trefoil read").getStatus().getStatusCode());
    ask(7, ALDER);
    operationTracing.announced(new Event.VoterAnswered(7, 1, ALDER, true));

    assertEquals(1, spans.getFinishedSpanItems().size());
  }

  private void ask(long number, NodeId voter) {
    operationTracing.announced(new Event.VoterAsked(number, 1, voter, Event.Question.READ));
  }

  private SpanData only(String name) {
    assertEquals(1, named(name).size(), () -> name + " in " + spans.getFinishedSpanItems());
    return named(name).getFirst();
  }

  private List<SpanData> named(String name) {
    return spans.getFinishedSpanItems().stream().filter(s -> s.getName().equals(name)).toList();
  }

  private Set<String> voters(String name) {
    return named(name).stream().map(s -> text(s, "trefoil.replica")).collect(Collectors.toSet());
  }

  private static String text(SpanData span, String attribute) {
    return span.getAttributes().get(AttributeKey.stringKey(attribute));
  }
}
