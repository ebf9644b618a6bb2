package io.trefoil.files;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;

/// Explains errors of files. Java's own messages are often only the file's name, or lack it.
public final class FileErrors {

  private FileErrors() {}

  /// A message that names the file in any case.
  public static String message(Path file, IOException e) {
    return e instanceof FileSystemException ? message(e) : file + ": " + message(e);
  }

  /// A message that says what is wrong, and names the file if Java does.
  public static String message(IOException e) {
    return switch (e) {
      case NoSuchFileException missing -> missing.getFile() + " does not exist";
      case AccessDeniedException denied -> denied.getFile() + " cannot be opened: access denied";
      case NotDirectoryException file -> file.getFile() + " is not a directory";
      case FileSystemException other when other.getReason() != null ->
          other.getFile() + ": " + other.getReason();
      default -> reason(e);
    };
  }

  /// What is wrong, for the end of a message that names the file.
  public static String reason(IOException e) {
    return switch (e) {
      case NoSuchFileException _ -> "it does not exist";
      case AccessDeniedException _ -> "access denied";
      case FileAlreadyExistsException _, NotDirectoryException _ -> "a file has this name";
      case CharacterCodingException _ -> "it is not text in UTF-8; save it as UTF-8";
      case FileSystemException other when other.getReason() != null -> other.getReason();
      default -> e.getMessage() == null ? e.toString() : e.getMessage();
    };
  }
}
