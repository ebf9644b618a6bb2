package io.trefoil.cli.load;

import io.trefoil.files.FileErrors;
import io.trefoil.files.TextFile;
import java.io.BufferedReader;
import java.io.FilterInputStream;
import java.io.FilterReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/// Opens a file of records. Its first bytes tell whether it is compressed.
public final class RecordFile {

  private static final byte[] GZIP = {0x1f, (byte) 0x8b};

  /// So many characters are looked at before the first record is read.
  private static final int HEAD = 1 << 16;

  private static final int BUFFER = 1 << 14;

  private RecordFile() {}

  /// Opens a file.
  ///
  /// @param format what the file looks like
  /// @param isText whether a spreadsheet wrote the lines of TSV
  /// @param consumed takes the number of bytes after each read
  /// @param warnings is told if the file may have been cut off, or may be misread
  /// @throws IOException if it cannot be read, or is not text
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
      var bytes = new PushbackInputStream(new CountingStream(file, consumed), GZIP.length);
      BufferedReader text = TextFile.open(isCompressed(bytes) ? new WholeGzip(bytes) : bytes);
      String head = TextFile.requireText(head(text));
      return switch (format) {
        case TSV -> {
          TsvTitle title = TsvTitle.in(head, layout.firstLine(), isText, warnings);
          var _ = text.skip(title.characters());
          yield new TsvReader(new LastLineCheck(text, warnings), title.lines(), isText, warnings);
        }
        case CSV -> new CsvReader(new LastLineCheck(text, warnings), head, layout, warnings);
        case JSON -> JsonReader.of(text, head, layout);
        case CONSUL, ETCD -> new ExportReader(text, format);
      };
    } catch (CharacterCodingException e) {
      file.close();
      throw new IOException("the file cannot be read: " + FileErrors.reason(e), e);
    } catch (IOException e) {
      file.close();
      throw e;
    }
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

  private static boolean isCompressed(PushbackInputStream in) throws IOException {
    byte[] first = in.readNBytes(GZIP.length);
    in.unread(first);
    return Arrays.equals(first, GZIP);
  }

  /// The beginning of a text, which the reader still has afterwards.
  private static String head(BufferedReader text) throws IOException {
    CharBuffer head = CharBuffer.allocate(HEAD);
    text.mark(HEAD + 1);
    for (int count = 0; count >= 0 && head.hasRemaining(); ) {
      count = text.read(head);
    }
    text.reset();
    return head.flip().toString();
  }

  /// Warns of a last line without a line feed. In JSON, a cut is an error of syntax instead.
  private static final class LastLineCheck extends FilterReader {

    private final Consumer<String> warnings;
    private boolean isInLine;

    LastLineCheck(Reader in, Consumer<String> warnings) {
      super(in);
      this.warnings = warnings;
    }

    @Override
    public int read(char[] text, int offset, int length) throws IOException {
      int count = super.read(text, offset, length);
      if (count < 0 && isInLine) {
        warnings.accept("the last line has no line feed, so the file may have been cut off");
      }
      isInLine = count > 0 && "\r\n".indexOf(text[offset + count - 1]) < 0;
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
