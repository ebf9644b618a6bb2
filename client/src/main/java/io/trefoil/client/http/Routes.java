package io.trefoil.client.http;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The answer to {@code GET /v1/cluster/routes}. It is only a hint, because any node serves any key.
 *
 * @param tag the answer's ETag
 * @param cluster the cluster's id
 * @param addresses of the live members, by their names
 * @param proposers for each partition the name of a member, or empty text if it has no quorum
 */
record Routes(String tag, String cluster, Map<String, URI> addresses, List<String> proposers) {
  static final HttpCall REQUEST = HttpCall.get("/v1/cluster/routes");
  static final Routes NONE = new Routes("", "", Map.of(), List.of());

  static Routes read(String tag, JsonNode json) {
    Map<String, URI> addresses = new HashMap<>();
    JsonNode nodes = json.path("nodes");
    for (JsonNode node : nodes) {
      try {
        addresses.put(node.path("name").asText(), Endpoint.parse(node.path("address").asText()));
      } catch (IllegalArgumentException unusable) {
        // The member is used only if the application has given an address for it.
      }
    }
    List<String> proposers = new ArrayList<>();
    json.path("proposers")
        .forEach(index -> proposers.add(nodes.path(index.asInt()).path("name").asText()));
    return new Routes(tag, json.path("cluster").asText(), addresses, proposers);
  }

  boolean areKnown() {
    return !proposers.isEmpty();
  }

  /** The name of a key's proposer, or empty text. The routes must be known. */
  String proposerOf(String key) {
    return proposers.get((int) (((KeyHash.of(key) >>> 32) * proposers.size()) >>> 32));
  }

  boolean lacksQuorum(List<String> keys) {
    for (String key : keys) {
      if (areKnown() && proposerOf(key).isEmpty()) {
        return true;
      }
    }
    return false;
  }
}
