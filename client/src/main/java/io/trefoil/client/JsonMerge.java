package io.trefoil.client;

import static io.trefoil.client.JsonPart.MISSING;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Applies the changes of an update's function to the stored JSON. It compares the function's result
 * ({@code now}) with the view that the function got ({@code was}; see {@link StoredParts}).
 *
 * <p>A value that is equal in both keeps its stored text. That is always safe, because the class
 * reads the same from it. A number or text that the function has moved keeps its stored text too.
 *
 * <p>Stored content is <i>hidden</i> if the view lacks it, and an object is <i>passed on</i> if the
 * result has the very Java object that the function got. A field that the class does not know stays
 * only in an object that is certainly the stored one: the top object, a Java object that the
 * function has passed on, or the value of an unchanged field of these. Any other object may be an
 * edited copy or a replacement, and nothing tells which. So the merge fails if the object that it
 * displaces has an unknown field, or if it was added while such an object was removed.
 */
final class JsonMerge {
  private final StoredParts stored;
  private final boolean addsDefaults;

  /** The parts of the view whose Java objects are in the result. */
  private final Set<JsonPart> passedOn = new HashSet<>();

  /** The parts of the view that were deleted, or replaced by null. */
  private final List<JsonPart> removed = new ArrayList<>();

  private boolean hasAddedObject;
  private final Deque<String> path = new ArrayDeque<>();

  /** The parts of the view whose stored text is in the result. */
  private final Set<JsonPart> kept = new HashSet<>();

  /** The stored texts of the values that have left their places, by their text in the view. */
  private final Map<String, Set<String>> moved;

  private JsonMerge(StoredParts stored, boolean addsDefaults, Map<String, Set<String>> moved) {
    this.moved = moved;
    this.stored = stored;
    this.addsDefaults = addsDefaults;
  }

  /**
   * @param addsDefaults whether to write unchanged fields that the stored document lacks
   * @throws IOException if something would be lost
   */
  static String of(StoredParts stored, JsonPart was, JsonPart now, boolean addsDefaults)
      throws IOException {
    // The first pass finds the values that have left their places. The second gives them their
    // stored text at their new places.
    var first = new JsonMerge(stored, addsDefaults, Map.of());
    String json = first.merge(was, now);
    Map<String, Set<String>> moved = new HashMap<>();
    first.findLeft(was, moved);
    moved.entrySet().removeIf(each -> each.getValue().equals(Set.of(each.getKey())));
    return moved.isEmpty() ? json : new JsonMerge(stored, addsDefaults, moved).merge(was, now);
  }

  private String merge(JsonPart was, JsonPart now) throws IOException {
    findPassedOn(now);
    String json = write(was, now, true);
    for (JsonPart old : hasAddedObject ? removed : List.<JsonPart>of()) {
      requireNothingHidden(old); // The added object may be its edited copy.
    }
    return json;
  }

  /** Collects the stored texts of the single values that were not kept in place. */
  private void findLeft(JsonPart view, Map<String, Set<String>> found) {
    if (kept.contains(view) || stored.of(view) == MISSING) {
      return;
    }
    view.parts.forEach(part -> findLeft(part, found));
    if (!view.isObject() && !view.isArray() && !view.text().equals("null")) {
      found.computeIfAbsent(view.text(), _ -> new HashSet<>()).add(stored.of(view).text());
    }
  }

  /** The text to write for a value: its stored one if it has moved here, else its own. */
  private String spelling(JsonPart value) throws IOException {
    Set<String> texts = moved.getOrDefault(value.text(), Set.of(value.text()));
    if (texts.size() > 1) {
      throw lost("the difference between the stored values " + new TreeSet<>(texts));
    }
    return texts.iterator().next();
  }

  private void findPassedOn(JsonPart now) {
    if (stored.viewOf(now) != MISSING) {
      passedOn.add(stored.viewOf(now));
    }
    now.parts.forEach(this::findPassedOn);
  }

  /**
   * @param displaced what the view has at this place
   * @param isSame whether that is certainly the same object
   */
  private String write(JsonPart displaced, JsonPart now, boolean isSame) throws IOException {
    JsonPart was = stored.viewOf(now);
    if (was != MISSING) {
      isSame = true;
    } else if (!passedOn.contains(displaced) && stored.of(displaced) != MISSING) {
      was = displaced;
    }
    if (!stored.isOpaque(was) && isAlike(was, now)) {
      return now.isObject() ? object(was, now, isSame) : array(was, now, isSame);
    }
    boolean isEqual = isEqual(was, now);
    if (now.text().equals("null")) {
      removed.add(was);
    } else if (!(isEqual && isSame)) {
      requireNothingHidden(was);
    }
    if (isEqual) {
      kept.add(was);
      return stored.of(was).text();
    }
    hasAddedObject |= now.isObject();
    return now.isObject()
        ? object(MISSING, now, false)
        : now.isArray() ? array(MISSING, now, false) : spelling(now);
  }

  private boolean isAlike(JsonPart was, JsonPart now) {
    return was.isArray() && now.isArray() && stored.of(was).isArray()
        || was.isObject() && now.isObject() && stored.of(was).isObject() && kind(was) == kind(now);
  }

  private static Class<?> kind(JsonPart part) {
    return part.source == null || part.source instanceof Map ? Map.class : part.source.getClass();
  }

  private static boolean isEqual(JsonPart was, JsonPart now) {
    return was.hasTextOf(now) || isUnordered(now) && was.digest() == now.digest();
  }

  private static boolean isUnordered(JsonPart part) {
    return part.source instanceof Set && !(part.source instanceof SequencedSet);
  }

