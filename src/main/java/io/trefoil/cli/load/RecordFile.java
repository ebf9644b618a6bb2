package io.trefoil.cli.load;

import io.trefoil.cli.console.Doubts;
import io.trefoil.files.FileErrors;
import io.trefoil.files.TextFile;
import java.io.BufferedReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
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
  /// @param doubts is warned only now, and not while records are read
  /// @throws IOException if it cannot be read, or is not text
  public static RecordSource open(
      Path path,
      FileFormat format,
      DocumentLayout layout,
      boolean isText,
      LongConsumer consumed,
      Doubts doubts)
      throws IOException {
    InputStream file = Files.newInputStream(path);
    try {
      var bytes = new PushbackInputStream(new CountingStream(file, consumed), GZIP.length);
      boolean isCompressed = isCompressed(bytes);
      BufferedReader text = TextFile.open(isCompressed ? new WholeGzip(bytes) : bytes);
      String head = head(text);
      refuseNul(head, format);
      // In gzip and in JSON, a cut is an error instead.
      if (!isCompressed
          && (format == FileFormat.TSV || format == FileFormat.CSV)
          && !endsLine(path)) {
        doubts
            .warnings()
            .accept("the last line has no line feed, so the file may have been cut off");
      }
      if (format == FileFormat.ETCD && head.contains("\"key\"") && !head.contains("\"value\"")) {
        doubts.raise("the first keys of the export have no values", "export without --keys-only");
      }
      return switch (format) {
        case TSV -> {
          TsvTitle title = TsvTitle.in(head, layout.firstLine(), isText, doubts.warnings());
          title.checkRecords(head, isText, doubts.warnings());
          var _ = text.skip(title.characters());
          yield new TsvReader(text, title.lines(), isText);
        }
        case CSV -> new CsvReader(text, head, layout, doubts);
        case JSON -> JsonReader.of(text, head, layout);
        case CONSUL, ETCD -> new ExportReader(text, format);
      };
    } catch (CharacterCodingException e) {
      file.close();
      // etcd writes only ASCII, so another encoding is never the cause.
      String reason = format == FileFormat.ETCD ? "it is not text" : FileErrors.reason(e);
      throw new IOException("the file cannot be read: " + reason + format.advice(), e);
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

  private static void refuseNul(String head, FileFormat format) throws IOException {
    int at = head.indexOf(0);
    if (at >= 0) {
      throw new IOException(
          "line %d has a NUL character, as binary files and UTF-16 without a byte order mark have%s"
              .formatted(
                  head.substring(0, at + 1).lines().count(),
                  format.advice().isEmpty()
                      ? "; remove it, or save the file as UTF-8"
                      : format.advice()));
    }
  }

  /// In UTF-16, a zero byte may follow the line feed.
  private static boolean endsLine(Path path) throws IOException {
    try (InputStream end = Files.newInputStream(path)) {
      end.skipNBytes(Math.max(0, Files.size(path) - 2));
      return new String(end.readAllBytes(), StandardCharsets.ISO_8859_1).matches("(?s).?[\r\n]\0?");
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
