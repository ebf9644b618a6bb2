package io.trefoil.redis.command;

import static io.trefoil.redis.CommandGroup.LIST;

import io.trefoil.redis.Arguments;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.CommandSpec;
import io.trefoil.redis.KeyPositions;
import io.trefoil.redis.Keyspace;
import io.trefoil.redis.Reply;
import io.trefoil.redis.Slot;
import io.trefoil.redis.collection.ElementList;
import io.trefoil.redis.collection.IndexRange;
import java.util.List;
import java.util.function.BiFunction;

/// Commands on lists. None of them waits.
public final class ListCommands {
  /// The commands.
  public static final List<CommandSpec> ALL =
      List.of(
          LIST.writes("LPUSH", -3, ListCommands::pushFirst),
          LIST.writes("RPUSH", -3, ListCommands::pushLast),
          LIST.writes("LPUSHX", -3, ifPresent(ListCommands::pushFirst)),
          LIST.writes("RPUSHX", -3, ifPresent(ListCommands::pushLast)),
          LIST.writes("LPOP", -2, (slot, rest) -> pop(slot, rest, false)),
          LIST.writes("RPOP", -2, (slot, rest) -> pop(slot, rest, true)),
          LIST.writes("LMOVE", 5, KeyPositions.TWO, ListCommands::move),
          LIST.writes("RPOPLPUSH", 3, KeyPositions.TWO, ListCommands::move),
          LIST.writes("LMPOP", -4, KeyPositions.COUNTED, ListCommands::popFromAny),
          LIST.reads("LLEN", 2, (slot, _) -> Reply.of(ElementList.in(slot).size())),
          LIST.reads("LRANGE", 4, ListCommands::getRange),
          LIST.reads("LINDEX", 3, ListCommands::get),
          LIST.writes("LSET", 4, ListCommands::set),
          LIST.writes("LTRIM", 4, ListCommands::trim),
          LIST.writes("LREM", 4, ListCommands::remove),
          LIST.writes("LINSERT", 5, ListCommands::insert),
          LIST.reads(
              "LPOS", -3, (slot, rest) -> new PositionSearch(rest).in(ElementList.in(slot))));

  private ListCommands() {}

  private static Reply pushFirst(Slot slot, Arguments arguments) {
    ElementList list = ElementList.in(slot);
    list.insert(0, arguments.rest().reversed());
    return Reply.of(list.size());
  }

  private static Reply pushLast(Slot slot, Arguments arguments) {
    ElementList list = ElementList.in(slot);
    list.insert(list.size(), arguments.rest());
    return Reply.of(list.size());
  }

  private static BiFunction<Slot, Arguments, Reply> ifPresent(
      BiFunction<Slot, Arguments, Reply> push) {
    return (slot, arguments) -> slot.exists() ? push.apply(slot, arguments) : Reply.of(0);
  }

  private static Reply pop(Slot slot, Arguments arguments, boolean atEnd) {
    if (arguments.remaining() > 1) {
      throw CommandException.arity(arguments.command());
    }
    boolean hasCount = arguments.hasNext();
    long count = hasCount ? CountArguments.natural(arguments) : 1;
    ElementList list = ElementList.in(slot);
    if (list.isEmpty()) {
      return hasCount ? Reply.NULL_ARRAY : Reply.NULL;
    }
    List<Bytes> popped = take(list, count, atEnd);
    return hasCount ? Reply.bulks(popped) : Reply.of(popped.getFirst());
  }

  private static List<Bytes> take(ElementList list, long count, boolean atEnd) {
    List<Bytes> taken = list.replace(IndexRange.outermost(count, atEnd, list.size()), List.of());
    return atEnd ? taken.reversed() : taken;
  }

  private static Reply popFromAny(Keyspace keys, Arguments arguments) {
    MultiPop pop = MultiPop.read(arguments, "LEFT", "RIGHT");
    return pop.run(keys, slot -> Reply.bulks(take(ElementList.in(slot), pop.count(), pop.atEnd())));
  }

  /// The element is pushed first, so it stays where it is if the target is full.
  private static Reply move(Keyspace keys, Arguments arguments) {
    Slot from = keys.slot(arguments.next());
    Slot to = keys.slot(arguments.next());
    boolean fromEnd = !arguments.hasNext() || arguments.nextIsSecondOf("LEFT", "RIGHT");
    boolean toEnd = arguments.hasNext() && arguments.nextIsSecondOf("LEFT", "RIGHT");
    ElementList source = ElementList.in(from);
    if (source.isEmpty()) {
      return Reply.NULL;
    }
    ElementList target = ElementList.in(to);
    target.insert(
        toEnd ? target.size() : 0, source.get(IndexRange.outermost(1, fromEnd, source.size())));
    return Reply.of(take(source, 1, fromEnd).getFirst());
  }

  private static Reply getRange(Slot slot, Arguments arguments) {
    IndexRange range = range(slot, arguments);
    return Reply.bulks(ElementList.in(slot).get(range));
  }

  private static Reply get(Slot slot, Arguments arguments) {
    ElementList list = ElementList.in(slot);
    return list.isEmpty()
        ? Reply.NULL
        : Reply.of(list.get(position(list, arguments)).stream().findFirst());
  }

  private static Reply set(Slot slot, Arguments arguments) {
    ElementList list = ElementList.in(slot);
    if (list.isEmpty()) {
      throw new CommandException("ERR no such key");
    }
    IndexRange position = position(list, arguments);
    if (position.equals(IndexRange.NONE)) {
      throw new CommandException("ERR index out of range");
    }
    list.replace(position, arguments.rest());
    return Reply.OK;
  }

  private static Reply trim(Slot slot, Arguments arguments) {
    IndexRange kept = range(slot, arguments);
    ElementList list = ElementList.in(slot);
    list.replace(new IndexRange(kept.to(), list.size()), List.of());
    list.replace(new IndexRange(0, kept.from()), List.of());
    // For WATCH it is a write, even if all elements stay.
    slot.store(list);
    return Reply.OK;
  }

  private static Reply remove(Slot slot, Arguments arguments) {
    long count = CountArguments.signed(arguments);
    long most = count == 0 ? Long.MAX_VALUE : Math.abs(count);
    return Reply.of(ElementList.in(slot).remove(arguments.next(), most, count < 0));
  }

  private static Reply insert(Slot slot, Arguments arguments) {
    int offset = List.of("BEFORE", "AFTER").indexOf(arguments.next().upper());
    if (offset < 0) {
      throw CommandException.syntax();
    }
    ElementList list = ElementList.in(slot);
    int pivot = list.elements().indexOf(arguments.next());
    if (pivot < 0) {
      return Reply.of(list.isEmpty() ? 0 : -1);
    }
    list.insert(pivot + offset, arguments.rest());
    return Reply.of(list.size());
  }

  private static IndexRange range(Slot slot, Arguments arguments) {
    return IndexRange.of(arguments.nextLong(), arguments.nextLong(), ElementList.in(slot).size());
  }

  private static IndexRange position(ElementList list, Arguments arguments) {
    long index = arguments.nextLong();
    return IndexRange.of(index, index, list.size());
  }
}
