package io.trefoil.core.operation;

/// Where a client's operation comes from. The node needs this while the operation waits for its
/// turn. The methods are called on the node's thread, and must not block.
public interface Source {

  /// The source of operations that the node's own host asks for.
  Source HOST = of("", "");

  /// The factor by which a slow node may extend a timeout; see [#acceptsLongerTimeout].
  int EXTENSION = 4;

  /// The name under which the client gets its share of the node.
  String client();

  /// Equal for all operations that come over the same connection.
  Object connection();

  /// Whether the client has disconnected, so that an operation that waits need not begin.
  default boolean hasLeft() {
    return false;
  }

  /// How long ago the host has read the request from its socket, at most.
  default long ageNanos() {
    return 0;
  }

  /// Whether the client has named no timeout, so that a slow node may take longer than the default.
  default boolean acceptsLongerTimeout() {
    return false;
  }

  /// Learns that one more operation of this source waits in the node's queue (1), or one less (-1).
  default void waiting(int change) {}

  /// A source that stays connected.
  static Source of(String client, Object connection) {
    record Connected(String client, Object connection) implements Source {}
    return new Connected(client, connection);
  }
}
