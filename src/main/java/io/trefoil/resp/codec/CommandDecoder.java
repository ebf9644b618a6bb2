package io.trefoil.resp.codec;

import io.trefoil.redis.Bytes;
import io.trefoil.service.Budget;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Reads one command from bytes that arrive in pieces: an array of bulk strings, or an inline line.
///
/// Memory grows with the bytes that have arrived, never with an announced length. A well-formed
/// command that is too large, or finds no memory, is skipped and refused, and the connection goes
/// on. Each byte is looked at once.
public final class CommandDecoder {

  /// A command of up to so many bytes is not counted as an upload.
  private static final int SMALL = 4 << 10;

  /// About the memory of a word without its bytes.
  private static final int WORD_BYTES = 48;

  /// These are the limits of Redis. Beyond them, it ends the connection too.
  private static final int MAX_LINE_BYTES = 64 << 10;

  private static final int MAX_BULK_BYTES = 512 << 20;
  private static final int MAX_UNAUTHENTICATED_WORDS = 10;
  private static final int MAX_UNAUTHENTICATED_BULK = 16 << 10;

  private static final int MAX_COUNT_LENGTH = 32;
  private static final byte[] NOTHING = {};

  /// What a client may send.
  ///
  /// @param wordBytes the longest argument
  /// @param commandBytes the most memory of one command
  /// @param isUnauthenticated whether it has yet to authenticate, and may send only enough for that
  public record Allowance(int wordBytes, int commandBytes, boolean isUnauthenticated) {}

  private final Allowance allowed;
  private final Supplier<Budget.Hold> uploads;
  private final StringBuilder line = new StringBuilder();
  private List<Bytes> words = new ArrayList<>(4);

  /// 0 before the head of an array.
  private int missingWords;

  private byte[] word = NOTHING;

  /// -1 while a line is read.
  private int wordLength = -1;

  /// How much of the word and of its line end has arrived.
  private int arrived;

  private int bytes;
  private int counted;

  /// Null while the command is small.
  private Budget.Hold upload;

  /// Null unless the rest of the command is skipped.
  private ProblemException refusal;

  /// A decoder for the next command of a connection.
  ///
  /// @param uploads opens a hold for a large command
  public CommandDecoder(Allowance allowed, Supplier<Budget.Hold> uploads) {
    this.allowed = allowed;
    this.uploads = uploads;
  }

  /// Reads up to the end of the command; empty if more bytes are needed. An empty line or array is
  /// a command without words.
  public Optional<ReceivedCommand> read(ByteBuffer input) throws FramingException {
    while (input.hasRemaining()) {
      boolean hasEnded = wordLength < 0 ? readLine(input) : readWord(input);
      if (hasEnded && missingWords == 0) {
        return Optional.of(
            new ReceivedCommand(
                words, bytes, Optional.ofNullable(upload), Optional.ofNullable(refusal)));
      }
    }
    return Optional.empty();
  }

  /// Gives back the memory of a command that will not be completed.
  public void abandon() {
    if (upload != null) {
      upload.close();
      upload = null;
    }
  }

  private boolean readLine(ByteBuffer input) throws FramingException {
    int before = line.length();
    while (input.hasRemaining()) {
      char next = (char) (input.get() & 0xff);
      if (line.isEmpty() && missingWords > 0 && next != '$') {
        throw new FramingException(
            "expected '$', got '" + (next < ' ' || next > '~' ? '?' : next) + "'");
      }
      if (next == '\n') {
        endLine();
        line.setLength(0);
        return true;
      }
      line.append(next);
      checkLine();
    }
    if (isInline() && !take(2 * (line.length() - before))) {
      throw new FramingException("no memory for so long an inline request");
    }
    return false;
  }

  private boolean isInline() {
    return missingWords == 0 && (line.isEmpty() || line.charAt(0) != '*');
  }

  private void checkLine() throws FramingException {
    if (line.length() > MAX_COUNT_LENGTH && !isInline()) {
      throw new FramingException(
          "too big " + (missingWords == 0 ? "mbulk" : "bulk") + " count string");
    }
    if (line.length() > (allowed.isUnauthenticated ? MAX_UNAUTHENTICATED_BULK : MAX_LINE_BYTES)) {
      throw new FramingException("too big inline request");
    }
    if (line.length() == 2 && line.charAt(0) == 0x16 && line.charAt(1) == 3) {
      throw new FramingException("this port has no TLS");
    }
  }

