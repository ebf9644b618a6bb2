package io.trefoil.cli.backup.file;

import io.trefoil.files.AtomicFile;
import io.trefoil.files.FileErrors;
import io.trefoil.files.Folders;
import io.trefoil.files.OwnerOnly;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Backups in a folder of this machine. Only the user who made them can read them.
record FolderTarget(Path root) implements BackupTarget {

  @Override
  public void put(String name, byte[] content) throws IOException {
    Path file = root.resolve(name);
    Path folder = file.toAbsolutePath().getParent();
    try {
      if (!Files.isDirectory(folder)) {
        Files.createDirectories(folder, OwnerOnly.FOLDER);
        Folders.syncParent(folder);
      }
      AtomicFile.write(file, content);
    } catch (IOException e) {
      throw new IOException(address(name) + " cannot be written: " + FileErrors.reason(e), e);
    }
  }

  @Override
  public Optional<InputStream> get(String name) throws IOException {
    Path file = root.resolve(name);
    return Files.notExists(file) || Files.isRegularFile(file.toAbsolutePath().getParent())
        ? Optional.empty()
        : Optional.of(Files.newInputStream(file));
  }

  @Override
  public List<String> list(String folder) throws IOException {
    try (Stream<Path> files = Files.list(root.resolve(folder))) {
      return files.map(file -> file.getFileName().toString()).toList();
    } catch (NoSuchFileException _) {
      return List.of();
    }
  }

  @Override
  public void delete(String name) throws IOException {
    Files.deleteIfExists(root.resolve(name));
  }

  @Override
  public String address(String name) {
    return root.resolve(name).toString();
  }
}
