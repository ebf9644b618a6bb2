package io.trefoil.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A stored value that was read as an object, so that a changed object can be written back. */
final class Edit<T> {
  private static final String COLLECTION = "application/vnd.trefoil.";
  private static final Pattern SCORE =
      Pattern.compile("(?i)\"[+-]?(inf|(\\d+\\.?\\d*|\\.\\d+)(e[+-]?\\d+)?)\"");

  /** The ways to merge, of which the first counts whose result reads back as the new object. */
  private enum Attempt {
    /** Writes only the fields that have changed. */
    FEWEST_CHANGES,
    /** Also writes the unchanged fields that the stored JSON lacks. */
    WITH_DEFAULTS,
    /** Also matches the elements of lists by content, because the class may have sorted them. */
    SORTED_LISTS
  }

  private final ValueCodec codec;
  private final String key;
  private final Value stored;
  private final Class<T> type;

  /** Whether the type is stored without JSON: text, bytes or a {@link Value}. */
  private final boolean isPlain;

  final T object;

  /** The object's JSON before anyone could change it; null if it has none. */
  private final ValueCodec.@Nullable Traced view;

  /** The last value that this edit has made; at first the stored one. */
  private Value lastWritten;

  Edit(ValueCodec codec, String key, Value stored, Class<T> type) {
    this.codec = codec;
    this.key = key;
    this.stored = stored;
    this.type = type;
    lastWritten = stored;
    object = codec.decode(key, stored, type);
    isPlain = ValueCodec.isPlain(codec.rawClass(type));
    view = isPlain ? null : traceIfWritable();
  }

  /** A transaction may read a class that Jackson cannot write. */
  private ValueCodec.@Nullable Traced traceIfWritable() {
    try {
      return codec.trace(object);
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  /** This edit, or a new one if something else has written the key since. */
  Edit<T> on(Value current) {
    return current.equals(lastWritten) ? this : new Edit<>(codec, key, current, type);
  }

  /** Whether it is the very object that was read, and no number or text, which have no identity. */
  boolean hasRead(Object next) {
    return object == next && view != null && !view.sources().isEmpty();
  }

  /** Whether an object has parts of the one that was read. */
  boolean sharesPartsWith(Object next) {
    Set<Object> parts = Collections.newSetFromMap(new IdentityHashMap<>());
    parts.addAll(view == null ? List.of() : view.sources().values());
    return !parts.isEmpty()
        && codec.trace(next).sources().values().stream().anyMatch(parts::contains);
  }

  /** Whether an object may be the next state of the one that was read. */
  boolean fits(Object next) {
    return codec.rawClass(type).isInstance(next)
        || object.getClass().isInstance(next)
        || object instanceof Map && next instanceof Map
        || isList(object) && isList(next);
  }

  private static boolean isList(Object any) {
    return any instanceof Collection || any instanceof Object[];
  }

  /**
   * The stored value with the changes that lead to {@code next}.
   *
   * @throws MalformedValueException if it cannot take them without a loss
   */
  Value write(Object next) {
    try {
      Value value =
          switch (next) {
            case Value given -> given;
            case byte[] bytes when isPlain -> Value.of(bytes, stored.contentType());
            case String text when isPlain -> stored.withText(text);
            default -> Value.of(merge(codec.trace(next)), stored.contentType());
          };
      if (value != next && stored.contentType().startsWith(COLLECTION) && !value.equals(stored)) {
        requireCollection(codec.parse(value.bytes()));
      }
      lastWritten = value;
      return value;
    } catch (IOException e) {
      throw new MalformedValueException(key, "updated", ValueCodec.typeOf(type), e);
    }
  }

  /**
   * What the merge keeps or leaves out may change how the class reads the rest, as a default does
   * that is computed from another field. So the result is read again.
   */
  private byte[] merge(ValueCodec.Traced next) throws IOException {
    ValueCodec.Traced before = view != null ? view : codec.trace(object);
    byte[] json = stored.bytes();
    if (Arrays.equals(json, before.json())) {
      return next.json();
    }
    JsonPart was = codec.parse(before);
    JsonPart now = codec.parse(next);
    JsonPart document = codec.parse(json);
    for (Attempt attempt : Attempt.values()) {
      var parts = new StoredParts(codec, was, document, attempt != Attempt.SORTED_LISTS);
      String merged = JsonMerge.of(parts, was, now, attempt != Attempt.FEWEST_CHANGES);
      if (was.hasTextOf(now) && merged.equals(document.text())) {
        return json;
      }
      if (merged.equals(now.text()) || readsAs(merged, now)) {
        return merged.getBytes(ISO_8859_1);
      }
    }
    throw new IOException(
        "a stored field that the class reads but does not write would undo the change");
  }

  private boolean readsAs(String merged, JsonPart now) throws IOException {
    JsonPart read = codec.viewOf(merged, type);
    return read.hasTextOf(now) || agree(read, codec.viewOf(now.text(), type), now);
  }

  /**
   * Whether the merged JSON reads back as the new object would after a put. A field that a put
   * would not bring back either is ignored.
   */
  private static boolean agree(JsonPart read, JsonPart afterPut, JsonPart now) {
    if (read.isObject() && afterPut.isObject()) {
      return Stream.concat(read.parts.stream(), afterPut.parts.stream())
          .map(field -> field.name)
          .distinct()
          .allMatch(name -> agree(read.field(name), afterPut.field(name), now.field(name)));
    }
    return read.digest() == afterPut.digest() || afterPut.digest() != now.digest();
  }

  /** The Redis port could not read anything else ("Values" in docs/guides/redis.md). */
  private void requireCollection(JsonPart array) throws IOException {
    String kind = stored.contentType().substring(COLLECTION.length()).replace("+json", "");
    boolean hasPairs = kind.equals("hash") || kind.equals("zset");
    Set<String> members = new HashSet<>();
    boolean isValid = array.isArray() && !array.parts.isEmpty();
    for (JsonPart entry : array.parts) {
      var strings = hasPairs && entry.isArray() ? entry.parts : List.of(entry);
      isValid &=
          strings.size() == (hasPairs ? 2 : 1)
              && strings.stream().allMatch(Edit::isRedisString)
              && (!kind.equals("zset") || SCORE.matcher(strings.getLast().text()).matches())
              && (members.add(strings.getFirst().text()) || kind.equals("list"));
    }
    if (!isValid) {
      throw new IOException(
          "a Redis %s needs one or more %sstrings%s. To empty it, delete the key"
              .formatted(
                  kind,
                  hasPairs ? "pairs of " : "",
                  (kind.equals("list") ? "" : ", none repeated")
                      + (kind.equals("zset") ? ", with numbers as scores" : "")));
    }
  }

  private static boolean isRedisString(JsonPart part) {
    return (part.isObject() ? part.field("base64") : part).text().startsWith("\"");
  }
}