  private void endLine() throws FramingException {
    if (isInline()) {
      inline(line.toString());
    } else if (missingWords == 0) {
      missingWords =
          count("multibulk", Long.MIN_VALUE, Integer.MAX_VALUE, MAX_UNAUTHENTICATED_WORDS);
    } else {
      wordLength = count("bulk", 0, MAX_BULK_BYTES, MAX_UNAUTHENTICATED_BULK);
      if (wordLength > allowed.wordBytes) {
        skip(
            tooLarge(
                "An argument has %d bytes, more than trefoil.limits.value-bytes allows.",
                wordLength));
      }
      take(WORD_BYTES);
    }
  }

  /// A web page can make a browser send a request to this port, with commands in its body.
  private void inline(String text) throws FramingException {
    if (text.regionMatches(true, 0, "POST ", 0, 5)
        || text.regionMatches(true, 0, "Host:", 0, 5)
        || text.contains(" HTTP/") && text.matches("(?!SET )[A-Z]+ [/*]\\S* HTTP/\\d\\.\\d\r?")) {
      throw new FramingException("this port speaks the Redis protocol, not HTTP");
    }
    for (byte[] each : InlineWords.of(text)) {
      if (take(WORD_BYTES + each.length)) {
        words.add(new Bytes(each));
      }
    }
  }

  /// The number between the line's first byte and its carriage return; 0 for a negative one.
  private int count(String what, long least, int most, int ifUnauthenticated)
      throws FramingException {
    int end = line.length() - 1;
    long count;
    try {
      count = line.charAt(end) == '\r' ? Long.parseLong(line, 1, end, 10) : Long.MAX_VALUE;
    } catch (NumberFormatException _) {
      count = Long.MAX_VALUE;
    }
    if (count < least || count > most) {
      throw new FramingException("invalid " + what + " length");
    }
    if (allowed.isUnauthenticated && count > ifUnauthenticated) {
      throw new FramingException("unauthenticated " + what + " length");
    }
    return (int) Math.max(0, count);
  }

  private boolean readWord(ByteBuffer input) throws FramingException {
    if (arrived < wordLength) {
      append(input, Math.min(input.remaining(), wordLength - arrived));
      return false;
    }
    boolean isLast = arrived++ > wordLength;
    if (input.get() != (isLast ? '\n' : '\r')) {
      throw new FramingException("a bulk string is longer than its length says");
    }
    if (isLast) {
      if (refusal == null) {
        words.add(new Bytes(word));
      }
      word = NOTHING;
      wordLength = -1;
      arrived = 0;
      missingWords--;
    }
    return isLast;
  }

  private void append(ByteBuffer input, int count) {
    int size = Math.clamp(2L * word.length, arrived + count, wordLength);
    if (arrived + count > word.length && take(size - word.length)) {
      word = Arrays.copyOf(word, size);
    }
    if (refusal == null) {
      input.get(word, arrived, count);
    } else {
      input.position(input.position() + count);
    }
    arrived += count;
  }

  /// Takes memory. Returns false if the command is skipped.
  private boolean take(int more) {
    if (refusal != null) {
      return false;
    }
    bytes += more;
    if (bytes > (allowed.isUnauthenticated ? 3 * MAX_UNAUTHENTICATED_BULK : allowed.commandBytes)) {
      skip(
          allowed.isUnauthenticated
              ? tooLarge("Before AUTH, a command may take %d bytes.", 3 * MAX_UNAUTHENTICATED_BULK)
              : tooLarge(
                  "The command takes more than %d bytes (trefoil.limits.batch-bytes).",
                  allowed.commandBytes));
    } else if (bytes - counted > SMALL) {
      countAsUpload();
    }
    return refusal == null;
  }

  private void countAsUpload() {
    if (upload == null) {
      upload = uploads.get();
    }
    try {
      upload.grow(bytes - counted);
      counted = bytes;
    } catch (ProblemException full) {
      skip(full);
    }
  }

  private void skip(ProblemException reason) {
    if (refusal == null) {
      refusal = reason;
      words = words.stream().limit(2).takeWhile(each -> each.length() <= SMALL / 2).toList();
      word = NOTHING;
      bytes = SMALL;
      abandon();
    }
  }

  private static ProblemException tooLarge(String message, int bytes) {
    return new ProblemException(Problem.of(ProblemKind.VALUE_TOO_LARGE, message.formatted(bytes)));
  }
}
