package io.trefoil.redis.command;

import io.trefoil.redis.Arguments;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.Keyspace;
import io.trefoil.redis.Reply;
import io.trefoil.redis.Slot;
import java.util.List;
import java.util.function.Function;

/// The arguments of LMPOP and ZMPOP, which pop from the first of several keys that exists.
///
/// @param atEnd whether the second of the command's two ends was named
record MultiPop(List<Bytes> names, boolean atEnd, long count) {
  static MultiPop read(Arguments arguments, String start, String end) {
    var pop =
        new MultiPop(
            arguments.take(CountArguments.positive(arguments, "numkeys")),
            arguments.nextIsSecondOf(start, end),
            arguments.accept("COUNT") ? CountArguments.positive(arguments, "count") : 1);
    arguments.end();
    return pop;
  }

  Reply run(Keyspace keys, Function<Slot, Reply> pop) {
    return names.stream()
        .filter(name -> keys.slot(name).exists())
        .findFirst()
        .map(name -> Reply.array(Reply.of(name), pop.apply(keys.slot(name))))
        .orElse(Reply.NULL_ARRAY);
  }
}
