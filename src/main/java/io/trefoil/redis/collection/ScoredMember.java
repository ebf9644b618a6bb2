package io.trefoil.redis.collection;

import io.trefoil.redis.Bytes;
import io.trefoil.redis.KeyType;
import io.trefoil.redis.Numbers;
import java.util.regex.Pattern;

/// A member of a sorted set. Members are ordered by score, then by name.
///
/// @param score never NaN or -0
/// @param digits the score as it is stored, so that a write need not print all scores again
public record ScoredMember(Bytes name, double score, Bytes digits)
    implements Comparable<ScoredMember> {
  private static final Pattern DIGITS = Pattern.compile("-?(inf|\\d++(\\.\\d++)?(e[+-]?\\d++)?)");

  /// Turns -0 into 0.
  public ScoredMember {
    score += 0.0;
  }

  /// A member with a new score.
  public static ScoredMember of(Bytes name, double score) {
    return new ScoredMember(name, score, Bytes.of(Numbers.format(score + 0.0)));
  }

  static ScoredMember stored(Bytes name, Bytes digits) {
    String text = digits.text();
    if (!DIGITS.matcher(text).matches()) {
      throw CollectionJson.malformed(KeyType.ZSET, "a score is not a number such as \"1.5\"");
    }
    return new ScoredMember(name, Double.parseDouble(text.replace("inf", "Infinity")), digits);
  }

  @Override
  public int compareTo(ScoredMember other) {
    return score == other.score ? name.compareTo(other.name) : Double.compare(score, other.score);
  }
}
