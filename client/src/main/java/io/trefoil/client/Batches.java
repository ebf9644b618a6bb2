package io.trefoil.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.client.http.KeyResult;
import io.trefoil.client.http.Transport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Splits any number of operations into requests that a node accepts. No request contains a key
 * twice, because a retry of such a request could change the order of that key's operations.
 */
final class Batches {
  private Batches() {}

  static <T> List<Outcome<T>> run(Transport http, List<Operation<? extends T>> operations) {
    if (operations.stream().anyMatch(Operation::needsTransaction)) {
      throw new IllegalArgumentException(
          "a batch takes no checks and no fenced writes; use a transaction");
    }
    Deadline deadline = Deadline.of(http);
    List<Outcome<T>> outcomes = new ArrayList<>(Collections.nCopies(operations.size(), null));
    for (List<Integer> request : requests(operations)) {
      List<String> keys = request.stream().map(i -> operations.get(i).key()).toList();
      Iterator<KeyResult> results =
          http.inSession(
              keys,
              name -> {
                List<ObjectNode> sent =
                    request.stream().map(i -> operations.get(i).named(name).json()).toList();
                return http.withTimeout(deadline.left()).batch(sent, false).iterator();
              });
      request.forEach(i -> outcomes.set(i, outcome(operations.get(i), results.next())));
    }
    return List.copyOf(outcomes);
  }

  /**
   * The indexes of the operations in each request. An operation goes into the first request that
   * has room and comes after the request with the previous operation on its key.
   */
  private static List<List<Integer>> requests(List<? extends Operation<?>> operations) {
    List<List<Integer>> requests = new ArrayList<>();
    Map<Integer, Integer> bytes = new HashMap<>();
    Map<String, Integer> earliest = new HashMap<>();
    for (int i = 0; i < operations.size(); i++) {
      Operation<?> operation = operations.get(i);
      int at = earliest.getOrDefault(operation.key(), 0);
      while (at < requests.size()
          && (requests.get(at).size() == Transport.MAX_OPERATIONS
              || bytes.getOrDefault(at, 0) + operation.size() > Transport.MAX_BYTES)) {
        at++;
      }
      if (at == requests.size()) {
        requests.add(new ArrayList<>());
      }
      requests.get(at).add(i);
      bytes.merge(at, operation.size(), Integer::sum);
      earliest.put(operation.key(), at + 1);
    }
    return requests;
  }

  private static <T> Outcome<T> outcome(Operation<? extends T> operation, KeyResult result) {
    return result instanceof KeyResult.Done done
        ? new Outcome.Done<>(operation.resultOf(done.outcome()), done.answer())
        : Outcome.Failed.of(((KeyResult.Failed) result).problem());
  }
}
