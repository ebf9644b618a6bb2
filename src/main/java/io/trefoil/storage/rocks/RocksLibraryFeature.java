package io.trefoil.storage.rocks;

import io.trefoil.files.CompressionFeature;
import java.util.List;
import org.rocksdb.util.Environment;

/// Puts RocksDB's native library into the native executable: only the one for the platform that the
/// executable is built for.
public final class RocksLibraryFeature extends CompressionFeature {

  @Override
  protected List<String> files() {
    return List.of(Environment.getJniLibraryFileName("rocksdb"));
  }
}
