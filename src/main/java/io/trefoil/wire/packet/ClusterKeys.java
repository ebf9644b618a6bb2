package io.trefoil.wire.packet;

import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The keys for packets between nodes (`trefoil.peer.keys`). The first entry is used for sending;
/// all entries are accepted. An entry is a key, or empty for packets without encryption. With
/// several entries a running cluster can introduce or change its key without a pause.
public final class ClusterKeys {

  /// The entry for packets without encryption.
  public static final String UNENCRYPTED = "none";

  /// Encryption is off.
  public static final ClusterKeys NONE = new ClusterKeys(List.of(Optional.empty()));

  private static final int HEX_DIGITS = 2 * ClusterKey.BYTES;

  private final List<Optional<ClusterKey>> entries;

  private ClusterKeys(List<Optional<ClusterKey>> entries) {
    this.entries = entries;
  }

  /// Parses the entries of the setting: 64 hexadecimal digits, 32 bytes in base64, or the word
  /// `none`.
  ///
  /// @throws IllegalArgumentException with the rest of a message that begins with the setting's
  ///   key. It names the position of the invalid entry, and never its text.
  public static ClusterKeys parse(List<String> texts) {
    if (texts.isEmpty()) {
      throw new IllegalArgumentException("is empty; it has one entry at least");
    }
    List<Optional<ClusterKey>> entries = new ArrayList<>();
    List<String> names = new ArrayList<>();
    for (String text : texts) {
      Optional<ClusterKey> entry = entry(text.strip(), entries.size() + 1);
      String name = name(entry);
      if (names.contains(name)) {
        throw new IllegalArgumentException(
            "has the same entry twice, as number %d and number %d"
                .formatted(names.indexOf(name) + 1, names.size() + 1));
      }
      names.add(name);
      entries.add(entry);
    }
    return new ClusterKeys(List.copyOf(entries));
  }

  /// Parses the lines of a file with entries, which are separated by commas or new lines.
  ///
  /// @throws IllegalArgumentException as [#parse] does
  public static ClusterKeys parseFile(List<String> lines) {
    return parse(
        lines.stream()
            .flatMap(line -> Stream.of(line.split(",")))
            .filter(entry -> !entry.isBlank())
            .toList());
  }

  private static Optional<ClusterKey> entry(String text, int number) {
    if (text.equals(UNENCRYPTED)) {
      return Optional.empty();
    }
    try {
      byte[] secret =
          text.length() == HEX_DIGITS
              ? HexFormat.of().parseHex(text)
              : Base64.getDecoder().decode(text);
      return Optional.of(new ClusterKey(secret));
    } catch (IllegalArgumentException _) {
      // The message of the exception may quote the secret.
      throw new IllegalArgumentException(
          "has as entry number "
              + number
              + " neither 64 hexadecimal digits nor 32 bytes in base64 nor the word 'none'; "
              + "make a key with: openssl rand -hex 32");
    }
  }

  private static String name(Optional<ClusterKey> entry) {
    return entry.map(ClusterKey::toString).orElse(UNENCRYPTED);
  }

  /// The key for sending; empty if packets are not encrypted.
  Optional<ClusterKey> sendingKey() {
    return entries.getFirst();
  }

  /// Whether packets without encryption are accepted.
  public boolean acceptUnencrypted() {
    return entries.contains(Optional.<ClusterKey>empty());
  }

  /// Whether there is no key at all.
  public boolean isNone() {
    return entries.stream().allMatch(Optional::isEmpty);
  }

  /// The key with an id.
  Optional<ClusterKey> key(int id) {
    for (Optional<ClusterKey> entry : entries) {
      if (entry.isPresent() && entry.get().id() == id) {
        return entry;
      }
    }
    return Optional.empty();
  }

  /// The ids of the keys, never their secrets; the first is used for sending.
  @Override
  public String toString() {
    return entries.stream().map(ClusterKeys::name).collect(Collectors.joining(", "));
  }
}
