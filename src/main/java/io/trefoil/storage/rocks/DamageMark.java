package io.trefoil.storage.rocks;

import io.trefoil.files.AtomicFile;
import io.trefoil.files.FileErrors;
import io.trefoil.storage.DataDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.jboss.logging.Logger;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/// Records that a file of the database is damaged, so that the next start runs the [StoreRepair].
/// The mark is a file of its own, because a damaged database may refuse all writes. Any thread may
/// use it.
final class DamageMark {

  private static final Logger LOG = Logger.getLogger(DamageMark.class);

  /// RocksDB's messages for a missing file and for a bad sector. They have no codes of their own.
  private static final Pattern LOST =
      Pattern.compile("No such file or directory|While pread.*Input/output error");

  private final DataDirectory directory;
  private volatile boolean isSet;

  DamageMark(DataDirectory directory) {
    this.directory = directory;
  }

  /// Whether a failure shows that stored bytes are wrong or gone. A full disk or a missing
  /// permission does not: the data is still there, and a repair would give it up.
  static boolean isDamage(Exception failure) {
    Status.Code code = code(failure);
    return code == Status.Code.Corruption
        || code == Status.Code.IOError && LOST.matcher(String.valueOf(failure.getMessage())).find();
  }

  /// RocksDB's code for a failure; `Undefined` if it is not one of RocksDB.
  static Status.Code code(Exception failure) {
    return failure instanceof RocksDBException cause && cause.getStatus() != null
        ? cause.getStatus().getCode()
        : Status.Code.Undefined;
  }

  /// A failure that [#isDamage] recognizes.
  static RocksDBException damage(String message) {
    return new RocksDBException(
        message, new Status(Status.Code.Corruption, Status.SubCode.None, message));
  }

  /// Sets the mark if a failure shows damage. If the disk refuses the mark, it stays unset: a
  /// restart would then repair nothing.
  synchronized void note(Exception failure) {
    if (isSet || !isDamage(failure)) {
      return;
    }
    LOG.errorf("A file of the store is damaged: %s", failure.getMessage());
    try {
      byte[] reason = (failure.getMessage() + "\n").getBytes(StandardCharsets.UTF_8);
      AtomicFile.write(directory.damageFile(), reason);
      isSet = true;
    } catch (IOException refused) {
      LOG.errorf("The damage cannot be recorded: %s", FileErrors.message(refused));
    }
  }

  /// Whether this object has set the mark.
  boolean isSet() {
    return isSet;
  }
}
