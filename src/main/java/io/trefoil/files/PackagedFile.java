package io.trefoil.files;

import java.io.ByteArrayOutputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.net.URLConnection;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/// A file inside the program. A native executable may have it in compressed form
/// ([CompressionFeature]); it is read in the same way.
///
/// @param loader finds the file
/// @param name its path on the class path, without a leading slash
public record PackagedFile(ClassLoader loader, String name) {

  /// The content.
  ///
  /// @throws FileNotFoundException if the program has no such file
  public InputStream open() throws IOException {
    URL whole = find(name);
    return whole == null ? new GZIPInputStream(compressed().openStream()) : whole.openStream();
  }

  /// The size of the content, in bytes.
  ///
  /// @throws FileNotFoundException if the program has no such file
  public long size() throws IOException {
    URL whole = find(name);
    if (whole != null) {
      return whole.openConnection().getContentLengthLong();
    }
    // A compressed file ends with the size of its content, lowest byte first.
    URLConnection file = compressed().openConnection();
    try (InputStream in = file.getInputStream()) {
      in.skipNBytes(file.getContentLengthLong() - Integer.BYTES);
      return ByteBuffer.wrap(in.readNBytes(Integer.BYTES)).order(ByteOrder.LITTLE_ENDIAN).getInt();
    }
  }

  /// The name of the compressed form.
  String compressedName() {
    return name + ".gz";
  }

  /// Makes the compressed form.
  byte[] compress() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (InputStream in = open();
        OutputStream out = new GZIPOutputStream(bytes)) {
      in.transferTo(out);
    }
    return bytes.toByteArray();
  }

  private URL compressed() throws FileNotFoundException {
    URL found = find(compressedName());
    if (found == null) {
      throw new FileNotFoundException(name + " is no part of this program");
    }
    return found;
  }

  private URL find(String resource) {
    return loader.getResource(resource);
  }
}
