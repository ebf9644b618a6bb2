package io.trefoil.redis;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Numbers as Redis reads and prints them. Errors are [CommandException]s.
public final class Numbers {
  /// The error for a malformed float.
  public static final String NOT_A_FLOAT = "ERR value is not a valid float";

  private static final int MAX_INTEGER_LENGTH = 20;
  private static final int MAX_FLOAT_LENGTH = 5 * 1024 - 1;
  private static final int DECIMAL_PLACES = 17;

  /// The range of C's `long double` on x86.
  private static final BigDecimal LARGEST = new BigDecimal("1.18973149535723176502e4932");

  private static final BigDecimal SMALLEST = new BigDecimal("1.83e-4951");

  private static final Pattern DECIMAL =
      Pattern.compile("(?i)[+-]?(\\d++\\.?+\\d*+|\\.\\d++)(e[+-]?0*\\d{1,8})?");
  private static final Pattern HEXADECIMAL =
      Pattern.compile("(?i)[+-]?0x([\\da-f]++\\.?+[\\da-f]*+|\\.[\\da-f]++)(p[+-]?\\d++)?");
  private static final Pattern INFINITE = Pattern.compile("(?i)[+-]?inf(inity)?");

  private static final Pattern LONG_EXPONENT = Pattern.compile("[eEpP][+-]?\\d{3}");

  private Numbers() {}

  /// A whole number of 64 bits in its one spelling: no `+1`, `01`, `-0` or spaces.
  public static OptionalLong parseLong(Bytes bytes) {
    if (bytes.length() > MAX_INTEGER_LENGTH) {
      return OptionalLong.empty();
    }
    try {
      String text = bytes.text();
      long number = Long.parseLong(text);
      return Long.toString(number).equals(text) ? OptionalLong.of(number) : OptionalLong.empty();
    } catch (NumberFormatException _) {
      return OptionalLong.empty();
    }
  }

  /// The same, or the usual error.
  public static long toLong(Bytes bytes) {
    return parseLong(bytes)
        .orElseThrow(() -> new CommandException("ERR value is not an integer or out of range"));
  }

  /// The sum, or an error if it overflows.
  public static long add(long number, long amount) {
    try {
      return Math.addExact(number, amount);
    } catch (ArithmeticException _) {
      throw new CommandException("ERR increment or decrement would overflow");
    }
  }

  /// Whether it spells an infinity, such as `-inf`.
  public static boolean isInfinite(Bytes bytes) {
    return INFINITE.matcher(bytes.text()).matches();
  }

  /// A double, also `inf`; not `nan`, not hexadecimal, and no number beyond a double's range.
  public static OptionalDouble parseDouble(Bytes bytes) {
    double sign = bytes.length() > 0 && bytes.array()[0] == '-' ? -1 : 1;
    if (isInfinite(bytes)) {
      return OptionalDouble.of(sign * Double.POSITIVE_INFINITY);
    }
    Matcher decimal = DECIMAL.matcher(bytes.length() > MAX_FLOAT_LENGTH ? "" : bytes.text());
    double number = decimal.matches() ? Double.parseDouble(decimal.group()) : Double.NaN;
    return Double.isFinite(number)
            && (number != 0 || decimal.group(1).chars().allMatch(digit -> digit <= '0'))
        ? OptionalDouble.of(number)
        : OptionalDouble.empty();
  }

  /// The end of a range of scores. Here no digits are 0, and any size is rounded to a double.
  public static OptionalDouble parseBound(Bytes bytes) {
    if (bytes.length() == 0) {
      return OptionalDouble.of(0);
    }
    return bytes.length() <= MAX_FLOAT_LENGTH && DECIMAL.matcher(bytes.text()).matches()
        ? OptionalDouble.of(Double.parseDouble(bytes.text()))
        : parseDouble(bytes);
  }

  /// Whether [#addFloats] can read it.
  public static boolean isFloat(Bytes bytes) {
    return isInfinite(bytes) || parseFinite(bytes).isPresent();
  }

  /// The work for one operand of [#addFloats], as for [Slot#charge]. It grows with the square of
  /// the digits, of which a long exponent stands for thousands.
  public static long floatWork(Bytes number) {
    boolean isLong =
        number.length() > MAX_FLOAT_LENGTH || LONG_EXPONENT.matcher(number.text()).find();
    long digits = isLong ? MAX_FLOAT_LENGTH : number.length();
    return 2_000 + 100 * digits + digits * digits / 16;
  }

  /// The sum with at most 17 decimal places. It is computed in decimal, so 0.1 plus 0.2 is `0.3`.
  /// Redis uses `long double`, whose rounding errors depend on the processor.
  public static Bytes addFloats(Bytes number, Bytes amount) {
    if (!isFloat(number) || !isFloat(amount)) {
      throw new CommandException(NOT_A_FLOAT);
    }
    String digits =
        parseFinite(number)
            .flatMap(first -> parseFinite(amount).map(first::add))
            .filter(sum -> sum.abs().compareTo(LARGEST) <= 0)
            .orElseThrow(() -> new CommandException("ERR increment would produce NaN or Infinity"))
            .setScale(DECIMAL_PLACES, RoundingMode.HALF_EVEN)
            .toPlainString();
    int end = digits.length();
    while (digits.charAt(end - 1) == '0') {
      end--;
    }
    return Bytes.of(digits.substring(0, digits.charAt(end - 1) == '.' ? end - 1 : end));
  }

  private static Optional<BigDecimal> parseFinite(Bytes bytes) {
    String text = bytes.length() > MAX_FLOAT_LENGTH ? "" : bytes.upper();
    if (DECIMAL.matcher(text).matches()) {
      BigDecimal number = new BigDecimal(text);
      return number.signum() == 0
          ? Optional.of(BigDecimal.ZERO)
          : Optional.of(number)
              .filter(n -> n.abs().compareTo(LARGEST) <= 0 && n.abs().compareTo(SMALLEST) >= 0);
    }
    if (HEXADECIMAL.matcher(text).matches()) {
      return Optional.of(Double.parseDouble(text.contains("P") ? text : text + "P0"))
          .filter(Double::isFinite)
          .map(BigDecimal::new);
    }
    return Optional.empty();
  }

  /// The shortest digits that give the same double: `3`, `0.1`, `1e+30`, `-inf`.
  public static String format(double number) {
    if (Double.isNaN(number)) {
      return "nan";
    }
    if (Math.copySign(1, number) < 0) {
      return "-" + format(-number);
    }
    if (Double.isInfinite(number)) {
      return "inf";
    }
    if (number == Math.rint(number) && number <= 0x1p62) {
      return Long.toString((long) number);
    }
    BigDecimal decimal = BigDecimal.valueOf(number).stripTrailingZeros();
    int exponent = decimal.precision() - decimal.scale() - 1;
    if (decimal.scale() > -8 && (decimal.scale() < 7 || Math.abs(exponent) < 4)) {
      return decimal.toPlainString();
    }
    return decimal.scaleByPowerOfTen(-exponent).toPlainString()
        + (exponent < 0 ? "e" : "e+")
        + exponent;
  }
}
