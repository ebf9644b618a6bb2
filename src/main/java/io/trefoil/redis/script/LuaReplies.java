package io.trefoil.redis.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.trefoil.lua.LuaTable;
import io.trefoil.lua.ScriptStopped;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.Numbers;
import io.trefoil.redis.Reply;
import java.util.AbstractList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Converts between replies and Lua's values, as Redis does.
///
/// @param isResp3 whether the script has called `redis.setresp(3)`
record LuaReplies(boolean isResp3) {

  static String string(Bytes bytes) {
    return new String(bytes.array(), ISO_8859_1);
  }

  static Bytes bytes(String string) {
    return Bytes.of(string.getBytes(ISO_8859_1));
  }

  /// Converts a Lua string to the text of a status or error reply, which must be a single line.
  static String line(String string) {
    return bytes(string).text().replace('\r', ' ').replace('\n', ' ');
  }

  Object toLua(Reply reply) {
    return switch (reply) {
      case Reply.Status(String text) -> LuaTable.of("ok", string(Bytes.of(text)));
      case Reply.Failure(String text) -> LuaTable.of("err", string(Bytes.of(text)));
      case Reply.Int(long number) -> (double) number;
      case Reply.Bulk(Bytes bytes) -> string(bytes);
      case Reply.Real(double number) ->
          isResp3 ? LuaTable.of("double", number) : Numbers.format(number);
      case Reply.Null _, Reply.NullArray _ -> isResp3 ? null : Boolean.FALSE;
      case Reply.Array(var items) -> list(items);
      case Reply.SetOf(var items) -> isResp3 ? LuaTable.of("set", keyed(items, 1)) : list(items);
      case Reply.MapOf(var items) -> isResp3 ? LuaTable.of("map", keyed(items, 2)) : list(items);
      case Reply.Pairs(var items) -> isResp3 ? pairs(items) : list(items);
      case Reply.Bool _, Reply.Verbatim _, Reply.Encoded _, Reply.Push _, Reply.Several _ ->
          throw new IllegalArgumentException("no command on a key replies with " + reply);
    };
  }

  /// Converts the items lazily, as they are pushed to Lua and charged. So a huge reply exceeds the
  /// script's limit before all of it has been converted.
  private LuaTable list(List<? extends Reply> items) {
    return LuaTable.of(
        new AbstractList<Object>() {
          @Override
          public Object get(int index) {
            return toLua(items.get(index));
          }

          @Override
          public int size() {
            return items.size();
          }
        });
  }

  private LuaTable pairs(List<? extends Reply> items) {
    return LuaTable.of(
        IntStream.range(0, items.size() / 2)
            .mapToObj(i -> list(items.subList(2 * i, 2 * i + 2)))
            .toList());
  }

  /// @param step 1 for the members of a set, 2 for keys with their values
  private LuaTable keyed(List<? extends Reply> items, int step) {
    Map<Object, Object> fields = new LinkedHashMap<>();
    for (int i = 0; i < items.size(); i += step) {
      fields.put(toLua(items.get(i)), step == 1 ? true : toLua(items.get(i + 1)));
    }
    return new LuaTable(List.of(), fields);
  }

  Reply toReply(Object value) {
    return switch (value) {
      case String text -> Reply.of(bytes(text));
      case Double number ->
          Reply.of(Math.abs(number) < 0x1p63 ? number.longValue() : Long.MIN_VALUE);
      case Boolean truth -> isResp3 ? new Reply.Bool(truth) : truth ? Reply.of(1) : Reply.NULL;
      case LuaTable table -> ofTable(table);
      case null, default -> Reply.NULL;
    };
  }

  private Reply ofTable(LuaTable table) {
    Map<?, ?> fields = table.fields();
    if (fields.get("err") instanceof String text) {
      return new Reply.Failure(line(text));
    }
    if (fields.get("ok") instanceof String text) {
      return new Reply.Status(line(text));
    }
    if (fields.get("double") instanceof Double number) {
      return new Reply.Real(number);
    }
    if (fields.containsKey("big_number") || fields.containsKey("verbatim_string")) {
      throw new ScriptStopped(
          "ERR big_number and verbatim_string are not offered in scripts here.");
    }
    if (fields.get("map") instanceof LuaTable map) {
      return new Reply.MapOf(
          all(map.entries().stream().flatMap(each -> Stream.of(each.getKey(), each.getValue()))));
    }
    return fields.get("set") instanceof LuaTable set
        ? new Reply.SetOf(all(set.entries().stream().map(Map.Entry::getKey)))
        : new Reply.Array(all(table.items().stream()));
  }

  private List<Reply> all(Stream<?> values) {
    return values.map(this::toReply).toList();
  }
}
