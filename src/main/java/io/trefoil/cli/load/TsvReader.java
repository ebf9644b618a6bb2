package io.trefoil.cli.load;

import io.trefoil.core.model.Key;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads records from text. Each line is a key in UTF-8, a tab, and the value: all bytes up to the
/// line feed. Or it is JSON without a tab; see [ListedLine]. Every other line is returned as
/// malformed, with its number. So is a line with the key of an earlier line, because records are
/// written in any order, and either value could remain.
public final class TsvReader implements RecordSource {

  private static final int BUFFER = 1 << 16;

  /// The last line of a complete listing over HTTP.
  private static final byte[] END_OF_LISTING = "{\"next\":null}".getBytes(StandardCharsets.UTF_8);

  private static final Pattern CONSUL = Pattern.compile("\\[\\s*($|\\{)");
  private static final Pattern ETCD = Pattern.compile("\\{\\s*($|\"(header|kvs)\")");

  private final InputStream in;
  private final boolean isText;
  private final SeenKeys seen = new SeenKeys();
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final byte[] buffer = new byte[BUFFER];
  private int position;
  private int limit;
  private long number;
  private long carriageReturns;

  /// A reader that starts at the first line.
  ///
  /// @param in the text, not compressed
  /// @param isText whether to drop a carriage return at the end of a line
  public TsvReader(InputStream in, boolean isText) {
    this.in = in;
    this.isText = isText;
  }

  @Override
  public Optional<RecordLine> next() throws IOException {
    Optional<byte[]> bytes;
    do {
      bytes = nextLine();
    } while (bytes.isPresent() && Arrays.equals(bytes.get(), END_OF_LISTING));
    return bytes.isEmpty() ? Optional.empty() : Optional.of(parse(bytes.get()));
  }

  private Optional<byte[]> nextLine() throws IOException {
    line.reset();
    if (!hasInput()) {
      return Optional.empty();
    }
    boolean isComplete = false;
    while (!isComplete && hasInput()) {
      isComplete = takeToLineFeed();
    }
    number++;
    byte[] bytes = line.toByteArray();
    if (bytes.length == 0 || bytes[bytes.length - 1] != '\r') {
      return Optional.of(bytes);
    }
    carriageReturns += isText ? 0 : 1;
    return Optional.of(isText ? Arrays.copyOf(bytes, bytes.length - 1) : bytes);
  }

  /// Refills the buffer if it is used up.
  private boolean hasInput() throws IOException {
    if (position == limit) {
      position = 0;
      limit = Math.max(0, in.read(buffer));
    }
    return position < limit;
  }

  /// Moves the buffer's bytes up to the next line feed into the line.
  ///
  /// @return whether there was a line feed
  private boolean takeToLineFeed() {
    int end = position;
    while (end < limit && buffer[end] != '\n') {
      end++;
    }
    line.write(buffer, position, end - position);
    position = Math.min(end + 1, limit);
    return end < limit;
  }

  @Override
  public long carriageReturns() {
    return carriageReturns;
  }

  @Override
  public void close() throws IOException {
    in.close();
    seen.close();
  }

  private RecordLine parse(byte[] bytes) throws IOException {
    int tab = 0;
    while (tab < bytes.length && bytes[tab] != '\t') {
      tab++;
    }
    boolean hasTab = tab < bytes.length;
    try {
      String text =
          StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, 0, tab)).toString();
      RecordLine.Entry entry =
          hasTab
              ? new RecordLine.Entry(
                  number, new Key(text), Arrays.copyOfRange(bytes, tab + 1, bytes.length))
              : withoutTab(text);
      return seen.add(entry.key(), number)
          .map(before -> malformed("the key is the same as on line " + before))
          .orElse(entry);
    } catch (CharacterCodingException _) {
      return malformed(hasTab ? "the key is not UTF-8" : "the line has no tab, and is not UTF-8");
    } catch (IllegalArgumentException e) {
      return malformed(e.getMessage());
    }
  }

  private RecordLine.Entry withoutTab(String text) throws IOException {
    if (number == 1) {
      refuseExport(text, CONSUL, FileFormat.CONSUL);
      refuseExport(text, ETCD, FileFormat.ETCD);
      if (!text.startsWith("{") && (text.contains(",") || text.contains(";"))) {
        throw new IOException("the first line has no tab; for CSV, add --format csv --key COLUMN");
      }
    }
    if (text.codePoints().count() == 1 && !hasInput()) {
      throw new IllegalArgumentException("the file ends within a line, so it is not complete");
    }
    if (!text.startsWith("{")) {
      throw new IllegalArgumentException("there is no tab after the key");
    }
    return ListedLine.parse(number, text);
  }

  private static void refuseExport(String line, Pattern beginning, FileFormat format)
      throws IOException {
    if (beginning.matcher(line).lookingAt()) {
      throw new IOException(
          "the file begins like an export of %s; if it is one, add --format %1$s; for other JSON, add --format json --key FIELD"
              .formatted(format));
    }
  }

  private RecordLine malformed(String reason) {
    return new RecordLine.Malformed(number, reason);
  }
}
