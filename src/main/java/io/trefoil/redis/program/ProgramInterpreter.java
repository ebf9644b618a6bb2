package io.trefoil.redis.program;

import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Interpreter;
import io.trefoil.core.operation.Operation.Update;
import io.trefoil.redis.Slot;
import java.util.Optional;

/// Runs an encoded [Program] at its key's proposer. The reply of the resulting update holds the
/// replies of all commands, which [Program#unpack] extracts.
public final class ProgramInterpreter implements Interpreter {

  @Override
  public Execution run(byte[] program, Optional<Record> current, long wallMillis, long maxWork) {
    Program.Result result = Program.decode(program).run(current, wallMillis, maxWork);
    Slot.State state = result.state();
    Value reply = Value.of(result.packedReplies());
    Update update =
        state.wasWritten()
            ? new Update.To(state.value(), state.expiresAtMillis(), Optional.of(reply))
            : new Update.Keep(reply);
    return new Execution(update, result.work());
  }
}
