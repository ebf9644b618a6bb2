package io.trefoil.cli.load.redis;

import io.trefoil.client.Trefoil;
import io.trefoil.core.model.Key;
import io.trefoil.redis.Bytes;
import io.trefoil.service.StoredKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// What a [RedisExport] has found.
///
/// @param leftOut a message for each key or database that cannot be carried over
/// @param names all keys of each database that was read, also of the empty ones. It is empty for a
///   part of a Redis Cluster
public record RedisContents(List<String> leftOut, Map<Integer, Set<Bytes>> names) {
  /// Stands for a load from a file.
  public static final RedisContents NONE = new RedisContents(List.of(), Map.of());

  /// Describes each key that Trefoil has in these databases, and the server has not.
  ///
  /// @throws io.trefoil.client.TrefoilException if the keys cannot be listed
  public List<String> onlyIn(Trefoil store) {
    List<String> extra = new ArrayList<>();
    // The first prefix of database 0 is empty, and so includes its escaped names.
    names.forEach(
        (database, known) ->
            StoredKeys.prefixes(database, new byte[0]).stream()
                .limit(1)
                .flatMap(store::list)
                .flatMap(listed -> StoredKeys.nameOf(database, new Key(listed.key())).stream())
                .map(Bytes::of)
                .filter(name -> !known.contains(name))
                .forEach(name -> extra.add(new RedisKey(database, name, "").toString())));
    return extra;
  }
}
