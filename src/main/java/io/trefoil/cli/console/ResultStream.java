package io.trefoil.cli.console;

import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/// Standard output in UTF-8. It knows whether its reader closed the pipe, as `head` does when it
/// has seen enough: that is no error. Java reports it like a full disk.
public final class ResultStream extends PrintStream {

  private final Pipe pipe;

  /// A stream that writes to this one.
  public ResultStream(OutputStream target) {
    this(new Pipe(target));
  }

  private ResultStream(Pipe pipe) {
    super(pipe, false, StandardCharsets.UTF_8);
    this.pipe = pipe;
  }

  /// Whether the reader wants no more.
  boolean isClosedByReader() {
    return pipe.isClosedByReader;
  }

  private static final class Pipe extends FilterOutputStream {

    private volatile boolean isClosedByReader;

    /// The size of the file after the last whole write; negative if the target is no file.
    private long end;

    Pipe(OutputStream target) {
      super(target);
      try {
        end = target instanceof FileOutputStream file ? file.getChannel().position() : -1;
      } catch (IOException _) {
        end = -1;
      }
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      try {
        out.write(bytes, from, length);
        end += end < 0 ? 0 : length;
      } catch (IOException e) {
        takeBack(length);
        isClosedByReader |= String.valueOf(e.getMessage()).contains("Broken pipe");
        throw e;
      }
    }

    /// Removes the part of a failed write that did fit on the disk, because half a value could pass
    /// for a whole one.
    private void takeBack(int length) throws IOException {
      if (end >= 0 && out instanceof FileOutputStream file) {
        long written = file.getChannel().size() - end;
        if (written > 0 && written < length) {
          file.getChannel().truncate(end);
        }
      }
    }
  }
}
