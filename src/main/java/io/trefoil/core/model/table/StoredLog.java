package io.trefoil.core.model.table;

import java.util.Queue;

/// The change log that a node finds on its disk at the start.
///
/// @param changes the changes from [LogHead#first] to [LogHead#end]. The node takes them out of
///   this queue, so that the recovered state does not keep them in memory for the whole run
public record StoredLog(LogHead head, Queue<HeldKey> changes) {}
