package io.trefoil.runtime.view;

import java.util.List;

/// Puts the names of members into the sentences of the summary.
final class MemberNames {

  /// More members than this are counted, not named.
  static final int MAX_NAMES = 3;

  private MemberNames() {}

  /// Such as "a", "a and b", "a, b and c", or "4 members". The list must not be empty.
  static String of(List<String> names) {
    if (names.size() > MAX_NAMES) {
      return names.size() + " members";
    }
    List<String> sorted = names.stream().sorted().toList();
    String others = String.join(", ", sorted.subList(0, sorted.size() - 1));
    return (others.isEmpty() ? "" : others + " and ") + sorted.getLast();
  }

  /// The members as the subject of a sentence, with its verb.
  static String are(List<String> names) {
    return of(names) + (names.size() == 1 ? " is" : " are");
  }
}
