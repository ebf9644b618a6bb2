package io.trefoil.runtime.observe;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.trefoil.core.machine.Event;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/// Makes a span for each operation that this node coordinates, and in it one for each question to a
/// voter or a proposer, from the question to the answer. A question without an answer at the
/// operation's end ends with an error.
///
/// docs/reference/metrics.md lists the names and attributes.
public final class OperationTracing implements NodeListener {

  private static final AttributeKey<String> OPERATION = AttributeKey.stringKey("trefoil.operation");
  private static final AttributeKey<String> OUTCOME = AttributeKey.stringKey("trefoil.outcome");
  private static final AttributeKey<String> KEY = AttributeKey.stringKey("trefoil.key");
  private static final AttributeKey<String> NODE = AttributeKey.stringKey("trefoil.node");
  private static final AttributeKey<String> REPLICA = AttributeKey.stringKey("trefoil.replica");
  private static final AttributeKey<Long> ROUND = AttributeKey.longKey("trefoil.round");
  private static final AttributeKey<Boolean> GRANTED = AttributeKey.booleanKey("trefoil.granted");

  private final Tracer tracer;
  private final String node;
  private final Function<NodeId, String> names;
  private final Map<Long, OpenTrace> open = new HashMap<>();

  /// One operation.
  private static final class OpenTrace {
    private final Context context;
    private final Map<Asked, Span> questions = new HashMap<>();

    OpenTrace(Context context) {
      this.context = context;
    }
  }

  /// The voter that a span asks, and in which round.
  private record Asked(int round, NodeId voter) {}

  /// Traces the operations of one node.
  ///
  /// @param node its name
  /// @param names the operator's name for a node
  public OperationTracing(Tracer tracer, String node, Function<NodeId, String> names) {
    this.tracer = tracer;
    this.node = node;
    this.names = names;
  }

  @Override
  public void operationBegan(long number, Request request, Context parent) {
    String operation = request.operation().kind().label();
    Span span =
        tracer
            .spanBuilder("trefoil " + operation)
            .setParent(parent)
            .setAttribute(OPERATION, operation)
            .setAttribute(NODE, node)
            .setAttribute(KEY, request.operation().key().text())
            .startSpan();
    open.put(number, new OpenTrace(parent.with(span)));
  }

  @Override
  public void operationEnded(
      long number, Request request, Source source, Outcome outcome, long nanos) {
    OpenTrace trace = open.remove(number);
    Span span = Span.fromContext(trace.context);
    span.setAttribute(OUTCOME, OperationLog.label(outcome));
    switch (outcome) {
      case Outcome.NotDone(var reason) -> span.setStatus(StatusCode.ERROR, "not done: " + reason);
      case Outcome.Unknown(var reason) -> span.setStatus(StatusCode.ERROR, "unknown: " + reason);
      case Outcome.Found _,
          Outcome.Inspected _,
          Outcome.Transacted _,
          Outcome.Listed _,
          Outcome.OfStore _,
          Outcome.Done _,
          Outcome.Refused _,
          Outcome.Unchanged _,
          Outcome.Invalid _ -> {
        // The outcome is definite.
      }
    }
    trace.questions.values().stream()
        .filter(Span::isRecording)
        .forEach(OperationTracing::endUnanswered);
    span.end();
  }

  @Override
  public boolean followsOperations() {
    return true;
  }

  @Override
  public void announced(Event event) {
    if (event instanceof Event.Step step) {
      OpenTrace trace = open.get(step.number());
      if (trace != null) {
        follow(trace, step);
      }
    }
  }

  private void follow(OpenTrace trace, Event.Step step) {
    switch (step) {
      case Event.VoterAsked(_, int round, NodeId voter, var question) -> {
        Span known = trace.questions.get(new Asked(round, voter));
        if (known == null || !known.isRecording()) {
          trace.questions.put(new Asked(round, voter), ask(trace, round, voter, question));
        } else {
          known.addEvent("asked again");
        }
      }
      case Event.VoterAnswered(_, int round, NodeId voter, boolean granted) -> {
        Span span = trace.questions.get(new Asked(round, voter));
        if (span != null && span.isRecording()) {
          span.setAttribute(GRANTED, granted);
          span.end();
        }
      }
    }
  }

  private Span ask(OpenTrace trace, int round, NodeId voter, Event.Question question) {
    return tracer
        .spanBuilder("replica " + question.name().toLowerCase(Locale.ROOT))
        .setParent(trace.context)
        .setSpanKind(SpanKind.CLIENT)
        .setAttribute(REPLICA, names.apply(voter))
        .setAttribute(ROUND, (long) round)
        .startSpan();
  }

  private static void endUnanswered(Span span) {
    span.setStatus(StatusCode.ERROR, "no answer");
    span.end();
  }
}
