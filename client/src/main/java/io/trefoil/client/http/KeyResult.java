package io.trefoil.client.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.client.RequestProblem;

/** How one operation of a batch ended. */
public sealed interface KeyResult {

  /** How many requests the batch had sent after its first one when this operation ended. */
  int repetitions();

  /**
   * The operation was done.
   *
   * @param answer the answer to the whole request
   * @param outcome the operation's element in the answer's list of outcomes
   */
  record Done(Answer.Done answer, JsonNode outcome, int repetitions) implements KeyResult {

    /** The value that was read. */
    public byte[] value() {
      return Json.value(outcome);
    }
  }

  /** The operation was refused or not done, or its outcome is unknown. */
  record Failed(RequestProblem problem, int repetitions) implements KeyResult {}
}
