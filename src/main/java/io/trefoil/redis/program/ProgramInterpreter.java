package io.trefoil.redis.program;

import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Interpreter;
import io.trefoil.core.operation.Operation.Update;
import io.trefoil.redis.Slot;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Runs a [Program] at its key's proposer. The reply is for [Program#unpack].
///
/// @param isOverdue see [Slot#stopWhen]
public record ProgramInterpreter(BooleanSupplier isOverdue) implements Interpreter {

  /// One that goes by estimates alone.
  public ProgramInterpreter() {
    this(() -> false);
  }

  @Override
  public Execution run(byte[] program, Optional<Record> current, long wallMillis, long mostWork) {
    Program.Result result = Program.decode(program).run(current, wallMillis, mostWork, isOverdue);
    Slot.State state = result.state();
    Value reply = Value.of(result.packedReplies());
    Update update =
        state.wasWritten()
            ? new Update.To(state.value(), state.expiresAtMillis(), Optional.of(reply))
            : new Update.Keep(reply);
    return new Execution(update, result.work());
  }
}
