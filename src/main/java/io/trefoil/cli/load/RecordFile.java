package io.trefoil.cli.load;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/// Opens a file of records. Its first bytes tell whether it is compressed, and whether it is text
/// in another form than UTF-8.
public final class RecordFile {

  private static final byte[] GZIP = {0x1f, (byte) 0x8b};
  private static final byte[] UTF_16_LITTLE = {(byte) 0xff, (byte) 0xfe};
  private static final byte[] UTF_16_BIG = {(byte) 0xfe, (byte) 0xff};
  private static final byte[] BYTE_ORDER_MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};
  private static final int HEAD = 4096;
  private static final int BUFFER = 1 << 14;

  private RecordFile() {}

  /// Opens a file.
  ///
  /// @param format what the file looks like
  /// @param isText whether to drop a byte order mark, and carriage returns at the ends of lines
  /// @param consumed takes the number of bytes after each read
  /// @param warnings is told if the file may have been cut off
  /// @throws IOException if it cannot be read, or is not UTF-8
  public static RecordSource open(
      Path path,
      FileFormat format,
      DocumentLayout layout,
      boolean isText,
      LongConsumer consumed,
      Consumer<String> warnings)
      throws IOException {
    InputStream file = Files.newInputStream(path);
    try {
      return read(peekable(new CountingStream(file, consumed)), format, layout, isText, warnings);
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  private static RecordSource read(
      PushbackInputStream file,
      FileFormat format,
      DocumentLayout layout,
      boolean isText,
      Consumer<String> warnings)
      throws IOException {
    var content = startsWith(file, GZIP) ? peekable(new WholeGzip(file)) : file;
    if (startsWith(content, UTF_16_LITTLE) || startsWith(content, UTF_16_BIG)) {
      throw new IOException("the file is text in UTF-16; convert it to UTF-8 first");
    }
    if (head(content).indexOf(0) >= 0) {
      throw new IOException(
          "the file has zero bytes: it is in UTF-16, or no text. Only UTF-8 and gzip are read;"
              + " write binary values as JSON, with 'base64'");
    }
    if (startsWith(content, BYTE_ORDER_MARK)) {
      if (!isText && !format.hasDocuments()) {
        throw new IOException(
            "the file begins with a byte order mark, which is no part of a key; use --text, or --format csv or json");
      }
      content.skipNBytes(BYTE_ORDER_MARK.length);
    }
    return switch (format) {
      case TSV -> new TsvReader(new LastLineCheck(content, warnings), isText);
      case CSV -> new CsvReader(new LastLineCheck(content, warnings), head(content), layout);
      case JSON -> JsonReader.of(content, head(content), layout);
      case CONSUL, ETCD -> new ExportReader(content, format);
    };
  }

  /// A gzip file can have several parts, one after the other. Java takes a damaged one for the end
  /// of the file.
  private static final class WholeGzip extends GZIPInputStream {

    private static final int TRAILER_BYTES = 8;

    WholeGzip(InputStream file) throws IOException {
      super(file, BUFFER);
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
      int count = super.read(bytes, from, length);
      if (count < 0 && (inf.getRemaining() > TRAILER_BYTES || in.available() > 0)) {
        throw new ZipException("the compressed file is damaged behind its first part");
      }
      return count;
    }
  }

  private static PushbackInputStream peekable(InputStream in) {
    return new PushbackInputStream(in, HEAD);
  }

  /// The beginning of a file, with a character for each byte.
  private static String head(PushbackInputStream in) throws IOException {
    byte[] head = in.readNBytes(HEAD);
    in.unread(head);
    return new String(head, StandardCharsets.ISO_8859_1);
  }

  private static boolean startsWith(PushbackInputStream in, byte[] bytes) throws IOException {
    byte[] head = in.readNBytes(bytes.length);
    in.unread(head);
    return Arrays.equals(head, bytes);
  }

  /// Warns of a last line without a line feed. In JSON, a cut is an error of syntax instead.
  private static final class LastLineCheck extends FilterInputStream {

    private final Consumer<String> warnings;
    private boolean isInLine;

    LastLineCheck(InputStream in, Consumer<String> warnings) {
      super(in);
      this.warnings = warnings;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      int count = super.read(bytes, offset, length);
      if (count < 0 && isInLine) {
        warnings.accept("the last line has no line feed, so the file may have been cut off");
      }
      isInLine = count > 0 && bytes[offset + count - 1] != '\n';
      return count;
    }
  }

  /// Counts the bytes that are read.
  private static final class CountingStream extends FilterInputStream {

    private final LongConsumer consumed;

    CountingStream(InputStream in, LongConsumer consumed) {
      super(in);
      this.consumed = consumed;
    }

    @Override
    public int read() throws IOException {
      int b = super.read();
      consumed.accept(b < 0 ? 0 : 1);
      return b;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      int count = super.read(bytes, offset, length);
      consumed.accept(Math.max(0, count));
      return count;
    }
  }
}
