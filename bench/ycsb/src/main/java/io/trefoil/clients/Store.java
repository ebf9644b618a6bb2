package io.trefoil.clients;

/** The operations that {@link ClientLoad} measures. A failure or a missing key is an exception. */
interface Store {
  void read(String key);

  void write(String key, byte[] value);

  void openAccount(String key, long balance);

  /** Moves 1 between two accounts: reads both, and writes both if neither has changed. */
  void transferByReading(String from, String to);

  /** Moves 1 without reading, if the store can add. */
  default void transferByAdding(String from, String to) {
    transferByReading(from, to);
  }

  static long withdrawOne(long balance) {
    if (balance < 1) {
      throw new IllegalStateException("the account is empty");
    }
    return balance - 1;
  }
}