  private String object(JsonPart was, JsonPart now, boolean isSame) throws IOException {
    var fields = new LinkedHashMap<String, String>();
    Set<String> done = new HashSet<>();
    boolean isChanged = false;
    for (JsonPart field : stored.of(was).parts) {
      Optional<String> known = stored.nameIn(was, field);
      String name = known.orElse(field.name);
      JsonPart old = was.field(name);
      JsonPart next = now.field(name);
      if (known.isEmpty() && !isSame && next == MISSING) {
        throw lost("the unknown field '" + name + "'");
      }
      // With an alias or a repeated name, only the last stored field is the linked one.
      boolean isLinked = old == MISSING || stored.of(old) == field;
      // Empty text drops the field.
      String text =
          next != MISSING && isLinked
              ? part(name, old, next, isSame && isEqual(old, next))
              : isEqual(old, next) ? field.text() : "";
      if (text.equals(field.text())) {
        fields.put(field.name, field.head() + text);
      } else {
        isChanged = true;
        if (next == MISSING && !passedOn.contains(old)) {
          removed.add(old);
        } else if (!text.isEmpty()) {
          fields.put(name, (name.equals(field.name) ? field : next).head() + text);
        }
      }
      done.add(name);
    }
    for (JsonPart next : now.parts) {
      if (done.add(next.name) && (addsDefaults || !isEqual(was.field(next.name), next))) {
        fields.put(next.name, next.head() + part(next.name, MISSING, next, false));
        isChanged = true;
      }
    }
    if (now.source instanceof LinkedHashMap && !isEqual(was, now)) {
      now.parts.stream()
          .filter(next -> fields.containsKey(next.name))
          .forEach(next -> fields.putLast(next.name, fields.get(next.name)));
      isChanged = true;
    }
    return isChanged || was == MISSING
        ? "{" + String.join(",", fields.values()) + "}"
        : stored.of(was).text();
  }

  private String array(JsonPart was, JsonPart now, boolean isSame) throws IOException {
    Map<JsonPart, JsonPart> displaced = displaced(was, now);
    boolean isUnchanged = isSame && isEqual(was, now);
    List<String> elements = new ArrayList<>();
    for (int i = 0; i < now.parts.size(); i++) {
      JsonPart old = displaced.getOrDefault(now.parts.get(i), MISSING);
      boolean isInPlace = isUnchanged && (isUnordered(now) || old == was.parts.get(i));
      elements.add(part(Integer.toString(i), old, now.parts.get(i), isInPlace));
    }
    List<String> before = was.parts.stream().map(each -> stored.of(each).text()).toList();
    boolean isKept =
        isUnordered(now)
            ? new HashSet<>(elements).equals(new HashSet<>(before))
            : elements.equals(before);
    return isKept && was != MISSING
        ? stored.of(was).text()
        : "[" + String.join(",", elements) + "]";
  }

  /**
   * For each element that was not passed on, the old one whose spelling it takes: an equal one, or
   * else the one at its position in a list that has kept its length.
   */
  private Map<JsonPart, JsonPart> displaced(JsonPart was, JsonPart now) throws IOException {
    Set<JsonPart> gone = new LinkedHashSet<>(was.parts);
    gone.removeIf(passedOn::contains);
    Map<JsonPart, JsonPart> displaced = new HashMap<>();
    pair(
        now,
        gone,
        displaced,
        i -> was.element(i).hasTextOf(now.element(i)) ? was.element(i) : MISSING);
    Map<Long, Deque<JsonPart>> equal = new HashMap<>();
    gone.forEach(old -> equal.computeIfAbsent(old.digest(), _ -> new ArrayDeque<>(1)).add(old));
    pair(now, gone, displaced, i -> next(equal.get(now.element(i).digest())));
    boolean hasNewObjects =
        now.parts.stream().anyMatch(it -> !it.parts.isEmpty() && isNew(it, displaced));
    pair(
        now, gone, displaced, i -> was.parts.size() == now.parts.size() ? was.element(i) : MISSING);
    for (JsonPart old : hasNewObjects ? gone : Set.<JsonPart>of()) {
      requireNothingHidden(old);
    }
    removed.addAll(gone);
    return displaced;
  }

  private void pair(
      JsonPart now, Set<JsonPart> gone, Map<JsonPart, JsonPart> pairs, IntFunction<JsonPart> old) {
    for (int i = 0; i < now.parts.size(); i++) {
      JsonPart candidate = isNew(now.element(i), pairs) ? old.apply(i) : MISSING;
      if (gone.remove(candidate)) {
        pairs.put(now.element(i), candidate);
      }
    }
  }

  private boolean isNew(JsonPart element, Map<JsonPart, JsonPart> pairs) {
    return stored.viewOf(element) == MISSING && !pairs.containsKey(element);
  }

  private static JsonPart next(@Nullable Deque<JsonPart> queue) {
    return queue == null || queue.isEmpty() ? MISSING : queue.remove();
  }

  private String part(String name, JsonPart was, JsonPart now, boolean isSame) throws IOException {
    path.addLast(name);
    String text = write(was, now, isSame);
    path.removeLast();
    return text;
  }

  private void requireNothingHidden(JsonPart was) throws IOException {
    Optional<String> hidden = stored.hiddenIn(was, part -> part != was && passedOn.contains(part));
    if (hidden.isPresent()) {
      throw lost(hidden.get());
    }
  }

  private IOException lost(String what) {
    return new IOException(
        "the change at '/%s' would drop %s. Let the class hold that too, or remove the old part in an update of its own"
            .formatted(String.join("/", path), what));
  }
}
