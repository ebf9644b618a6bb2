package io.trefoil.redis.command;

import io.trefoil.redis.Arguments;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.Reply;
import io.trefoil.redis.collection.ElementList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What LPOS looks for. As COUNT and as MAXLEN, 0 means all.
final class PositionSearch {
  private final Bytes wanted;
  private long rank = 1;
  private OptionalLong count = OptionalLong.empty();
  private long maxLength;

  PositionSearch(Arguments arguments) {
    wanted = arguments.next();
    while (arguments.hasNext()) {
      switch (arguments.next().upper()) {
        case "RANK" -> rank = CountArguments.signed(arguments);
        case "COUNT" ->
            count = OptionalLong.of(CountArguments.natural(arguments, "COUNT can't be negative"));
        case "MAXLEN" -> maxLength = CountArguments.natural(arguments, "MAXLEN can't be negative");
        default -> throw CommandException.syntax();
      }
      if (rank == 0) {
        throw new CommandException(
            "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second ..."
                + " or use negative to start from the end of the list");
      }
    }
  }

  Reply in(ElementList list) {
    List<Bytes> elements = list.elements();
    int size = elements.size();
    Stream<Reply> found =
        IntStream.range(0, size)
            .limit(maxLength == 0 ? size : maxLength)
            .map(step -> rank > 0 ? step : size - 1 - step)
            .filter(index -> elements.get(index).equals(wanted))
            .skip(Math.abs(rank) - 1)
            .mapToObj(Reply::of);
    return count.isEmpty()
        ? found.findFirst().orElse(Reply.NULL)
        : new Reply.Array(found.limit(count.getAsLong() == 0 ? size : count.getAsLong()).toList());
  }
}
