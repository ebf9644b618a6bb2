package io.trefoil.cli.batch;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.client.Answer;
import io.trefoil.cli.client.HttpCall;
import io.trefoil.cli.client.OutcomeKind;
import io.trefoil.cli.client.RequestProblem;
import io.trefoil.cli.client.StoreClient;
import java.net.URI;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Carries out many operations in one request. Those that were not done are sent again, to another
/// node, unless that would change the order of a key. Safe for many threads.
public final class BatchClient {

  /// How many operations a request should have at most.
  public static final int MOST_OPERATIONS = 100;

  /// About how many bytes of values it should have at most. A node takes 8 MiB.
  public static final int MOST_BYTES = 1 << 19;

  private static final ObjectMapper JSON = new ObjectMapper();

  private final StoreClient client;
  private final RetryingClient retryingClient;

  /// Sends batches with a client.
  public BatchClient(StoreClient client, RetryPolicy retryPolicy) {
    this.client = client;
    this.retryingClient = new RetryingClient(client, retryPolicy);
  }

  /// Carries out operations, and repeats them as the [RetryPolicy] says.
  ///
  /// @param operations as [KeyOperation] makes them
  /// @param start the index of the first node, modulo the number of nodes
  /// @return one result for each operation, in the same order
  public List<KeyResult> run(List<ObjectNode> operations, long start) throws InterruptedException {
    Batch batch = new Batch(operations);
    var _ = retryingClient.repeat(batch, start);
    return List.copyOf(batch.results.values());
  }

  /// The operations of one call, and what is known about them so far.
  private final class Batch implements RetryingClient.Attempt {

    private final Map<Integer, ObjectNode> open = new LinkedHashMap<>();
    private final Map<Integer, KeyResult> results = new LinkedHashMap<>();
    private final List<ObjectNode> operations;
    private final boolean isRead;
    private int attempts;

    Batch(List<ObjectNode> operations) {
      for (int i = 0; i < operations.size(); i++) {
        open.put(i, operations.get(i));
        results.put(i, null);
      }
      this.operations = operations;
      this.isRead = areReads(operations);
    }

    private static boolean areReads(Collection<ObjectNode> operations) {
      return operations.stream().allMatch(each -> each.path("method").asText().equals("GET"));
    }

    /// Sends the open operations. The answer is a failure if one of them may be repeated. A node
    /// reads only as many values as fit into one answer, so it is asked again for the others.
    @Override
    public Answer at(URI endpoint) throws InterruptedException {
      int before = open.size();
      Answer answer = ask(endpoint);
      boolean isPartOfReads = !open.isEmpty() && open.size() < before && areReads(open.values());
      return isPartOfReads ? at(endpoint) : answer;
    }

    private Answer ask(URI endpoint) throws InterruptedException {
      List<Integer> sent = List.copyOf(open.keySet());
      Answer answer = client.send(endpoint, call());
      attempts++;
      return switch (answer) {
        case Answer.Failed(RequestProblem problem) -> {
          sent.forEach(i -> failed(i, problem));
          yield answer;
        }
        case Answer.Done done -> {
          JsonNode outcomes = done.json().path("outcomes");
          if (outcomes.size() == sent.size()) {
            yield take(done, outcomes.iterator(), sent);
          }
          RequestProblem problem = RequestProblem.notUnderstood(done, isRead);
          sent.forEach(i -> failed(i, problem));
          yield new Answer.Failed(problem);
        }
      };
    }

    private HttpCall call() {
      ObjectNode document = JsonNodeFactory.instance.objectNode();
      document.putArray("operations").addAll(open.values());
      try {
        byte[] body = JSON.writeValueAsBytes(document);
        return HttpCall.batch(body, isRead).with("Content-Type", "application/json");
      } catch (JsonProcessingException e) {
        throw new IllegalStateException(e);
      }
    }

    private Answer take(Answer.Done done, Iterator<JsonNode> outcomes, List<Integer> sent) {

      Map<Integer, RequestProblem> problems = new HashMap<>();
      for (int i : sent) {
        JsonNode outcome = outcomes.next();
        if (outcome.has("type")) {
          RequestProblem problem = RequestProblem.of(done.endpoint(), open.get(i), outcome);
          failed(i, problem);
          problems.put(i, problem);
        } else {
          open.remove(i);
          results.put(i, new KeyResult.Done(done.endpoint(), outcome, attempts - 1));
        }
      }
      open.keySet().removeIf(this::isOvertaken);
      return open.keySet().stream()
          .map(problems::get)
          .max(Comparator.comparing(RequestProblem::outcome))
          .<Answer>map(Answer.Failed::new)
          .orElse(done);
    }

    /// Whether a later operation of the same key may have had its turn. Two reads have no order.
    private boolean isOvertaken(int i) {
      ObjectNode operation = operations.get(i);
      return IntStream.range(i + 1, operations.size())
          .filter(
              later ->
                  !(results.get(later) instanceof KeyResult.Failed(var problem, _)
                      && problem.outcome() == OutcomeKind.NONE))
          .mapToObj(operations::get)
          .anyMatch(
              later ->
                  later.path("key").equals(operation.path("key"))
                      && !areReads(List.of(operation, later)));
    }

    /// If an earlier attempt may have done the operation, that is still so when this one did not.
    private void failed(int i, RequestProblem problem) {
      boolean isStillUnknown =
          problem.outcome() == OutcomeKind.NONE
              && results.get(i) instanceof KeyResult.Failed(RequestProblem before, _)
              && before.outcome() == OutcomeKind.UNKNOWN;
      if (!isStillUnknown) {
        results.put(i, new KeyResult.Failed(problem, attempts - 1));
      }
      if (!retryingClient.mayRepeat(problem)) {
        open.remove(i);
      }
    }
  }
}
