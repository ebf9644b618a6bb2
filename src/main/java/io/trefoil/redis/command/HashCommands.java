package io.trefoil.redis.command;

import static io.trefoil.redis.CommandGroup.HASH;

import io.trefoil.redis.Arguments;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.CommandSpec;
import io.trefoil.redis.Numbers;
import io.trefoil.redis.Reply;
import io.trefoil.redis.Slot;
import io.trefoil.redis.collection.FieldMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Commands on hashes.
public final class HashCommands {
  /// The commands.
  public static final List<CommandSpec> ALL =
      List.of(
          HASH.writes("HSET", -4, HashCommands::set),
          HASH.writes("HMSET", -4, HashCommands::setWithoutCount),
          HASH.writes("HSETNX", 4, HashCommands::setIfAbsent),
          HASH.reads("HGET", 3, (slot, rest) -> Reply.of(get(slot, rest))),
          HASH.reads("HMGET", -3, HashCommands::getEach),
          HASH.writes("HDEL", -3, (slot, rest) -> Reply.of(FieldMap.in(slot).remove(rest.rest()))),
          HASH.reads("HGETALL", 2, (slot, _) -> getAll(slot)),
          HASH.reads("HKEYS", 2, (slot, _) -> Reply.bulks(column(pairs(slot), 0))),
          HASH.reads("HVALS", 2, (slot, _) -> Reply.bulks(column(pairs(slot), 1))),
          HASH.reads("HLEN", 2, (slot, _) -> Reply.of(FieldMap.in(slot).size())),
          HASH.reads("HEXISTS", 3, (slot, rest) -> Reply.of(get(slot, rest).isPresent())),
          HASH.reads("HSTRLEN", 3, HashCommands::length),
          HASH.writes("HINCRBY", 4, HashCommands::add),
          HASH.writes("HINCRBYFLOAT", 4, HashCommands::addFloat),
          HASH.reads("HRANDFIELD", -2, (slot, rest) -> draw(slot, rest)),
          HASH.reads("HSCAN", -3, CollectionScan.of(FieldMap::in)));

  private HashCommands() {}

  private static Reply set(Slot slot, Arguments arguments) {
    if (arguments.remaining() % 2 != 0) {
      throw CommandException.arity(arguments.command());
    }
    return Reply.of(FieldMap.in(slot).put(arguments.rest()));
  }

  private static Reply setWithoutCount(Slot slot, Arguments arguments) {
    set(slot, arguments);
    return Reply.OK;
  }

  private static Reply setIfAbsent(Slot slot, Arguments arguments) {
    return FieldMap.in(slot).get(arguments.peek()).isEmpty() ? set(slot, arguments) : Reply.of(0);
  }

  private static Optional<Bytes> get(Slot slot, Arguments arguments) {
    return FieldMap.in(slot).get(arguments.next());
  }

  private static Reply getEach(Slot slot, Arguments arguments) {
    FieldMap hash = FieldMap.in(slot);
    return new Reply.Array(arguments.rest().stream().map(hash::get).map(Reply::of).toList());
  }

  private static Reply getAll(Slot slot) {
    return new Reply.MapOf(FieldMap.in(slot).elements().stream().map(Reply::of).toList());
  }

  private static Reply length(Slot slot, Arguments arguments) {
    return Reply.of(get(slot, arguments).orElse(Bytes.EMPTY).length());
  }

  private static Reply add(Slot slot, Arguments arguments) {
    Bytes field = arguments.next();
    long amount = arguments.nextLong();
    FieldMap hash = FieldMap.in(slot);
    long old =
        Numbers.parseLong(hash.get(field).orElse(Bytes.of(0)))
            .orElseThrow(() -> new CommandException("ERR hash value is not an integer"));
    long sum = Numbers.add(old, amount);
    hash.put(List.of(field, Bytes.of(sum)));
    return Reply.of(sum);
  }

  private static Reply addFloat(Slot slot, Arguments arguments) {
    Bytes field = arguments.next();
    Bytes amount = arguments.next();
    slot.charge(Numbers.floatWork(amount));
    if (!Numbers.isFloat(amount)) {
      throw new CommandException(Numbers.NOT_A_FLOAT);
    }
    if (Numbers.isInfinite(amount)) {
      throw new CommandException("ERR value is NaN or Infinity");
    }
    FieldMap hash = FieldMap.in(slot);
    Bytes old = hash.get(field).orElse(Bytes.of(0));
    slot.charge(Numbers.floatWork(old));
    if (!Numbers.isFloat(old)) {
      throw new CommandException("ERR hash value is not a float");
    }
    Bytes sum = Numbers.addFloats(old, amount);
    hash.put(List.of(field, sum));
    return Reply.of(sum);
  }

  private static Reply draw(Slot slot, Arguments arguments) {
    if (!arguments.hasNext()) {
      return RandomDraw.single(column(RandomDraw.ONE.from(pairs(slot), slot), 0));
    }
    RandomDraw draw = RandomDraw.read(arguments, "WITHVALUES");
    List<List<Bytes>> drawn = draw.from(pairs(slot), slot);
    return draw.isPaired()
        ? new Reply.Pairs(drawn.stream().flatMap(List::stream).map(Reply::of).toList())
        : Reply.bulks(column(drawn, 0));
  }

  private static List<List<Bytes>> pairs(Slot slot) {
    List<Bytes> flat = FieldMap.in(slot).elements();
    return IntStream.range(0, flat.size() / 2)
        .mapToObj(i -> flat.subList(2 * i, 2 * i + 2))
        .toList();
  }

  private static List<Bytes> column(List<List<Bytes>> pairs, int index) {
    return pairs.stream().map(pair -> pair.get(index)).toList();
  }
}
