package io.trefoil.runtime.access;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.commons.codec.digest.DigestUtils;

/// The tokens of a file. Each line has a name, roles separated by commas, and the SHA-256 hash of
/// the token in hexadecimal digits: `shop writer:orders/,reader 9f86d0…`. Lines that begin with `#`
/// and empty lines are ignored. A hash is enough for tokens because they are long and random. A
/// line with `-` instead of the hash is for clients without a token: `anyone reader -`.
///
/// @param byHash what the client with a token may do, by the token's hash
/// @param withoutToken what a client without a token may do; empty for nothing
public record TokenTable(Map<String, ClientRights> byHash, Optional<ClientRights> withoutToken) {

  /// No tokens.
  public static final TokenTable EMPTY = new TokenTable(Map.of(), Optional.empty());

  /// What a line has in place of the hash if it is for clients without a token.
  public static final String NO_TOKEN = "-";

  private static final String HASH = "[0-9a-f]{64}";

  /// Finding the algorithm takes longer than hashing a token.
  private static final ThreadLocal<MessageDigest> SHA_256 =
      ThreadLocal.withInitial(DigestUtils::getSha256Digest);

  /// Reads a file's lines.
  ///
  /// @throws IllegalArgumentException with a message that names the first wrong line
  public static TokenTable parse(List<String> lines) {
    Map<String, ClientRights> byHash = new LinkedHashMap<>();
    for (int i = 0; i < lines.size(); i++) {
      String[] fields = fieldsOf(lines.get(i));
      if (fields.length > 0) {
        try {
          add(fields, byHash);
        } catch (IllegalArgumentException error) {
          throw new IllegalArgumentException("line " + (i + 1) + ": " + error.getMessage(), error);
        }
      }
    }
    ClientRights withoutToken = byHash.remove(NO_TOKEN);
    return new TokenTable(Map.copyOf(byHash), Optional.ofNullable(withoutToken));
  }

  /// The words of a line; none for a comment. A byte order mark is dropped in any line, because
  /// files may have been joined.
  public static String[] fieldsOf(String line) {
    String text = line.replace("\uFEFF", "").strip();
    return text.isEmpty() || text.startsWith("#") ? new String[0] : text.split("\\s+");
  }

  private static void add(String[] fields, Map<String, ClientRights> byHash) {
    if (fields.length != 3 || !(fields[2].matches(HASH) || fields[2].equals(NO_TOKEN))) {
      throw new IllegalArgumentException(
          "it must have a name, roles and a SHA-256 hash; 'trefoil token' writes such lines");
    }
    List<Grant> grants = Arrays.stream(fields[1].split(",")).map(Grant::parse).toList();
    boolean hasToken = !fields[2].equals(NO_TOKEN);
    if (!hasToken && grants.stream().anyMatch(grant -> grant.role().isPrivileged())) {
      throw new IllegalArgumentException("an operator needs a token, and so does a backup");
    }
    if (byHash.put(fields[2], new ClientRights(hasToken ? fields[0] : "", grants)) != null) {
      throw new IllegalArgumentException("the token of '" + fields[0] + "' is there twice");
    }
  }

  /// What the client with a token may do; empty if the token is unknown.
  public Optional<ClientRights> find(String token) {
    return Optional.ofNullable(byHash.get(hash(token)));
  }

  /// A number below a million, by which people compare tables. The order of lines does not matter.
  public int fingerprint() {
    Map<String, ClientRights> all = new TreeMap<>(byHash);
    withoutToken.ifPresent(rights -> all.put(NO_TOKEN, rights));
    var text = new StringBuilder();
    all.forEach(
        (hash, rights) -> text.append(rights.name() + " " + rights.roles() + " " + hash + "\n"));
    return (int) (Long.parseLong(hash(text.toString()), 0, 15, 16) % 1_000_000);
  }

  /// The number of tokens and their fingerprint.
  @Override
  public String toString() {
    return byHash.size() + " tokens, with the fingerprint " + fingerprint();
  }

  /// 32 random bytes in hexadecimal digits, for tokens and keys.
  public static String newSecret() {
    byte[] random = new byte[32];
    new SecureRandom().nextBytes(random);
    return HexFormat.of().formatHex(random);
  }

  /// The hash of a token, as in the file.
  public static String hash(String token) {
    return HexFormat.of().formatHex(SHA_256.get().digest(token.getBytes(StandardCharsets.UTF_8)));
  }
}
