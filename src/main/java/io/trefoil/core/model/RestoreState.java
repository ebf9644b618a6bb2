package io.trefoil.core.model;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Whether a cluster waits for its restore, and which cluster it has been restored in place of
/// (docs/internals/map.md#a-closed-cluster).
///
/// @param phase never changes, except from `CLOSED` to `OPENED`
/// @param replaces the id of the cluster whose clients should move to this one; 0 for none
/// @param descent the backups through which the data has come to this cluster, the latest first.
///   Each is a name `TIME-CLUSTERID`, or only the cluster's id if the backup is unknown
public record RestoreState(Phase phase, long replaces, List<String> descent) {

  /// The most entries of a [#descent]. Earlier ones are forgotten.
  public static final int MAX_DESCENT = 20;

  private static final Pattern ANCESTOR =
      Pattern.compile("(\\d{8}T\\d{6}\\.\\d{3}Z-)?[0-9a-f]{16}");

  /// The state of a cluster that was founded open, and replaces no other.
  public static final RestoreState NONE = new RestoreState(Phase.NEVER_CLOSED, 0);

  /// The state of a new cluster that waits for its restore.
  public static final RestoreState CLOSED = new RestoreState(Phase.CLOSED, 0);

  /// Whether a cluster serves clients.
  public enum Phase {
    /// It has served clients from its start.
    NEVER_CLOSED,
    /// It serves only the command that restores it.
    CLOSED,
    /// It was closed, and serves clients now.
    OPENED
  }

  public RestoreState {
    descent = List.copyOf(descent);
  }

  /// A state without a descent.
  public RestoreState(Phase phase, long replaces) {
    this(phase, replaces, List.of());
  }

  /// Whether these texts can be a [#descent].
  public static boolean isDescent(List<String> entries) {
    return entries.size() <= MAX_DESCENT && entries.stream().allMatch(ANCESTOR.asMatchPredicate());
  }

  /// Whether clients are refused.
  public boolean isClosed() {
    return phase == Phase.CLOSED;
  }

  /// The state after an operator has opened the cluster.
  ///
  /// @param replaced the id of the cluster that it replaces; 0 to leave that as it is
  /// @param from its descent; empty to leave that as it is
  public RestoreState opened(long replaced, List<String> from) {
    return new RestoreState(
        isClosed() ? Phase.OPENED : phase,
        replaced == 0 ? replaces : replaced,
        from.isEmpty() ? descent : from);
  }

  /// The id of the replaced cluster as users see it: 16 hexadecimal digits.
  public Optional<String> replacesText() {
    return replaces == 0 ? Optional.empty() : Optional.of(HexFormat.of().toHexDigits(replaces));
  }
}
