package io.trefoil.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NumbersTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "+1", "01", "-0", " 1", "1\n", "1.0", "١", "9223372036854775808"})
  void anIntegerHasOneSpelling(String text) {
    assertEquals(OptionalLong.empty(), Numbers.parseLong(Bytes.of(text)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", ".", "nan", " 1", "1 ", "1d", "1e", "1e400", "1e-400", "1e9999999999"})
  void theseAreNoDoubles(String text) {
    assertEquals(OptionalDouble.empty(), Numbers.parseDouble(Bytes.of(text)));
  }

  @ParameterizedTest
  @CsvSource({
    "3.0,3",
    "+.10,0.1",
    "-INFINITY,-inf",
    "1e18,1000000000000000000",
    "1e30,1e+30",
    "1e-6,0.000001",
    "15e-8,1.5e-7",
    "1798512066.18,1798512066.18",
    "16.0,16"
  })
  void aDoubleIsPrintedAsRedisDoes(String text, String printed) {
    assertEquals(printed, Numbers.format(Numbers.parseDouble(Bytes.of(text)).orElseThrow()));
  }

  @ParameterizedTest
  @CsvSource({"0.1,0.2,0.3", "5e3,200,5200", "0,-1e-30,0", "0e-99999999,1,1"})
  void floatsAreAddedInDecimal(String number, String amount, String sum) {
    assertEquals(sum, Numbers.addFloats(Bytes.of(number), Bytes.of(amount)).text());
  }

  @ParameterizedTest
  @CsvSource({"1,inf", "1e4932,1e4932", "1,1e99999999", "1,1e-99999999"})
  void aSumStaysInRange(String number, String amount) {
    assertThrows(
        CommandException.class, () -> Numbers.addFloats(Bytes.of(number), Bytes.of(amount)));
  }
}
