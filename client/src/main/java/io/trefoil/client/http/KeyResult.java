package io.trefoil.client.http;

import com.fasterxml.jackson.databind.JsonNode;

/** How one operation of a batch ended. */
public sealed interface KeyResult {

  /** How often the operation was sent again. */
  int repetitions();

  /**
   * It was done.
   *
   * @param answer the answer to the whole request
   * @param outcome what the node answered
   */
  record Done(Answer.Done answer, JsonNode outcome, int repetitions) implements KeyResult {

    /** The value that was read. */
    public byte[] value() {
      return Json.value(outcome);
    }
  }

  /** It was not done, or its outcome is unknown. */
  record Failed(RequestProblem problem, int repetitions) implements KeyResult {}
}
