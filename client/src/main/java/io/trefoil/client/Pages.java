package io.trefoil.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.trefoil.client.http.HttpCall;
import io.trefoil.client.http.KeyPath;
import io.trefoil.client.http.Transport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Spliterators;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The pages of a listing. Each is read when it is needed, from any node. */
final class Pages extends Spliterators.AbstractSpliterator<JsonNode> {
  private static final Comparator<ListedKey> ASCENDING =
      Comparator.comparing(key -> KeyPath.utf8(key.key()), Arrays::compareUnsigned);

  /** Enough to count some hundred million keys. */
  private static final Duration MAX_COUNT_TIME = Duration.ofHours(1);

  private final String prefix;
  private Transport transport;
  private UnaryOperator<HttpCall> kind;
  private ListOptions options;
  private boolean isAtEnd;

  private Pages(Trefoil store, String prefix, ListOptions options, UnaryOperator<HttpCall> kind) {
    super(Long.MAX_VALUE, ORDERED | NONNULL);
    this.transport = store.transport();
    this.prefix = KeyPath.parameter(prefix);
    this.options = options;
    this.kind = kind;
  }

  /** The keys and folders of each page, in the order of the listing. */
  static Stream<List<ListedKey>> keys(Trefoil store, String prefix, ListOptions options) {
    ListOptions sized = sized(options, options.parameters.containsKey("values") ? 100 : 1_000);
    Comparator<ListedKey> order =
        options.parameters.containsKey("reverse") ? ASCENDING.reversed() : ASCENDING;
    return StreamSupport.stream(
            new Pages(store, prefix, sized, call -> call.expecting("keys")), false)
        .map(page -> keysOf(page, order));
  }

  /**
   * The first page is an ordinary request, so a small count keeps to the client's timeout. The rest
   * is one long request, for which a node has a much faster way than pages.
   */
  static Size size(Trefoil store, String prefix, ListOptions options) {
    ListOptions counting = options.with("count", "true");
    Pages pages = new Pages(store, prefix, sized(counting, 2_000), call -> call.expecting("count"));
    List<JsonNode> counts = new ArrayList<>();
    if (pages.tryAdvance(counts::add) && !options.parameters.containsKey("limit")) {
      long seconds =
          Math.max(
              1, Math.min(pages.transport.timeout().toSeconds(), HttpCall.MAX_DEADLINE_SECONDS));
      pages.options = counting.after(counts.get(0).path("next").asText());
      pages.transport = pages.transport.withLongerAttempts(MAX_COUNT_TIME);
      pages.kind =
          call ->
              call.expecting("count").with(HttpCall.DEADLINE, seconds + "s").taking(MAX_COUNT_TIME);
    }
    return Stream.concat(counts.stream(), StreamSupport.stream(pages, false))
        .map(page -> new Size(page.get("count").asLong(), page.path("bytes").asLong()))
        .reduce(new Size(0, 0), (a, b) -> new Size(a.keys() + b.keys(), a.bytes() + b.bytes()));
  }

  private static ListOptions sized(ListOptions options, int keys) {
    return options.parameters.containsKey("limit") ? options : options.pageSize(keys);
  }

  private static List<ListedKey> keysOf(JsonNode page, Comparator<ListedKey> order) {
    List<ListedKey> keys = new ArrayList<>();
    page.get("keys").forEach(key -> keys.add(new ListedKey(key)));
    if (!page.path("prefixes").isEmpty()) {
      page.get("prefixes")
          .forEach(
              folder ->
                  keys.add(
                      new ListedKey(JsonNodeFactory.instance.objectNode().set("prefix", folder))));
      keys.sort(order);
    }
    return keys;
  }

  @Override
  public boolean tryAdvance(Consumer<? super JsonNode> reader) {
    if (isAtEnd) {
      return false;
    }
    var path = new StringJoiner("&", "/v1/kv?", "");
    if (!prefix.isEmpty() || !options.parameters.containsKey("count")) {
      path.add("prefix=" + prefix);
    }
    options.parameters.forEach((name, value) -> path.add(name + "=" + KeyPath.parameter(value)));
    JsonNode page =
        transport
            .send(kind.apply(HttpCall.get(path.toString())))
            .orElseThrow(TrefoilException::of)
            .json();
    isAtEnd = !page.hasNonNull("next");
    options = options.after(page.path("next").asText());
    if (page.hasNonNull("unavailable")) {
      tell(page.get("unavailable"));
    }
    reader.accept(page);
    return true;
  }

  private void tell(JsonNode lacking) {
    List<String> missing = new ArrayList<>();
    lacking.path("missing").forEach(name -> missing.add(name.asText()));
    options.onUnavailable.accept(
        new ListOptions.Unavailable(
            lacking.path("partitions").asInt(), lacking.path("of").asInt(), List.copyOf(missing)));
  }
}
