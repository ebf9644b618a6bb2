package io.trefoil.core.watch.protocol;

import io.trefoil.core.model.NodeId;

/// The alarms of the watch machine.
public sealed interface WatchAlarm {

  /// It is time to answer the followers that wait for this node's changes.
  record AnswerDue() implements WatchAlarm {}

  /// A voter has not answered a [WatchMessage.Follow] in time, so it is asked again.
  record RepeatDue(NodeId node) implements WatchAlarm {}

  /// The follower's periodic check for undecided changes, timeouts and lost quorums.
  record CheckDue() implements WatchAlarm {}
}
