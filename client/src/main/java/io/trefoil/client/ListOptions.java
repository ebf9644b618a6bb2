package io.trefoil.client;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The options of a listing or a count. Immutable: each method returns a copy, as in {@code
 * ListOptions.defaults().delimiter("/").values()}.
 */
public final class ListOptions {
  final Map<String, String> parameters;
  final Consumer<Unavailable> onUnavailable;

  /**
   * What one page of a {@link #partial} listing has left out.
   *
   * @param partitions how many partitions were left out
   * @param of the total number of partitions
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

  /** Also returns each key's value, as {@link ListedKey#value}. */
  public ListOptions values() {
    return with("values", "true");
  }

  /**
   * Sets the lower bound: only this key and greater ones are listed, also in {@link #reverse}. Keys
   * are compared by their bytes in UTF-8.
   *
   * @param key a whole key, including the prefix. It need not exist
   */
  public ListOptions start(String key) {
    return with("start", key);
  }

  /**
   * Sets the upper bound: only keys below this one are listed, also in {@link #reverse}.
   *
   * @param key a whole key, including the prefix. It need not exist. If it is below {@link #start},
   *     the node refuses the listing
   */
  public ListOptions end(String key) {
    return with("end", key);
  }

  /** Lists the same keys in descending order. */
  public ListOptions reverse() {
    return with("reverse", "true");
  }

  /**
   * Begins the listing after this key or folder, which is not included. In {@link #reverse}, the
   * listing continues with smaller keys.
   */
  public ListOptions after(String key) {
    return with("after", key);
  }

  /**
   * Lists one level of a hierarchy. Keys that contain the delimiter after the prefix are combined
   * into folders ({@link ListedKey#isFolder}). With the prefix {@code a/} and the delimiter {@code
   * /}, the keys {@code a/b/1} and {@code a/b/2} appear as the one folder {@code a/b/}.
   */
  public ListOptions delimiter(String text) {
    return with("delimiter", text);
  }

  /**
   * Sets how many keys one request asks for. This does not limit the length of the listing. The
   * default is 1,000, or 100 with values. By default, nodes accept 1 to 10,000.
   */
  public ListOptions pageSize(int keys) {
    return with("limit", Integer.toString(keys));
  }

  /**
   * Leaves out the keys of partitions that have no quorum, instead of failing the whole listing.
   *
   * @param listener is called for each page that is incomplete, on the thread that reads the page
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
