package io.trefoil.api.http;

import io.vertx.core.http.impl.MimeMapping;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/// The files of a web page in the packaged program. Quarkus would copy them to the temporary
/// folder, and a node must start without one. So each stays in memory once it was asked for.
public final class PackagedFiles {

  /// No name leads out of the folder, and no file has two names.
  private static final Pattern NAME =
      Pattern.compile("([a-z-]+/){0,4}\\w[\\w.-]*\\.(html|js|css|svg|png|ico)");

  private final String folder;
  private final Map<String, SharedBody> files = new ConcurrentHashMap<>();

  /// @param folder on the class path, with a slash at both ends
  public PackagedFiles(String folder) {
    this.folder = folder;
  }

  /// The file with a path within the folder; empty if there is none.
  public Optional<SharedBody> find(String name) {
    return Optional.of(name)
        .filter(NAME.asMatchPredicate())
        .map(_ -> files.computeIfAbsent(name, this::read));
  }

  /// Null if there is no such file.
  private SharedBody read(String name) {
    try (InputStream in = PackagedFiles.class.getResourceAsStream(folder + name)) {
      return in == null
          ? null
          : new SharedBody(MimeMapping.getMimeTypeForFilename(name), in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
