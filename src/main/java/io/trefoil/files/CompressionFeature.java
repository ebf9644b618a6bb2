package io.trefoil.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.graalvm.nativeimage.hosted.Feature;
import org.graalvm.nativeimage.hosted.RuntimeResourceAccess;

/// Puts large files into the native executable in compressed form. [PackagedFile] reads them. Only
/// the builder uses this class (native-image.properties).
public abstract class CompressionFeature implements Feature {

  /// For the builder, which creates the subclasses.
  protected CompressionFeature() {}

  /// The names of the files on the class path.
  protected abstract List<String> files();

  @Override
  public final void beforeAnalysis(BeforeAnalysisAccess access) {
    for (String name : files()) {
      PackagedFile file = new PackagedFile(access.getApplicationClassLoader(), name);
      try {
        RuntimeResourceAccess.addResource(
            getClass().getModule(), file.compressedName(), file.compress());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
