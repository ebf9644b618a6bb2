package io.trefoil.redis;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/// A command on one key. Its "words" are all that the client sent, beginning with the name.
///
/// @param name in capitals
/// @param arity the number of words; if negative, at least so many
/// @param writes whether it may write
/// @param keyStep the distance between keys, if it can name several; else 0
/// @param function gets the arguments after the first key; for a script, after the name
public record CommandSpec(
    String name,
    int arity,
    CommandGroup group,
    boolean writes,
    int keyStep,
    BiFunction<Slot, Arguments, Reply> function) {

  private static final long WORK_PER_WORD = 250;

  /// The same command, with a key at every `step` words.
  public CommandSpec withKeyStep(int step) {
    return new CommandSpec(name, arity, group, writes, step, function);
  }

  /// Whether it takes so many words.
  public boolean accepts(int words) {
    return arity < 0 ? words >= -arity : words == arity;
  }

  /// The keys that the words name. Empty for a script, which checks its own.
  public List<Bytes> keys(List<Bytes> words) {
    List<Bytes> keys = new ArrayList<>(1);
    int step = keyStep == 0 ? words.size() : keyStep;
    for (int i = 1; i < words.size() && group != CommandGroup.SCRIPT; i += step) {
      keys.add(words.get(i));
    }
    return keys;
  }

  /// Runs it. An error is a reply.
  public Reply run(Slot slot, List<Bytes> words) {
    if (!accepts(words.size())) {
      return CommandException.arity(name).reply();
    }
    for (Bytes key : keys(words)) {
      if (!key.equals(slot.key())) {
        return new Reply.Failure("CROSSSLOT only commands on one key are atomic together");
      }
    }
    try {
      for (Bytes word : words) {
        slot.charge(WORK_PER_WORD + word.length());
      }
      return function.apply(slot, new Arguments(words, group == CommandGroup.SCRIPT ? 1 : 2));
    } catch (CommandException e) {
      return e.reply();
    }
  }
}
