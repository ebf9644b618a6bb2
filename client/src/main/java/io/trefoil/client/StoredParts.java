package io.trefoil.client;

import static io.trefoil.client.JsonPart.MISSING;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Links a stored document to its view: the JSON that the class writes for it without any change.
 * The view may spell a value in another way, add defaults, and lack what the class does not know.
 */
final class StoredParts {
  private final ValueCodec codec;
  private final boolean keepsOrder;
  private final Map<JsonPart, JsonPart> stored = new HashMap<>();
  private final IdentityHashMap<Object, JsonPart> bySource = new IdentityHashMap<>();

  /** Objects and arrays of the view whose parts cannot be linked to the stored ones. */
  private final Set<JsonPart> opaque = new LinkedHashSet<>();

  /**
   * @param keepsOrder false if the class may have sorted its lists
   */
  StoredParts(ValueCodec codec, JsonPart view, JsonPart document, boolean keepsOrder) {
    this.keepsOrder = keepsOrder;
    this.codec = codec;
    link(view, document);
  }

  /** The stored part behind a part of the view; missing for a default. */
  JsonPart of(JsonPart view) {
    return stored.getOrDefault(view, MISSING);
  }

  /** The view of the very object that a part was written from; missing unless there is just one. */
  JsonPart viewOf(JsonPart part) {
    return bySource.getOrDefault(part.source, MISSING);
  }

  boolean isOpaque(JsonPart view) {
    return opaque.contains(view);
  }

  /** The name that the class gives a stored field, which may be an alias; empty if it has none. */
  Optional<String> nameIn(JsonPart view, JsonPart field) {
    return view.field(field.name) != MISSING || view.source instanceof Map
        ? Optional.of(field.name)
        : Optional.ofNullable(view.source)
            .map(any -> codec.namesOf(any.getClass()).get(field.name));
  }

  /**
   * Describes something in the stored part that the view lacks.
   *
   * @param isKept tells which parts are safe, and need no search
   */
  Optional<String> hiddenIn(JsonPart view, Predicate<JsonPart> isKept) {
    JsonPart part = of(view);
    if (isKept.test(view)) {
      return Optional.empty();
    }
    if (isOpaque(view) && !part.parts.isEmpty() && (view.source != null || part.isObject())) {
      return Optional.of("parts that the class does not write back");
    }
    return part.parts.stream()
        .filter(field -> part.isObject() && nameIn(view, field).isEmpty())
        .map(field -> "the unknown field '" + field.name + "'")
        .findFirst()
        .or(() -> view.parts.stream().flatMap(each -> hiddenIn(each, isKept).stream()).findFirst());
  }

  private void link(JsonPart view, JsonPart part) {
    if (view == MISSING) {
      return;
    }
    stored.put(view, part);
    if (view.source != null) {
      bySource.merge(view.source, view, (one, other) -> one == other ? one : MISSING);
    }
    if (view.isObject() && part.isObject()) {
      part.parts.forEach(field -> nameIn(view, field).ifPresent(it -> link(view.field(it), field)));
    } else if (view.isArray() && part.isArray()) {
      linkElements(view, part);
    } else if (!part.parts.isEmpty()) {
      opaque.add(view);
    }
  }

  private void linkElements(JsonPart view, JsonPart part) {
    boolean isAsLong = view.parts.size() == part.parts.size();
    if (view.source instanceof Collection<?> all
        && (all instanceof Set || !keepsOrder || !isAsLong)) {
      linkMembers(view, part, all);
    } else if (isAsLong) {
      for (int i = 0; i < view.parts.size(); i++) {
        link(view.parts.get(i), part.parts.get(i));
      }
    } else {
      opaque.add(view);
    }
  }

  /** Where the order is not that of the stored array, each element is looked up by its view. */
  private void linkMembers(JsonPart view, JsonPart part, Collection<?> set) {
    Map<Long, JsonPart> members = new HashMap<>();
    view.parts.forEach(member -> members.put(member.digest(), member));
    if (members.size() < view.parts.size()) {
      opaque.add(view);
    }
    Set<Class<?>> classes = new LinkedHashSet<>();
    set.forEach(member -> classes.add(member == null ? Object.class : member.getClass()));
    for (JsonPart element : part.parts) {
      JsonPart member = members.getOrDefault(element.digest(), MISSING);
      for (var types = classes.iterator(); member == MISSING && types.hasNext(); ) {
        member = members.getOrDefault(viewAs(types.next(), element).digest(), MISSING);
      }
      if (member == MISSING || of(member) != MISSING && !of(member).hasTextOf(element)) {
        opaque.add(view);
      }
      link(member, element);
    }
  }

  private JsonPart viewAs(Class<?> type, JsonPart element) {
    try {
      return codec.viewOf(element.text(), type);
    } catch (IOException _) {
      return MISSING; // The element has another of the set's classes.
    }
  }
}
