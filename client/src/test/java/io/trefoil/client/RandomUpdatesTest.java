package io.trefoil.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;

/** Changes random documents as objects and as text, which must give the same JSON. */
@NullUnmarked
class RandomUpdatesTest {
  private static final List<String> LEAVES =
      List.of("1.123456789012345678", "1e3", "-0.0", "7", "null", "true", "\"\\u0041☘😀\"", "\"\"");

  private final ValueCodec codec = new ValueCodec(Optional.empty());

  @Test
  void onlyTheChangedPartsOfADocumentChange() {
    for (int seed = 0; seed < 2_000; seed++) {
      var random = new Random(seed);
      Object model = new ArrayList<>(List.of(document(random, 4), document(random, 4)));
      var edit = new Edit<>(codec, "a", Value.of(json(model)), Object.class);
      for (int changes = random.nextInt(5); changes > 0; changes--) {
        change(model, edit.object, random);
      }
      assertEquals(json(model), edit.write(edit.object).text(), "seed " + seed);
    }
  }

  private static Object document(Random random, int depth) {
    int kind = depth == 0 ? 0 : random.nextInt(3);
    Map<String, Object> parts = new LinkedHashMap<>();
    for (int i = kind == 0 ? 0 : random.nextInt(5); i > 0; i--) {
      parts.put("é" + i, document(random, depth - 1));
    }
    return switch (kind) {
      case 0 -> LEAVES.get(random.nextInt(LEAVES.size()));
      case 1 -> parts;
      default -> new ArrayList<>(parts.values());
    };
  }

  @SuppressWarnings("unchecked")
  private static void change(Object model, Object object, Random random) {
    int number = 10 + random.nextInt(1_000_000);
    if (model instanceof List<?> any && !any.isEmpty()) {
      var texts = (List<Object>) model;
      var values = (List<Object>) object;
      int i = random.nextInt(texts.size());
      switch (random.nextInt(8)) {
        case 0 -> List.of(texts, values).forEach(list -> list.remove(i));
        case 1 -> List.of(texts, values).forEach(list -> list.add(i, number));
        case 2 -> List.of(texts, values).forEach(Collections::reverse);
        default -> change(texts.get(i), values.get(i), random);
      }
    } else if (model instanceof Map) {
      var texts = (Map<String, Object>) model;
      var values = (Map<String, Object>) object;
      String name = "é" + random.nextInt(4);
      switch (random.nextInt(5)) {
        case 0 -> List.of(texts, values).forEach(map -> map.remove(name));
        case 1 -> List.of(texts, values).forEach(map -> map.put(name, number));
        default -> change(texts.get(name), values.get(name), random);
      }
    }
  }

  private static String json(Object model) {
    return switch (model) {
      case List<?> list ->
          list.stream().map(RandomUpdatesTest::json).collect(Collectors.joining(",", "[", "]"));
      case Map<?, ?> map ->
          map.entrySet().stream()
              .map(field -> "\"" + field.getKey() + "\":" + json(field.getValue()))
              .collect(Collectors.joining(",", "{", "}"));
      default -> model.toString();
    };
  }
}
