package io.trefoil.core.operation;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import java.util.Optional;

/// What one voter has accepted for a key, as an inspection reports it.
///
/// @param node the voter
/// @param accepted the ballot that the voter accepted last; [Ballot#ZERO] if there is none
/// @param record the record under that ballot; empty if there is none
public record ReplicaState(NodeId node, Ballot accepted, Optional<Record> record) {}
