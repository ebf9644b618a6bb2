package io.trefoil.client;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** What a listing has. Immutable: {@code ListOptions.defaults().delimiter("/").values()}. */
public final class ListOptions {
  final Map<String, String> parameters;
  final Consumer<Unavailable> onUnavailable;

  /**
   * What a page lacks.
   *
   * @param partitions how many partitions were left out
   * @param of how many there are
   * @param missing the names of the nodes that cannot be reached
   */
  public record Unavailable(int partitions, int of, List<String> missing) {}

  private ListOptions(Map<String, String> parameters, Consumer<Unavailable> onUnavailable) {
    this.parameters = parameters;
    this.onUnavailable = onUnavailable;
  }

  /** All keys, without their values. */
  public static ListOptions defaults() {
    return new ListOptions(Map.of(), never -> {});
  }

  /** With the values. */
  public ListOptions values() {
    return with("values", "true");
  }

  /** Begins behind this key. */
  public ListOptions after(String key) {
    return with("after", key);
  }

  /**
   * One level only: keys that have this text behind the prefix are listed as {@linkplain
   * ListedKey#isFolder folders}.
   */
  public ListOptions delimiter(String text) {
    return with("delimiter", text);
  }

  /** How many keys one request asks for, 1 to 10,000. The default is 1,000, with values 100. */
  public ListOptions pageSize(int keys) {
    return with("limit", Integer.toString(keys));
  }

  /**
   * Leaves out the keys that have no quorum, instead of failing. The listener is told of each page
   * that lacks some.
   */
  public ListOptions partial(Consumer<Unavailable> listener) {
    return new ListOptions(with("partial", "true").parameters, Objects.requireNonNull(listener));
  }

  ListOptions with(String name, String value) {
    Map<String, String> more = new LinkedHashMap<>(parameters);
    more.put(name, Objects.requireNonNull(value, name));
    return new ListOptions(more, onUnavailable);
  }
}
