package io.trefoil.redis.command;

import static io.trefoil.redis.CommandGroup.STRING;

import io.trefoil.core.model.Value;
import io.trefoil.redis.Arguments;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.CommandSpec;
import io.trefoil.redis.KeyPositions;
import io.trefoil.redis.KeyType;
import io.trefoil.redis.Keyspace;
import io.trefoil.redis.Numbers;
import io.trefoil.redis.Reply;
import io.trefoil.redis.Slot;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Commands on strings. A string is the value that HTTP shows. A new one is plain octets, an edited
/// one keeps its content type, and a sum is `text/plain`, as after HTTP's `add`.
public final class StringCommands {
  /// The commands.
  public static final List<CommandSpec> ALL =
      List.of(
          STRING.reads("GET", 2, (slot, _) -> Reply.of(slot.string())),
          STRING.writes("SET", -3, StringCommands::set),
          STRING.writes("SETNX", 3, StringCommands::setIfAbsent),
          STRING.writes("SETEX", 4, (slot, rest) -> setExpiring(slot, rest, ExpiryUnit.EX)),
          STRING.writes("PSETEX", 4, (slot, rest) -> setExpiring(slot, rest, ExpiryUnit.PX)),
          STRING.writes("GETSET", 3, StringCommands::getAndSet),
          STRING.writes("GETDEL", 2, (slot, _) -> getAndDelete(slot)),
          STRING.writes("GETEX", -2, StringCommands::getAndExpire),
          STRING.writes("DELIFEQ", 3, StringCommands::deleteIfEqual),
          STRING.reads("MGET", -2, KeyPositions.EVERY, StringCommands::getEach),
          STRING.writes("MSET", -3, KeyPositions.PAIRS, (keys, rest) -> setEach(keys, rest, true)),
          STRING.writes(
              "MSETNX", -3, KeyPositions.PAIRS, (keys, rest) -> setEach(keys, rest, false)),
          STRING.writes(
              "APPEND", 3, (slot, rest) -> write(slot, orEmpty(slot).length, rest.next())),
          STRING.reads("STRLEN", 2, (slot, _) -> Reply.of(orEmpty(slot).length)),
          STRING.reads("GETRANGE", 4, StringCommands::getRange),
          STRING.reads("SUBSTR", 4, StringCommands::getRange),
          STRING.writes("SETRANGE", 4, StringCommands::setRange),
          STRING.writes("INCR", 2, (slot, _) -> add(slot, 1)),
          STRING.writes("DECR", 2, (slot, _) -> add(slot, -1)),
          STRING.writes("INCRBY", 3, (slot, rest) -> add(slot, rest.nextLong())),
          STRING.writes("DECRBY", 3, StringCommands::subtract),
          STRING.writes("INCRBYFLOAT", 3, StringCommands::addFloat));

  private static final String NUMBER_TYPE = "text/plain";

  private StringCommands() {}

  private static Reply set(Slot slot, Arguments arguments) {
    Bytes value = arguments.next();
    StringOptions options = new StringOptions(arguments, StringOptions.OF_SET);
    Optional<Long> time = options.time(slot);
    Reply old = options.returnsOld() ? Reply.of(slot.string()) : Reply.NULL;
    if (!options.conditionHolds(slot)) {
      return old;
    }
    slot.store(Value.of(value.array()));
    if (!options.keepsExpiry()) {
      time.ifPresentOrElse(slot::expireAt, slot::persist);
    }
    return options.returnsOld() ? old : Reply.OK;
  }

  private static Reply setIfAbsent(Slot slot, Arguments arguments) {
    boolean isAbsent = !slot.exists();
    if (isAbsent) {
      replace(slot, arguments.next());
    }
    return Reply.of(isAbsent);
  }

  private static Reply setExpiring(Slot slot, Arguments arguments, ExpiryUnit unit) {
    long time = unit.positiveToTime(arguments.next(), slot, arguments);
    replace(slot, arguments.next());
    slot.expireAt(time);
    return Reply.OK;
  }

  private static Reply getAndSet(Slot slot, Arguments arguments) {
    Reply old = Reply.of(slot.string());
    replace(slot, arguments.next());
    return old;
  }

  private static Reply getAndDelete(Slot slot) {
    Reply old = Reply.of(slot.string());
    slot.delete();
    return old;
  }

