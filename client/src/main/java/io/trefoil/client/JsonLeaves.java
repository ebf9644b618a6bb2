package io.trefoil.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Flattens JSON, so that documents can be compared field by field. */
final class JsonLeaves {
  private JsonLeaves() {}

  /**
   * The strings, numbers, booleans and nulls of a document, as JSON, by the field names that lead
   * to them. The elements of a list share a path, and their order does not matter.
   */
  static Map<String, List<String>> of(JsonNode document) {
    Map<String, List<String>> leaves = new HashMap<>();
    collect("", document, leaves);
    leaves.values().forEach(Collections::sort);
    return leaves;
  }

  private static void collect(String path, JsonNode node, Map<String, List<String>> leaves) {
    if (node.isObject()) {
      node.fieldNames()
          .forEachRemaining(name -> collect(path + "/" + name, node.get(name), leaves));
    } else if (node.isArray()) {
      node.forEach(element -> collect(path, element, leaves));
    } else {
      leaves.computeIfAbsent(path, any -> new ArrayList<>()).add(node.toString());
    }
  }
}
