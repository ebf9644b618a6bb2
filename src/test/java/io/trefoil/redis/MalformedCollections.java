package io.trefoil.redis;

import java.util.List;

/// What an HTTP client may store with a collection's content type. Node and console must refuse it.
public final class MalformedCollections {
  /// One value.
  ///
  /// @param type as TYPE names it
  public record Flawed(String type, String json) {}

  private MalformedCollections() {}

  /// One for each rule of the encoding.
  public static List<Flawed> all() {
    return """
        list []
        list ["a"
        list ["a"] 1
        list [1]
        list [null]
        list [["a"]]
        list ["\\ud800"]
        list [{"base64":"a"}]
        list [{"base64":"YQ ="}]
        list [{"base64":"YQ==","more":1}]
        set ["a",{"base64":"YQ=="}]
        hash {"a":"b"}
        hash ["ab","cd"]
        hash [["a","b","c"]]
        hash [["a","b"],["a","c"]]
        zset [["a","NaN"]]
        zset [["a","1"],["a","2"]]
        """
        .lines()
        .map(line -> line.split(" ", 2))
        .map(parts -> new Flawed(parts[0], parts[1]))
        .toList();
  }
}
