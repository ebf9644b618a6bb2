package io.trefoil.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// Reads the server-sent events of a node.
public final class EventStreamReader implements AutoCloseable {

  private static final String NAME = "event:";
  private static final String DATA = "data:";
  private static final String ID = "id:";

  /// After this time without a line the connection counts as broken. Nodes send one every 10 s.
  private static final Duration LONGEST_SILENCE = Duration.ofSeconds(30);

  /// How much of an answer is read that is no stream.
  private static final int MOST_LINES = 100;

  private static final Duration PAUSE = Duration.ofMillis(200);

  /// How many times in a row each node may fail before the reader gives up.
  private static final int MOST_ROUNDS = 50;

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(2))
          .build();

  private final List<String> headers;
  private final Duration timeout;
  private final Duration longestSilence;
  private String name = "";
  private String id = "";
  private boolean isEnough;

  /// A reader that sends these headers.
  ///
  /// @param headers names and values, alternating
  /// @param timeout how long to wait for the beginning of a stream
  public EventStreamReader(List<String> headers, Duration timeout) {
    this(headers, timeout, LONGEST_SILENCE);
  }

  EventStreamReader(List<String> headers, Duration timeout, Duration longestSilence) {
    this.headers = headers;
    this.timeout = timeout;
    this.longestSilence = longestSilence;
  }

  /// Reads the events of one node. When its stream ends, it goes on with the next node. Returns
  /// when the caller has enough.
  ///
  /// @param path the path of the stream, with its query
  /// @param event takes the name and the data of each event; false ends the reading
  /// @throws io.trefoil.cli.console.CommandFailedException if a node refuses the request, or no
  ///   node has answered for long
  /// @throws InterruptedException if this thread is interrupted
  public void follow(List<URI> endpoints, String path, BiPredicate<String, String> event)
      throws InterruptedException {
    int failures = 0;
    while (true) {
      for (URI endpoint : endpoints) {
        Optional<RequestProblem> problem = follow(endpoint, path, event);
        if (isEnough) {
          return;
        }
        failures = problem.isEmpty() ? 0 : failures + 1;
        if (problem.isPresent()
            && (failures == MOST_ROUNDS * endpoints.size() || !problem.get().isWorthRepeating())) {
          throw problem.get().failure();
        }
      }
      Thread.sleep(PAUSE);
    }
  }

  /// Reads events until the node ends the stream, is silent, or the connection breaks. If an event
  /// had an id, the next call sends the last one, so that the node can go on from there.
  ///
  /// @param path the path of the stream, with its query
  /// @param event takes the name and the data of each event; false ends the reading
  /// @return why there was no stream; empty if there was one
  /// @throws InterruptedException if this thread is interrupted
  public Optional<RequestProblem> follow(
      URI endpoint, String path, BiPredicate<String, String> event) throws InterruptedException {
    HttpCall call = HttpCall.get(path);
    try {
      HttpRequest.Builder request = Endpoint.request(endpoint, path).timeout(timeout);
      if (!headers.isEmpty()) {
        request.headers(headers.toArray(String[]::new));
      }
      if (!id.isEmpty()) {
        request.header("Last-Event-ID", id);
      }
      HttpResponse<Stream<String>> response = http.send(request.build(), BodyHandlers.ofLines());
      try (Stream<String> body = response.body();
          // The guard may close the body at any time. A closed Stream refuses to be read.
          Stream<String> lines = StreamSupport.stream(body.spliterator(), false);
          SilenceGuard guard = new SilenceGuard(body, longestSilence)) {
        if (response.statusCode() != 200 || !ProblemReader.isFromNode(response)) {
          String text = lines.limit(MOST_LINES).collect(Collectors.joining());
          return Optional.of(ProblemReader.of(endpoint, call, response, text.getBytes(UTF_8)));
        }
        var _ = lines.peek(_ -> guard.hear()).allMatch(line -> parseLine(line, event));
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(ProblemReader.of(endpoint, call, e));
    } catch (UncheckedIOException _) {
      return Optional.empty();
    }
  }

  private boolean parseLine(String line, BiPredicate<String, String> event) {
    if (line.startsWith(NAME)) {
      name = line.substring(NAME.length()).strip();
    } else if (line.startsWith(ID)) {
      id = line.substring(ID.length()).strip();
    } else if (line.startsWith(DATA)) {
      isEnough = !event.test(name, line.substring(DATA.length()).strip());
      return !isEnough;
    }
    return true;
  }

  /// Ends the open stream.
  @Override
  public void close() {
    http.shutdownNow();
    http.close();
  }

  /// Closes a stream when no line has come for too long.
  private static final class SilenceGuard implements AutoCloseable {

    private final Thread thread;
    private volatile long lastLine = System.nanoTime();

    SilenceGuard(Stream<String> lines, Duration longest) {
      thread = Thread.ofVirtual().start(() -> watch(lines, longest.toNanos()));
    }

    private void watch(Stream<String> lines, long longest) {
      try {
        for (long left = longest; left > 0; left = lastLine + longest - System.nanoTime()) {
          Thread.sleep(Duration.ofNanos(left));
        }
        lines.close();
      } catch (InterruptedException _) {
        // The stream has ended.
      }
    }

    void hear() {
      lastLine = System.nanoTime();
    }

    @Override
    public void close() {
      thread.interrupt();
    }
  }
}
