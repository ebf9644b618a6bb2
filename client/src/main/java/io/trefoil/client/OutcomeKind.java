package io.trefoil.client;

/**
 * The {@code outcome} in a problem document: whether the operation was done. Later constants are
 * less certain.
 */
public enum OutcomeKind {
  /** A condition did not hold, or the key has no value. */
  REFUSED("refused"),
  /** The operation was not done, and never will be. It is safe to retry. */
  NONE("none"),
  /** The operation may or may not have been done. */
  UNKNOWN("unknown");

  private final String word;

  OutcomeKind(String word) {
    this.word = word;
  }

  /** The name in the problem document. */
  public String word() {
    return word;
  }

  /** The constant for a name. Any other name counts as unknown. */
  public static OutcomeKind of(String word) {
    for (OutcomeKind outcomeKind : values()) {
      if (outcomeKind.word.equals(word)) {
        return outcomeKind;
      }
    }
    return UNKNOWN;
  }
}