  private static Reply getAndExpire(Slot slot, Arguments arguments) {
    StringOptions options = new StringOptions(arguments, StringOptions.OF_GETEX);
    Optional<Long> time = options.time(slot);
    Optional<Bytes> value = slot.string();
    if (options.persists()) {
      slot.persist();
    }
    time.ifPresent(slot::expireAt);
    return Reply.of(value);
  }

  private static Reply deleteIfEqual(Slot slot, Arguments arguments) {
    return Reply.of(slot.string().equals(Optional.of(arguments.next())) && slot.delete());
  }

  private static Reply getEach(Keyspace keys, Arguments arguments) {
    return new Reply.Array(
        arguments.rest().stream()
            .map(keys::slot)
            .map(slot -> slot.type() == KeyType.STRING ? Reply.of(slot.string()) : Reply.NULL)
            .toList());
  }

  private static Reply setEach(Keyspace keys, Arguments arguments, boolean mayReplace) {
    if (arguments.remaining() % 2 != 0) {
      throw CommandException.arity(arguments.command());
    }
    Map<Slot, Bytes> values = new LinkedHashMap<>();
    while (arguments.hasNext()) {
      values.put(keys.slot(arguments.next()), arguments.next());
    }
    values.forEach((slot, value) -> slot.requireRoomForString(value.length()));
    boolean isSet = mayReplace || values.keySet().stream().noneMatch(Slot::exists);
    if (isSet) {
      values.forEach(StringCommands::replace);
    }
    return mayReplace ? Reply.OK : Reply.of(isSet);
  }

  private static void replace(Slot slot, Bytes value) {
    slot.store(Value.of(value.array()));
    slot.persist();
  }

  private static Reply getRange(Slot slot, Arguments arguments) {
    long start = arguments.nextLong();
    long end = arguments.nextLong();
    byte[] value = orEmpty(slot);
    long first = Math.max(0, start < 0 ? value.length + start : start);
    long last = Math.min(value.length - 1, Math.max(0, end < 0 ? value.length + end : end));
    boolean isEmpty = first > last || (start < 0 && start > end);
    slot.charge(isEmpty ? 0 : last - first);
    return Reply.of(
        isEmpty ? Bytes.EMPTY : Bytes.of(Arrays.copyOfRange(value, (int) first, (int) last + 1)));
  }

  private static Reply setRange(Slot slot, Arguments arguments) {
    long offset = arguments.nextLong();
    if (offset < 0) {
      throw new CommandException("ERR offset is out of range");
    }
    Bytes part = arguments.next();
    return part.length() == 0 ? Reply.of(orEmpty(slot).length) : write(slot, offset, part);
  }

  /// Writes a part of the string, after zeros if it is too short, and replies with its length.
  private static Reply write(Slot slot, long offset, Bytes part) {
    byte[] old = orEmpty(slot);
    slot.requireRoomForString(Math.min(offset, Integer.MAX_VALUE) + part.length());
    byte[] next = Arrays.copyOf(old, Math.max(old.length, (int) offset + part.length()));
    ByteBuffer.wrap(next).put((int) offset, part.array());
    slot.store(new Value(next, slot.state().value().map(Value::contentType).orElse(Value.OCTETS)));
    return Reply.of(next.length);
  }

  private static byte[] orEmpty(Slot slot) {
    return slot.string().orElse(Bytes.EMPTY).array();
  }

  private static Reply subtract(Slot slot, Arguments arguments) {
    long amount = arguments.nextLong();
    if (amount == Long.MIN_VALUE) {
      throw new CommandException("ERR decrement would overflow");
    }
    return add(slot, -amount);
  }

  private static Reply add(Slot slot, long amount) {
    long sum = Numbers.add(slot.string().map(Numbers::toLong).orElse(0L), amount);
    slot.store(new Value(Bytes.of(sum).array(), NUMBER_TYPE));
    return Reply.of(sum);
  }

  private static Reply addFloat(Slot slot, Arguments arguments) {
    Bytes old = slot.string().orElse(Bytes.of(0));
    Bytes amount = arguments.next();
    slot.charge(Numbers.floatWork(old) + Numbers.floatWork(amount));
    Bytes sum = Numbers.addFloats(old, amount);
    slot.store(new Value(sum.array(), NUMBER_TYPE));
    return Reply.of(sum);
  }
}
