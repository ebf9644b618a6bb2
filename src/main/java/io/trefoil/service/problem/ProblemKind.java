package io.trefoil.service.problem;

/// The kinds of problems: the names after `urn:trefoil:problem:`, each with its HTTP status and its
/// usual effect.
public enum ProblemKind {
  NOT_FOUND(404, OperationEffect.REFUSED, "The key has no value"),
  ALREADY_EXISTS(409, OperationEffect.REFUSED, "The key already has a value"),
  PRECONDITION_FAILED(412, OperationEffect.REFUSED, "The condition does not hold"),
  NOT_A_NUMBER(409, OperationEffect.REFUSED, "The key's value is not a number"),
  NUMBER_OVERFLOW(409, OperationEffect.REFUSED, "The sum is out of range"),
  OUT_OF_BOUNDS(412, OperationEffect.REFUSED, "The sum is outside min and max"),
  IDEMPOTENCY_KEY_REUSED(
      422, OperationEffect.REFUSED, "The Idempotency-Key belongs to another request"),
  BAD_KEY(400, OperationEffect.NONE, "The key is not valid"),
  BAD_REQUEST(400, OperationEffect.NONE, "The request is not valid"),
  UNAUTHENTICATED(401, OperationEffect.NONE, "The request has no valid token"),
  FORBIDDEN(403, OperationEffect.NONE, "The token does not allow this"),
  WRONG_CLUSTER(421, OperationEffect.NONE, "The request is meant for another cluster"),
  CROSS_SITE(403, OperationEffect.NONE, "Pages of other sites may not change anything"),
  REQUEST_TIMEOUT(408, OperationEffect.NONE, "The request did not arrive in time"),
  ANSWER_NOT_READ(408, OperationEffect.NONE, "The client did not read the answer in time"),
  VALUE_TOO_LARGE(413, OperationEffect.NONE, "The value is too large"),
  QUORUM_UNAVAILABLE(503, OperationEffect.NONE, "Too few replicas answered"),
  TIMEOUT(503, OperationEffect.NONE, "The time for the request ended"),
  CONTENDED(503, OperationEffect.NONE, "The replicas did not agree in time"),
  OUTCOME_UNKNOWN(Problem.UNKNOWN_STATUS, OperationEffect.UNKNOWN, "The outcome is unknown"),
  OVERLOADED(429, OperationEffect.NONE, "This node has too many operations under way"),
  DISK_FULL(507, OperationEffect.NONE, "Too few replicas have space for the value"),
  NOT_READY(503, OperationEffect.NONE, "This node is not ready"),
  NO_SUCH_MEMBER(404, OperationEffect.REFUSED, "No member has this name"),
  MEMBER_NEEDED(409, OperationEffect.REFUSED, "The cluster needs this member"),
  REPLICATION_REFUSED(409, OperationEffect.REFUSED, "The replication factor cannot change now"),
  OPEN_REFUSED(409, OperationEffect.REFUSED, "The cluster cannot be opened like this"),
  ALREADY_OPEN(409, OperationEffect.REFUSED, "The cluster does not wait for a restore"),
  COUNCIL_NOT_LOST(409, OperationEffect.REFUSED, "The council cannot be forced"),
  NOT_SAFE_TO_STOP(503, OperationEffect.NONE, "The member cannot be stopped now"),
  STEWARD_SILENT(Problem.UNKNOWN_STATUS, OperationEffect.UNKNOWN, "The steward did not answer"),
  SNAPSHOT_FAILED(503, OperationEffect.NONE, "The snapshot could not be taken"),
  SNAPSHOT_GONE(410, OperationEffect.REFUSED, "The snapshot no longer exists"),
  NO_SUCH_PATH(404, OperationEffect.NONE, "There is nothing at this path"),
  METHOD_NOT_ALLOWED(405, OperationEffect.NONE, "The path does not support this method"),
  NOT_ACCEPTABLE(406, OperationEffect.NONE, "The header Accept excludes the answer's media type"),
  UNSUPPORTED_MEDIA_TYPE(415, OperationEffect.NONE, "The form of the body is not supported"),
  INTERNAL_ERROR(500, OperationEffect.UNKNOWN, "Internal error");

  private final int status;
  private final OperationEffect effect;
  private final String title;

  ProblemKind(int status, OperationEffect effect, String title) {
    this.status = status;
    this.effect = effect;
    this.title = title;
  }

  /// The HTTP status, unless the [outcome is unknown][Problem#status].
  public int status() {
    return status;
  }

  /// Whether the operation was done, unless the problem says otherwise.
  public OperationEffect effect() {
    return effect;
  }

  /// A short message, the same for each problem of the kind.
  public String title() {
    return title;
  }

  /// The name in the problem's type, such as `not-found`.
  public String label() {
    return JsonFormat.label(this);
  }

  /// Whether the same request may succeed if it is repeated soon. The answer then has the header
  /// Retry-After.
  public boolean isTemporary() {
    return switch (this) {
      case QUORUM_UNAVAILABLE,
          TIMEOUT,
          CONTENDED,
          OVERLOADED,
          NOT_READY,
          NOT_SAFE_TO_STOP,
          SNAPSHOT_FAILED ->
          true;
      case NOT_FOUND,
          ALREADY_EXISTS,
          PRECONDITION_FAILED,
          NOT_A_NUMBER,
          NUMBER_OVERFLOW,
          OUT_OF_BOUNDS,
          IDEMPOTENCY_KEY_REUSED,
          BAD_KEY,
          BAD_REQUEST,
          UNAUTHENTICATED,
          FORBIDDEN,
          WRONG_CLUSTER,
          CROSS_SITE,
          REQUEST_TIMEOUT,
          ANSWER_NOT_READ,
          VALUE_TOO_LARGE,
          DISK_FULL,
          OUTCOME_UNKNOWN,
          NO_SUCH_MEMBER,
          MEMBER_NEEDED,
          REPLICATION_REFUSED,
          OPEN_REFUSED,
          ALREADY_OPEN,
          COUNCIL_NOT_LOST,
          STEWARD_SILENT,
          SNAPSHOT_GONE,
          NO_SUCH_PATH,
          METHOD_NOT_ALLOWED,
          NOT_ACCEPTABLE,
          UNSUPPORTED_MEDIA_TYPE,
          INTERNAL_ERROR ->
          false;
    };
  }

  /// Whether an operation that failed was done: the problem's `outcome`.
  public enum OperationEffect {
    /// A condition did not hold, and nothing was changed.
    REFUSED,
    /// It was not done and will not be. It is safe to repeat.
    NONE,
    /// It may or may not have been done.
    UNKNOWN;

    /// The name in the problem document.
    public String label() {
      return JsonFormat.label(this);
    }
  }
}
