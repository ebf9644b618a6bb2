package io.trefoil.lua;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// `cjson.encode` and `cjson.decode`, with the defaults of Lua CJSON. Bytes above 127 are passed
/// through unchanged, even if they are not valid UTF-8.
final class LuaJson {

  private static final int STEPS_PER_CALL = 100;
  private static final int STEPS_PER_VALUE = 10;
  private static final int STEPS_PER_FRACTION = 100;
  private static final MathContext DIGITS = new MathContext(14, RoundingMode.HALF_EVEN);

  /// Before parsing, each byte above 127 is replaced by this lone surrogate plus the byte. After
  /// parsing, such a byte can then be told from a character that was written as a JSON escape. The
  /// byte must stay as it is, whereas the escaped character must be encoded as UTF-8.
  private static final int RAW = 0xDC00;

  private static final JsonFactory JSON =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
          .enable(JsonWriteFeature.ESCAPE_FORWARD_SLASHES)
          .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
          .build();

  private final StepMeter meter;

  LuaJson(StepMeter meter) {
    this.meter = meter;
    meter.charge(STEPS_PER_CALL);
  }

  String encode(Object value) {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = JSON.createGenerator(text)) {
      write(value, out);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    return text.toString().replace("\177", "\\u007f");
  }

  private void write(Object value, JsonGenerator out) throws IOException {
    meter.charge(STEPS_PER_VALUE);
    switch (value) {
      case Boolean truth -> out.writeBoolean(truth);
      case Double number -> out.writeNumber(print(number));
      case String text -> out.writeString(counted(text));
      case LuaTable table -> writeTable(table, out);
      case OpaqueValue.FUNCTION ->
          throw new LuaError("Cannot serialise function: type not supported");
      case null, default -> out.writeNull();
    }
  }

  private void writeTable(LuaTable table, JsonGenerator out) throws IOException {
    int length = arrayLength(table);
    if (length > 0) {
      out.writeStartArray();
      for (int i = 0; i < length; i++) {
        write(i < table.items().size() ? table.items().get(i) : table.fields().get(i + 1.0), out);
      }
      out.writeEndArray();
      return;
    }
    out.writeStartObject();
    for (Map.Entry<?, ?> entry : table.entries()) {
      out.writeFieldName(
          switch (entry.getKey()) {
            case String name -> counted(name);
            case Double number -> print(number);
            default ->
                throw new LuaError("Cannot serialise table: table key must be a number or string");
          });
      write(entry.getValue(), out);
    }
    out.writeEndObject();
  }

  /// The length of a table as a JSON array: its highest key, if all keys are positive integers.
  /// Otherwise 0, and the table becomes a JSON object.
  private static int arrayLength(LuaTable table) {
    double highest = table.items().size();
    for (Object key : table.fields().keySet()) {
      if (!(key instanceof Double number && number >= 1 && number == Math.rint(number))) {
        return 0;
      }
      highest = Math.max(highest, number);
    }
    if (highest > 10 && highest > 2 * (table.items().size() + table.fields().size())) {
      throw new LuaError("Cannot serialise table: excessively sparse array");
    }
    return (int) highest;
  }

  /// Formats a number like `%.14g` in C.
  private String print(double number) {
    if (!Double.isFinite(number)) {
      throw new LuaError("Cannot serialise number: must not be NaN or Inf");
    }
    if (number == Math.rint(number) && Math.abs(number) < 1e14) {
      return Long.toString((long) number);
    }
    meter.charge(STEPS_PER_FRACTION + Math.abs(Math.getExponent(number)));
    BigDecimal rounded = new BigDecimal(number, DIGITS).stripTrailingZeros();
    int exponent = rounded.precision() - rounded.scale() - 1;
    return exponent >= -4 && exponent < DIGITS.getPrecision()
        ? rounded.toPlainString()
        : rounded.scaleByPowerOfTen(-exponent) + String.format(Locale.ROOT, "e%+03d", exponent);
  }

  Object decode(String text) {
    char[] characters = counted(text).toCharArray();
    for (int i = 0; i < characters.length; i++) {
      characters[i] |= (char) (characters[i] < 128 ? 0 : RAW);
    }
    try (JsonParser in = JSON.createParser(characters)) {
      in.nextToken();
      Object value = read(in, 0);
      if (in.nextToken() != null) {
        throw new LuaError("Expected the end but found another value");
      }
      return value;
    } catch (JsonProcessingException malformed) {
      meter.charge(20 * STEPS_PER_CALL);
      throw new LuaError(
          "Expected value but found invalid token: " + malformed.getOriginalMessage());
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private Object read(JsonParser in, int depth) throws IOException {
    meter.charge(STEPS_PER_VALUE);
    if (depth > LuaState.DEEPEST) {
      throw new LuaError("Found too many nested data structures (" + depth + ")");
    }
    return switch (in.currentToken()) {
      case START_ARRAY -> {
        List<Object> items = new ArrayList<>();
        while (in.nextToken() != JsonToken.END_ARRAY) {
          items.add(read(in, depth + 1));
        }
        yield LuaTable.of(items);
      }
      case START_OBJECT -> {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
          in.nextToken();
          fields.put(bytes(name), read(in, depth + 1));
        }
        yield new LuaTable(List.of(), fields);
      }
      case VALUE_STRING -> bytes(in.getText());
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> in.getDoubleValue();
      case VALUE_TRUE, VALUE_FALSE -> in.getBooleanValue();
      case VALUE_NULL -> OpaqueValue.JSON_NULL;
      case null, default -> throw new LuaError("Expected value but found T_END at character 1");
    };
  }

  private static String bytes(String parsed) {
    StringBuilder bytes = new StringBuilder(parsed.length());
    parsed
        .codePoints()
        .forEach(
            point -> {
              if (point < 128 || (point & ~127) == RAW + 128) {
                bytes.append((char) (point & 255));
              } else {
                bytes.append(new String(Character.toString(point).getBytes(UTF_8), ISO_8859_1));
              }
            });
    return bytes.toString();
  }

  private String counted(String text) {
    meter.charge(text.length() / 2);
    return text;
  }
}
