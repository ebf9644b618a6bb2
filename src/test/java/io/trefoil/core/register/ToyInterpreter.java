package io.trefoil.core.register;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trefoil.core.model.Check;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Interpreter;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Request;
import java.util.Optional;

/// Programs that say in words what they do: `verb number replyBytes work`.
final class ToyInterpreter implements Interpreter {

  /// All work so far.
  long work;

  static Request call(Key key, String verb, long number, int replyBytes, long work) {
    byte[] program = (verb + " " + number + " " + replyBytes + " " + work).getBytes(UTF_8);
    return Request.of(new Operation.Call(key, program, new Condition.Always()));
  }

  @Override
  public Execution run(byte[] program, Optional<Record> current, long wallMillis, long mostWork) {
    String[] words = new String(program, UTF_8).split(" ");
    long number = Long.parseLong(words[1]);
    var reply = Optional.of(Value.of(new byte[Integer.parseInt(words[2])]));
    long count = current.flatMap(Record::value).map(Operation.Add::number).orElse(0L);
    var next = Optional.of(Value.of(Long.toString(count + 1).getBytes(UTF_8)));
    Operation.Update update =
        switch (words[0]) {
          case "count" ->
              new Operation.Update.To(next, current.map(Record::expiresAtMillis).orElse(0L), reply);
          case "until" -> new Operation.Update.To(next, number, reply);
          case "for" -> new Operation.Update.To(next, wallMillis + number, reply);
          case "fill" ->
              new Operation.Update.To(Optional.of(Value.of(new byte[(int) number])), 0, reply);
          case "delete" -> new Operation.Update.To(Optional.empty(), 0, reply);
          case "keep" -> new Operation.Update.Keep(reply.get());
          case "break" -> {
            Check.that(false, "an invariant");
            yield null;
          }
          case "recurse" -> throw new StackOverflowError();
          default -> throw new IllegalArgumentException(words[0]);
        };
    work += Math.min(mostWork, Long.parseLong(words[3]));
    return new Execution(update, Long.parseLong(words[3]));
  }
}
