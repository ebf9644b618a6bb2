package io.trefoil.redis.command;

import io.trefoil.redis.Arguments;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.Glob;
import io.trefoil.redis.KeyType;
import io.trefoil.redis.Reply;
import io.trefoil.redis.Slot;
import io.trefoil.redis.collection.StoredCollection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/// HSCAN, SSCAN and ZSCAN. They return all at once with cursor 0, as Redis does for a small one.
final class CollectionScan {
  private Optional<Bytes> pattern = Optional.empty();
  private boolean namesOnly;

  private CollectionScan(KeyType type, Arguments arguments) {
    while (arguments.hasNext()) {
      switch (arguments.next().upper()) {
        case "MATCH" -> pattern = Optional.of(arguments.next());
        case "NOVALUES" -> wantNames(type == KeyType.HASH, "NOVALUES", "HSCAN");
        case "NOSCORES" -> wantNames(type == KeyType.ZSET, "NOSCORES", "ZSCAN");
        case "COUNT" -> {
          if (arguments.nextLong() < 1) {
            throw CommandException.syntax();
          }
        }
        default -> throw CommandException.syntax();
      }
    }
  }

  /// The command for one type of collection.
  static BiFunction<Slot, Arguments, Reply> of(Function<Slot, StoredCollection> opener) {
    return (slot, arguments) -> {
      requireCursor(arguments.next());
      StoredCollection collection = opener.apply(slot);
      List<Bytes> found =
          collection.isEmpty()
              ? List.of()
              : new CollectionScan(collection.type(), arguments).matches(collection, slot);
      return Reply.array(Reply.of("0"), Reply.bulks(found));
    };
  }

  private static void requireCursor(Bytes cursor) {
    try {
      Long.parseUnsignedLong(cursor.upper().stripLeading());
    } catch (NumberFormatException _) {
      throw new CommandException("ERR invalid cursor");
    }
  }

  private void wantNames(boolean isAllowed, String option, String command) {
    if (!isAllowed) {
      throw new CommandException("ERR " + option + " option can only be used in " + command);
    }
    namesOnly = true;
  }

  private List<Bytes> matches(StoredCollection collection, Slot slot) {

    // Compiling fills a table with a row for each of 256 bytes.
    slot.charge(pattern.map(text -> 256L * (20 + 4L * text.length())).orElse(0L));
    Optional<Glob> glob = pattern.map(Glob::new);
    List<Bytes> elements = collection.elements();
    int width = elements.size() / collection.size();
    List<Bytes> found = new ArrayList<>();
    for (int i = 0; i < elements.size(); i += width) {
      Bytes name = elements.get(i);
      glob.ifPresent(each -> slot.charge(each.work(name)));
      if (glob.isEmpty() || glob.get().matches(name)) {
        found.addAll(elements.subList(i, i + (namesOnly ? 1 : width)));
      }
    }
    return found;
  }
}
