package io.trefoil.redis.program;

import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Interpreter;
import io.trefoil.core.operation.Operation.Update;
import io.trefoil.redis.Slot;
import java.util.Optional;

/// Runs an encoded [Program] at its key's proposer. The reply of the resulting update is an encoded
/// [ProgramAnswer].
public final class ProgramInterpreter implements Interpreter {

  @Override
  public Execution run(byte[] program, Optional<Record> current, long wallMillis, long maxWork) {
    ProgramCodec.OnKey call = ProgramCodec.program(program);
    Program.Result result = call.program().runOn(call.key(), current, wallMillis, maxWork);
    Value reply = ProgramCodec.encode(result.answer());
    Update update = new Update.Keep(reply);
    for (Slot.State state : result.writes().values()) {
      update = new Update.To(state.value(), state.expiresAtMillis(), Optional.of(reply));
    }
    return new Execution(update, result.work());
  }
}
