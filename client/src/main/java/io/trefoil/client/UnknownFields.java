package io.trefoil.client;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds the fields of a stored document that a class does not know, and their places in the next
 * document.
 *
 * <p>A field is unknown if it is lost when the document is read as that class and written again
 * without a change. So a field that the function has cleared, or an entry that it has removed from
 * a map, does not come back.
 */
final class UnknownFields {

  /** A field to add to an object of the next document. */
  record Field(ObjectNode owner, String name, JsonNode value) {}

  /** An object as it is stored, and as the class sees it. */
  private record Gone(JsonNode stored, JsonNode known) {}

  private final Map<String, List<Field>> byPath = new LinkedHashMap<>();
  private final List<Gone> removed = new ArrayList<>();
  private final IdentityHashMap<JsonNode, String> added = new IdentityHashMap<>();

  /** Stored elements of lists: those that were found again, and the paths of those in doubt. */
  private final Set<JsonNode> placed = new HashSet<>();

  private final Map<JsonNode, String> doubtful = new LinkedHashMap<>();

  private UnknownFields() {}

  /**
   * The unknown fields by their path, which those of the elements of a list share.
   *
   * @param known the stored document after it was read and written as the class
   * @throws IOException if it cannot be told where some of them belong
   */
  static Map<String, List<Field>> find(JsonNode stored, JsonNode known, JsonNode next)
      throws IOException {
    var fields = new UnknownFields();
    fields.compare("", stored, known, next);
    for (Gone gone : List.copyOf(fields.removed)) {
      Optional<JsonNode> moved =
          fields.added.keySet().stream().filter(gone.known::equals).findAny();
      if (moved.isPresent()) {
        fields.placed.add(gone.stored);
        fields.compare(
            requireNonNull(fields.added.remove(moved.get())), gone.stored, gone.known, moved.get());
      }
    }
    fields.doubtful.keySet().removeAll(fields.placed);
    if (!fields.doubtful.isEmpty()) {
      throw new IOException(
          "an element of the list at '"
              + fields.doubtful.values().iterator().next()
              + "' has fields that the class does not know, and it is unclear whether that"
              + " element was changed or removed. Remove elements and add new ones in separate updates");
    }
    return fields.byPath;
  }

  private void compare(String path, JsonNode stored, JsonNode known, JsonNode next) {
    if (stored.isObject() && known.isObject() && next instanceof ObjectNode owner) {
      for (String name : names(stored)) {
        if (known.has(name)) {
          compare(path + "/" + name, stored.get(name), known.get(name), next.path(name));
        } else if (!next.has(name)) {
          byPath
              .computeIfAbsent(path + "/" + name, any -> new ArrayList<>())
              .add(new Field(owner, name, stored.get(name)));
        }
      }
      names(next).stream()
          .filter(name -> !stored.has(name))
          .forEach(name -> add(path, next.get(name)));
    } else if (stored.isArray() && known.isArray()) {
      compareLists(path, stored, known, next.isArray() ? next : MissingNode.getInstance());
    } else {
      if (stored.isObject()) {
        removed.add(new Gone(stored, known));
      }
      add(path, next);
    }
  }

  /** The class may have read the list into a set, so even its own order is not that of stored. */
  private void compareLists(String path, JsonNode stored, JsonNode known, JsonNode next) {
    boolean[] hasOrigin = new boolean[next.size()];
    if (!stored.equals(known)) {
      var read = new ListMatch(stored, known);
      var changed = new ListMatch(known, next);
      for (int i = 0; i < stored.size(); i++) {
        JsonNode element = stored.get(i);
        int old = read.successor(i) < 0 && stored.size() == known.size() ? i : read.successor(i);
        int now = old < 0 ? -1 : changed.successor(old);
        if (now >= 0) {
          hasOrigin[now] = true;
          placed.add(element);
        } else if (old < 0
            ? hasMore(element, known)
            : hasMore(element, known.get(old)) && changed.isInDoubt(old)) {
          doubtful.put(element, path);
        }
        compare(path, element, known.path(old), next.path(now));
      }
    }
    IntStream.range(0, next.size()).filter(i -> !hasOrigin[i]).forEach(i -> add(path, next.get(i)));
  }

  private static boolean hasMore(JsonNode stored, JsonNode known) {
    return !JsonLeaves.of(known).keySet().containsAll(JsonLeaves.of(stored).keySet());
  }

  /** Notes the objects that are new at their place. They may have been moved there. */
  private void add(String path, JsonNode next) {
    if (next.isObject()) {
      added.put(next, path);
    }
    next.forEach(child -> add(path, child));
  }

  private static List<String> names(JsonNode object) {
    List<String> names = new ArrayList<>();
    object.fieldNames().forEachRemaining(names::add);
    return names;
  }
}
