package io.trefoil.core.operation;

/// An operation of a client, with its options.
///
/// @param operation the operation
/// @param ack which acknowledgements a write waits for
/// @param idempotency 64-bit hash of the caller's name and the Idempotency-Key; 0 without one
/// @param sequence the number of the request in the session that `idempotency` names; 0 without a
///   session
/// @param ttlMillis how long after the request the value expires; 0 for never, or [#KEEP_TTL]
/// @param timeoutMillis the time for an answer of any kind, above 0
/// @param namesCondition whether the client named the condition, or its method implies it. The two
///   are different requests for an Idempotency-Key
/// @param isRestore whether it belongs to the restore of a closed cluster, so that it must change
///   nothing once the cluster is open
public record Request(
    Operation operation,
    Ack ack,
    long idempotency,
    long sequence,
    long ttlMillis,
    long timeoutMillis,
    boolean namesCondition,
    boolean isRestore)
    implements ClientRequest {

  /// The timeout of a request that names none.
  public static final long DEFAULT_TIMEOUT_MILLIS = 2_000;

  /// As the time to live of a put: the new value expires when the old one would have. Only an
  /// [OperationList] can do that. It runs at the coordinator, so this number is in no message.
  public static final long KEEP_TTL = -1;

  /// The approximate size in a message of a request without its arguments, and also of one version
  /// in its condition.
  private static final int FRAME_BYTES = 56;

  /// A request of an ordinary client.
  public Request(
      Operation operation,
      Ack ack,
      long idempotency,
      long sequence,
      long ttlMillis,
      long timeoutMillis,
      boolean namesCondition) {
    this(operation, ack, idempotency, sequence, ttlMillis, timeoutMillis, namesCondition, false);
  }

  /// An operation whose value never expires.
  public Request(Operation operation, Ack ack, long idempotency, long timeoutMillis) {
    this(operation, ack, idempotency, 0, 0, timeoutMillis, false);
  }

  /// The same request with another timeout.
  public Request within(long millis) {
    return new Request(
        operation, ack, idempotency, sequence, ttlMillis, millis, namesCondition, isRestore);
  }

  /// The same request with another [#idempotency] and [#sequence].
  public Request identifiedBy(long hash, long number) {
    return new Request(
        operation, ack, hash, number, ttlMillis, timeoutMillis, namesCondition, isRestore);
  }

  /// The same request with a time to live, in milliseconds.
  public Request expiringAfter(long millis) {
    return new Request(
        operation, ack, idempotency, sequence, millis, timeoutMillis, namesCondition, isRestore);
  }

  /// The same request with another [#isRestore].
  public Request asRestore(boolean is) {
    return is == isRestore
        ? this
        : new Request(
            operation, ack, idempotency, sequence, ttlMillis, timeoutMillis, namesCondition, is);
  }

  /// When a value expires that this request writes at `wallMillis`; 0 for never. Both times are in
  /// milliseconds since 1970.
  public long expiresAtMillis(long wallMillis) {
    return ttlMillis == 0 ? 0 : wallMillis + ttlMillis;
  }

  /// The approximate size of the request in a message, in bytes.
  public int bytes() {
    int type = operation instanceof Operation.Put put ? put.value().contentType().length() : 0;
    int versions =
        operation instanceof Operation.Change change
                && change.condition() instanceof Condition.VersionIn(var named)
            ? named.size()
            : 0;
    return FRAME_BYTES * (1 + versions) + type + operation.valueBytes();
  }

  /// The operation with default options.
  public static Request of(Operation operation) {
    return new Request(operation, Ack.QUORUM, 0, DEFAULT_TIMEOUT_MILLIS);
  }

  /// Which acknowledgements a write waits for.
  public enum Ack {
    /// A majority of the voters.
    QUORUM,
    /// Every voter. If the timeout expires first, the write is still reported as done once a quorum
    /// has it.
    ALL
  }
}
