package io.trefoil.lua;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/// A copy of a Lua table.
///
/// @param items the values of the keys 1, 2, 3 and so on, up to the first that is missing
/// @param fields all other keys, with their values
public record LuaTable(List<?> items, Map<?, ?> fields) {

  /// A table with only items.
  public static LuaTable of(List<?> items) {
    return new LuaTable(items, Collections.emptyMap());
  }

  /// A table with one field.
  public static LuaTable of(String name, Object value) {
    return new LuaTable(List.of(), Collections.singletonMap(name, value));
  }

  /// All keys and values, the items first.
  public List<Map.Entry<?, ?>> entries() {
    List<Map.Entry<?, ?>> all = new ArrayList<>();
    items.forEach(item -> all.add(Map.entry(all.size() + 1.0, item)));
    all.addAll(fields.entrySet());
    return all;
  }
}
