package io.trefoil.redis;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Commands on keys, by name.
public final class CommandTable {
  private final Map<String, CommandSpec> byName = new LinkedHashMap<>();

  /// A table of the commands of these groups.
  public CommandTable(List<List<CommandSpec>> groups) {
    groups.stream().flatMap(List::stream).forEach(spec -> byName.put(spec.name(), spec));
  }

  /// The command of this name, in any case.
  public Optional<CommandSpec> find(Bytes name) {
    return Optional.ofNullable(byName.get(name.upper()));
  }

  /// All, in the order in which they were given.
  public List<CommandSpec> all() {
    return List.copyOf(byName.values());
  }
}
