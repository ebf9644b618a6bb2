package io.trefoil.core.watch.protocol;

import io.trefoil.core.model.NodeId;

/// The alarms of the watch machine.
public sealed interface WatchAlarm {

  /// It is time to answer the followers that wait for this node's changes.
  record AnswerDue() implements WatchAlarm {}

  /// A voter is sent another [WatchMessage.Follow]: it has not answered the last one in time, or
  /// new watchers wait for it.
  record RepeatDue(NodeId node) implements WatchAlarm {}

  /// The follower's periodic check for undecided changes, timeouts and lost quorums.
  record CheckDue() implements WatchAlarm {}
}
