package io.trefoil.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// How the files and sockets that this process may open are shared out. Without a share of its own,
/// the store could not open its next table once clients have used up all descriptors.
///
/// | share | for |
/// | --- | --- |
/// | 256 | libraries and the store's logs |
/// | a half of the rest | connections of clients |
/// | a quarter | tables of the store |
/// | a quarter | connections of other nodes |
///
/// @param limit how many the process may open
public record FileDescriptors(int limit) {

  /// Below this a node serves few clients, and should be given more.
  private static final int AMPLE = 4_096;

  /// What the process opens by itself: jars, and the store's logs.
  private static final int OWN = 256;

  /// What is shared out if the limit is too low for a node.
  private static final int MIN_SHARED = 64;

  /// What is assumed where the limit cannot be read.
  private static final int USUAL = 10_240;

  private static final Path LIMITS = Path.of("/proc/self/limits");
  private static final Pattern OPEN_FILES = Pattern.compile("Max open files +(\\d+) .*");

  /// The descriptors of this process.
  public static FileDescriptors ofThisProcess() {
    try {
      return parse(Files.readAllLines(LIMITS));
    } catch (IOException _) {
      return new FileDescriptors(USUAL);
    }
  }

  /// Reads the limit from the lines of `/proc/self/limits`.
  static FileDescriptors parse(List<String> lines) {
    return lines.stream()
        .map(OPEN_FILES::matcher)
        .filter(Matcher::matches)
        .map(found -> Long.parseLong(found.group(1)))
        .map(limit -> new FileDescriptors((int) Math.min(limit, Integer.MAX_VALUE)))
        .findFirst()
        .orElse(new FileDescriptors(USUAL));
  }

  /// How many connections of clients there may be.
  public int forClients() {
    return shared() / 2;
  }

  /// How many tables the store keeps open.
  public int forTables() {
    return shared() / 4;
  }

  /// How many connections other nodes may open.
  public int forPeers() {
    return shared() / 4;
  }

  private int shared() {
    return Math.max(MIN_SHARED, limit - OWN);
  }

  /// Whether an operator should raise the limit.
  public boolean areFew() {
    return limit < AMPLE;
  }
}
