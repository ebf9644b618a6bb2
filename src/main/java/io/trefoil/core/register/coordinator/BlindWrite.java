package io.trefoil.core.register.coordinator;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.Record;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RegisterMessage.AcceptMode;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.util.List;

/// A put without a condition, in one round trip: the record is sent under a ballot that no replica
/// has promised. Replicas accept it only above everything they have seen. So a quorum of accepts
/// makes it chosen, and later than all that was chosen before. With fewer accepts the write may or
/// may not have happened, and is resolved by a [PreparedChange].
record BlindWrite(Record record) implements Phase {

  @Override
  public RegisterMessage question(OpenOperation operation, Now now) {
    return new Accept(
        operation.roundId(),
        operation.location(),
        operation.ballot,
        record,
        List.of(),
        AcceptMode.BLIND,
        operation.kind());
  }

  /// In a late round, one refusal is reason enough not to wait for the others.
  @Override
  public void advance(OpenOperation operation, boolean late, Parts parts, RegisterTurn turn) {
    Tally tally = operation.tally;
    if (tally.isQuorum()) {
      parts.operations().acknowledge(operation, turn);
    } else if (tally.isLost() || late && tally.isRefused()) {
      parts.change().resolve(operation, turn);
    }
  }

  @Override
  public void votersChanged(OpenOperation operation, Parts parts, RegisterTurn turn) {
    parts.change().enter(operation, turn);
  }

  @Override
  public int valueBytes() {
    return record.valueBytes();
  }
}
