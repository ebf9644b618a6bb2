package io.trefoil.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds out what has become of each element of a JSON list. In this order, a new element is the old
 * one that
 *
 * <ol>
 *   <li>is equal, if possible at the same position;
 *   <li>is the only one with the same id, or else the only one with the same text in some field;
 *   <li>is at the same position of a list of the same length, and has some value in common.
 * </ol>
 */
final class ListMatch {
  private static final Pattern ID = Pattern.compile(".*([/_-]id|Id|ID)");

  private final List<Map<String, List<String>>> olds = new ArrayList<>();
  private final List<Map<String, List<String>>> news = new ArrayList<>();

  /** For each old element the position of the new one, and the reverse; -1 for none. */
  private final int[] successors;

  private final int[] origins;

  ListMatch(JsonNode before, JsonNode after) {
    Set<String> paths = JsonLeaves.of(after).keySet();
    before.forEach(element -> olds.add(JsonLeaves.of(element)));
    olds.forEach(leaves -> leaves.keySet().retainAll(paths));
    after.forEach(element -> news.add(JsonLeaves.of(element)));
    successors = new int[olds.size()];
    origins = new int[news.size()];
    Arrays.fill(successors, -1);
    Arrays.fill(origins, -1);

    matchInPlace(Map::equals);
    Map<Object, List<Integer>> equal = new HashMap<>();
    unmatched(origins)
        .forEach(i -> equal.computeIfAbsent(news.get(i), any -> new ArrayList<>()).add(i));
    unmatched(successors)
        .forEach(old -> equal.getOrDefault(olds.get(old), List.of()).forEach(i -> match(old, i)));
    matchByUniqueValue((path, values) -> ID.matcher(path).matches());
    matchByUniqueValue((path, values) -> values.get(0).startsWith("\""));
    if (olds.size() == news.size()) {
      matchInPlace((old, now) -> !Collections.disjoint(old.entrySet(), now.entrySet()));
    }
  }

  /** The new position of an old element; -1 if it was not found. */
  int successor(int old) {
    return successors[old];
  }

  /**
   * Whether an old element without a successor may not have been removed after all: a new one
   * stands in its place or has a value that only it had, or it has a twin that has stayed.
   */
  boolean isInDoubt(int old) {
    long place = matchedBefore(successors, old);
    Set<Object> own = new HashSet<>(olds.get(old).entrySet());
    for (int other = 0; other < olds.size(); other++) {
      if (other != old) {
        if (successors[other] >= 0 && olds.get(other).equals(olds.get(old))) {
          return true;
        }
        own.removeAll(olds.get(other).entrySet());
      }
    }
    return unmatched(origins)
        .anyMatch(
            i ->
                matchedBefore(origins, i) == place
                    || !Collections.disjoint(own, news.get(i).entrySet()));
  }

  private void matchInPlace(BiPredicate<Map<String, List<String>>, Map<String, List<String>>> fit) {
    IntStream.range(0, Math.min(olds.size(), news.size()))
        .filter(i -> fit.test(olds.get(i), news.get(i)))
        .forEach(i -> match(i, i));
  }

  /** Matches nothing where two fields disagree. */
  private void matchByUniqueValue(BiPredicate<String, List<String>> identifies) {
    Map<Object, Integer> inOlds = uniqueValues(olds, identifies);
    Map<Integer, Set<Integer>> forward = new HashMap<>();
    Map<Integer, Set<Integer>> backward = new HashMap<>();
    uniqueValues(news, identifies)
        .forEach(
            (value, now) -> {
              int old = inOlds.getOrDefault(value, -1);
              if (old >= 0 && now >= 0) {
                forward.computeIfAbsent(old, any -> new HashSet<>()).add(now);
                backward.computeIfAbsent(now, any -> new HashSet<>()).add(old);
              }
            });
    forward.forEach(
        (old, found) -> {
          int now = found.iterator().next();
          if (found.size() == 1 && Set.of(old).equals(backward.get(now))) {
            match(old, now);
          }
        });
  }

  /** The position of the element that has a value in a field; -1 if several have it. */
  private static Map<Object, Integer> uniqueValues(
      List<Map<String, List<String>>> elements, BiPredicate<String, List<String>> identifies) {
    Map<Object, Integer> positions = new HashMap<>();
    for (int i = 0; i < elements.size(); i++) {
      for (var leaf : elements.get(i).entrySet()) {
        if (identifies.test(leaf.getKey(), leaf.getValue())) {
          positions.merge(leaf, i, (first, second) -> -1);
        }
      }
    }
    return positions;
  }

  private void match(int old, int now) {
    if (successors[old] < 0 && origins[now] < 0) {
      successors[old] = now;
      origins[now] = old;
    }
  }

  private static IntStream unmatched(int[] partners) {
    return IntStream.range(0, partners.length).filter(i -> partners[i] < 0);
  }

  private static long matchedBefore(int[] partners, int position) {
    return Arrays.stream(partners, 0, position).filter(partner -> partner >= 0).count();
  }
}
