package io.trefoil.storage.rocks;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.graalvm.nativeimage.hosted.Feature;
import org.graalvm.nativeimage.hosted.RuntimeResourceAccess;
import org.rocksdb.util.Environment;

/// Puts RocksDB's native library into the native executable: only the one for the platform that the
/// native executable is built for.
public final class RocksLibraryFeature implements Feature {

  @Override
  public void beforeAnalysis(BeforeAnalysisAccess access) {
    String name = Environment.getJniLibraryFileName("rocksdb");
    try (InputStream in = access.getApplicationClassLoader().getResourceAsStream(name)) {
      RuntimeResourceAccess.addResource(getClass().getModule(), name, in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
