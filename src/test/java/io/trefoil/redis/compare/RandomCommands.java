package io.trefoil.redis.compare;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandGroup;
import io.trefoil.redis.CommandSpec;
import io.trefoil.redis.KeyPositions;
import io.trefoil.redis.program.Program;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Makes rounds of commands on three keys, by the grammar in `redis/commands.txt`.
public final class RandomCommands {
  private static final List<String> KEYS = List.of("K", "L", "M");

  /// Any two times to live of a round differ by this much or more, so no reply depends on speed.
  static final Duration DAY = Duration.ofDays(1);

  private static final int ROUND = 50;
  private static final Pattern PLACEHOLDER = Pattern.compile("<[a-z]+>");
  private static final String FORWARD = "return redis.pcall(unpack(ARGV))";
  private static final String WHOLE_STATE =
      "TYPE K ; PEXPIRETIME K ; GET K ; HGETALL K ; LRANGE K 0 -1 ; SMEMBERS K"
          + " ; ZRANGE K 0 -1 WITHSCORES";

  private final Map<String, List<String>> choices = new LinkedHashMap<>();
  private final List<List<String>> sections = new ArrayList<>();
  private final SplittableRandom random;
  private final boolean isForPort;
  private Iterator<Integer> days;

  /// A generator.
  ///
  /// @param isForPort adds what only a port handles: WATCH, DISCARD, and errors while queueing
  public RandomCommands(long seed, boolean isForPort) throws IOException {
    this.random = new SplittableRandom(seed);
    this.isForPort = isForPort;
    choices.put(
        "<script>", lines("compared-scripts.txt").stream().map(RandomCommands::encode).toList());
    for (String line : lines("commands.txt")) {
      List<String> words = List.of(line.split(" +"));
      if (line.startsWith("[")) {
        sections.add(new ArrayList<>());
      } else if (words.indexOf("=") == 1) {
        choices.put(words.getFirst(), words.subList(2, words.size()));
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        sections.getLast().add(line);
      }
    }
  }

  /// The name of a command; if it is a script that only passes one on, the name of that.
  static String nameOf(List<String> words) {
    return words.get(words.contains(FORWARD) ? 4 : 0).toUpperCase(Locale.ROOT);
  }

  /// Some 75 commands. They find the keys without values, and leave them so.
  List<List<String>> round() {
    days = random.ints(1, 10_000).distinct().iterator();
    List<String> section = any(sections);
    List<List<String>> round = new ArrayList<>();
    while (round.size() < ROUND) {
      round.addAll(oneIn(12) ? transaction(section) : step(section));
      round.addAll(neighbours());
    }
    KEYS.forEach(key -> round.addAll(expand(WHOLE_STATE.replace(" K", " " + key))));
    round.addAll(expand("DEL K L M N0 N1 N2 N3"));
    return round;
  }

  /// Writes of further keys, so that the port forms groups.
  private List<List<String>> neighbours() {
    List<List<String>> commands = new ArrayList<>();
    for (int i = isForPort && oneIn(3) ? random.nextInt(6) : 0; i > 0; i--) {
      commands.add(List.of("INCR", "N" + random.nextInt(4)));
    }
    return commands;
  }

  private List<List<String>> transaction(List<String> section) {
    List<List<String>> commands = new ArrayList<>();
    if (isForPort && oneIn(2)) {
      commands.addAll(expand("WATCH K ?<k>"));
      commands.addAll(step(section));
    }
    commands.add(List.of("MULTI"));
    for (int i = random.nextInt(6); i > 0; i--) {
      step(section).stream()
          .filter(words -> isForPort || spec(words).accepts(words.size()))
          .forEach(commands::add);
    }
    commands.add(List.of(isForPort && oneIn(10) ? "DISCARD" : "EXEC"));
    return commands;
  }

  private List<List<String>> step(List<String> section) {
    String template = oneIn(5) ? section.getFirst() : any(oneIn(10) ? any(sections) : section);
    List<List<String>> commands = expand(template);
    List<String> last = commands.getLast();
    CommandSpec spec = spec(last);
    if (spec.group() == CommandGroup.SCRIPT) {
      return commands;
    }
    if (spec.keys().equals(KeyPositions.ONE) && oneIn(6)) {
      spoil(last);
    }
    if (oneIn(12)) {
      last.addAll(0, List.of(oneIn(4) ? "EVAL_RO" : "EVAL", FORWARD, "1", "K"));
    }
    if (spec.name().equals("SPOP")) {
      // The two servers have kept different members.
      commands.addAll(expand("SCARD K ; DEL K"));
    }
    return commands;
  }

  /// Changes a command, but never its key.
  private void spoil(List<String> words) {
    int at = random.nextInt(2, words.size() + 1);
    List<String> word = words.subList(at, Math.min(at + 1, words.size()));
    String junk = decode(any(choices.get("<junk>")));
    switch (random.nextInt(5)) {
      case 0 -> word.clear();
      case 1 -> word.addFirst(junk);
      case 2 -> word.replaceAll(_ -> junk);
      case 3 -> words.subList(at - 1, words.size()).clear();
      default ->
          words.replaceAll(each -> KEYS.contains(each) ? each : each.toLowerCase(Locale.ROOT));
    }
  }

  private List<List<String>> expand(String template) {
    List<String> parts = new ArrayList<>();
    for (String word : template.split(" ")) {
      int most = word.startsWith("*") ? 3 : word.startsWith("?") ? 1 : 0;
      parts.addAll(
          most == 0
              ? List.of(word)
              : Collections.nCopies(random.nextInt(most + 1), word.substring(1)));
    }
    List<List<String>> commands = new ArrayList<>();
    for (String command : fill(String.join("/", parts)).split("/;/")) {
      commands.add(
          new ArrayList<>(Stream.of(command.split("/")).map(RandomCommands::decode).toList()));
    }
    return commands;
  }

  private String fill(String text) {
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(
            name ->
                name.group().equals("<days>")
                    ? Long.toString(days.next() * DAY.toSeconds())
                    : Matcher.quoteReplacement(fill(any(choices.get(name.group())))));
  }

  private static List<String> lines(String file) throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/redis", file));
  }

  private static String encode(String word) {
    return URLEncoder.encode(word, ISO_8859_1).replace("+", "%20");
  }

  private static String decode(String word) {
    return URLDecoder.decode(word.replace("''", "").replace("+", "%2b"), ISO_8859_1);
  }

  private static CommandSpec spec(List<String> words) {
    return Program.COMMANDS.find(Bytes.of(words.getFirst())).orElseThrow();
  }

  private <T> T any(List<T> items) {
    return items.get(random.nextInt(items.size()));
  }

  private boolean oneIn(int cases) {
    return random.nextInt(cases) == 0;
  }
}
