package io.trefoil.api.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.util.internal.PlatformDependent;
import io.trefoil.WaitLimit;
import io.trefoil.core.memory.TestPools;
import io.trefoil.service.ClientMemory;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A server whose answers have 8 MiB, with clients that do not read them.
@Timeout(900)
class UnreadAnswersTest {

  private static final int ANSWER = 8 << 20;
  private static final int SHARE = 3 * ANSWER + ANSWER / 2;
  private static final int SMALL_BUFFER = 4096;
  private static final byte[] REQUEST =
      "GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

  private final Vertx vertx = Vertx.vertx();
  private final ClientMemory memory = ClientMemory.of(TestPools.ofHeap(8L * SHARE));
  private volatile UnreadAnswers answers = new UnreadAnswers(memory, WaitLimit.MAX_WAIT);
  private volatile boolean isRefusable = true;
  private final Buffer value = Buffer.buffer(new byte[ANSWER]);

  /// One for each answer; it ends when the client has everything, or cannot get it any more.
  private final List<Future<Void>> sent = new CopyOnWriteArrayList<>();

  private HttpServer server;

  /// Vert.x closes a client that is no longer referenced.
  private HttpClient client;

  @BeforeEach
  void start() throws Exception {
    server = await(vertx.createHttpServer().requestHandler(this::answer).listen(0, "127.0.0.1"));
  }

  @AfterEach
  void stop() throws Exception {
    await(vertx.close());
  }

  private void answer(HttpServerRequest request) {
    answers.received(request);
    request.response().bodyEndHandler(_ -> answers.written(request, Optional.of("a")));
    answers.await(
        request,
        () -> {
          try {
            memory.admitAnswer("a", isRefusable ? ANSWER : 0);
            sent.add(request.response().end(value));
          } catch (ProblemException refusal) {
            request.response().setStatusCode(refusal.problem().kind().status()).end();
          }
        });
  }

  @Test
  void anAnswerThatIsNotReadUsesLittleMemoryOutsideTheHeap() throws Exception {
    long before = PlatformDependent.usedDirectMemory();
    try (Socket client = ask()) {
      int first = client.getInputStream().read();

      assertEquals('H', first);
      long used = PlatformDependent.usedDirectMemory() - before;
      assertTrue(used < ANSWER / 2, () -> used + " bytes");
      assertEquals(ANSWER, client.getInputStream().readNBytes(ANSWER).length);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
  void aClientThatLeavesItsShareUnreadIsRefused(HttpVersion version) throws Exception {
    HttpClient client = slowClient(version);
    List<HttpClientResponse> unread = new ArrayList<>();
    while (statusOf(client, unread) == 200) {
      assertTrue(unread.size() < 20, "no request was refused");
    }
    assertEquals(3, unread.size(), "its share");

    unread.forEach(HttpClientResponse::resume);
    await(Future.all(sent));
    awaitAllMemory();
    assertEquals(200, statusOf(client, unread));
  }

  @ParameterizedTest
  @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
  void anAnswerThatIsNotReadInTimeIsGivenUp(HttpVersion version) throws Exception {
    answers = new UnreadAnswers(memory, Duration.ofMillis(200));

    ask(slowClient(version), 1);

    assertThrows(ExecutionException.class, () -> await(sent.getFirst()));
    awaitAllMemory();
  }

  @ParameterizedTest
  @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
  void answersThatCannotBeRefusedAreBoundedToo(HttpVersion version) throws Exception {
    isRefusable = false;

    ask(slowClient(version), 12);

    Awaitility.await()
        .atMost(WaitLimit.MAX_WAIT)
        .until(() -> sent.stream().filter(Future::failed).count() >= 7);
    assertTrue(memory.answers().used() < 6 * ANSWER);
  }

  @ParameterizedTest
  @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
  void theBodyOfARequestCountsWhileItsAnswerIsUnread(HttpVersion version) throws Exception {
    server =
        await(
            vertx
                .createHttpServer()
                .requestHandler(request -> request.body().onSuccess(_ -> answer(request)))
                .listen(0, "127.0.0.1"));

    slowClient(version)
        .request(HttpMethod.POST, server.actualPort(), "127.0.0.1", "/")
        .onSuccess(request -> request.send(value).onSuccess(HttpClientResponse::pause));

    Awaitility.await().atMost(WaitLimit.MAX_WAIT).until(() -> memory.answers().used() > 0);
    assertTrue(memory.answers().used() > 2 * ANSWER);
  }

  private void awaitAllMemory() {
    Awaitility.await().atMost(WaitLimit.MAX_WAIT).until(() -> memory.answers().used() == 0);
  }

  private HttpClient slowClient(HttpVersion version) {
    client =
        vertx.createHttpClient(
            new HttpClientOptions()
                .setProtocolVersion(version)
                .setHttp2ClearTextUpgrade(false)
                .setReceiveBufferSize(SMALL_BUFFER)
                .setMaxPoolSize(100));
    return client;
  }

  /// Sends requests whose answers are not read, and waits until the server has written them.
  private void ask(HttpClient client, int requests) {
    for (int i = 0; i < requests; i++) {
      client
          .request(HttpMethod.GET, server.actualPort(), "127.0.0.1", "/")
          .onSuccess(request -> request.send().onSuccess(HttpClientResponse::pause));
    }
    Awaitility.await().atMost(WaitLimit.MAX_WAIT).until(() -> sent.size() == requests);
  }

  /// Metrics are answered like this.
  @Test
  void aConnectionGoesOnAfterALargeAnswerFromAnotherThread() throws Exception {
    HttpServer threaded =
        await(
            vertx
                .createHttpServer()
                .requestHandler(
                    request -> {
                      answers.received(request);
                      request
                          .response()
                          .bodyEndHandler(_ -> answers.written(request, Optional.empty()));
                      int size = Integer.parseInt(request.query());
                      Thread.ofPlatform().start(() -> request.response().end("x".repeat(size)));
                    })
                .listen(0, "127.0.0.1"));
    HttpClient client = vertx.createHttpClient(new HttpClientOptions().setMaxPoolSize(1));

    for (int size : List.of(2 * ClientMemory.SMALL_BYTES, 1)) {
      var request = client.request(HttpMethod.GET, threaded.actualPort(), "127.0.0.1", "/?" + size);
      assertEquals(
          size,
          await(request.compose(each -> each.send().compose(HttpClientResponse::body))).length());
    }
  }

  /// What reads the body comes later, because the client's token is checked before.
  @Test
  void theBodyOfARequestThatWaitsIsNotLost() throws Exception {
    HttpServer slow =
        await(
            vertx
                .createHttpServer()
                .requestHandler(
                    request -> {
                      request.pause();
                      answers.received(request);
                      answers.await(
                          request, () -> vertx.setTimer(10, _ -> answerWithBody(request)));
                    })
                .listen(0, "127.0.0.1"));
    try (Socket client = connect(slow)) {
      client.getOutputStream().write(REQUEST);
      String next = "PUT / HTTP/1.0\r\nContent-Length: 5\r\n\r\napple";
      client.getOutputStream().write(next.getBytes(StandardCharsets.US_ASCII));
      byte[] all = client.getInputStream().readAllBytes();
      assertEquals("apple", new String(all, all.length - 5, 5, StandardCharsets.US_ASCII));
    }
  }

  private void answerWithBody(HttpServerRequest request) {
    if (request.method() == HttpMethod.GET || request.isEnded()) {
      request.response().end(value);
    } else {
      request.body().onSuccess(request.response()::end);
      request.resume();
    }
  }

  /// A server that never answers, with memory for 100 waiting requests.
  @Test
  void aClientThatSendsTooManyRequestsAheadIsCutOff() throws Exception {
    UnreadAnswers small =
        new UnreadAnswers(
            ClientMemory.of(TestPools.ofHeap(24 * 200 * RequestsAhead.REQUEST_BYTES)));
    HttpServer silent =
        await(
            vertx
                .createHttpServer()
                .requestHandler(
                    request -> {
                      small.received(request);
                      small.await(request, () -> {});
                    })
                .listen(0, "127.0.0.1"));
    try (Socket greedy = connect(silent);
        Socket modest = connect(silent)) {
      modest.getOutputStream().write(REQUEST);
      assertTrue(isClosedAfter(greedy, 150));
      modest.setSoTimeout(100);
      assertThrows(SocketTimeoutException.class, () -> modest.getInputStream().read());
    }
  }

  private static boolean isClosedAfter(Socket client, int requests) throws IOException {
    try {
      for (int i = 0; i < requests; i++) {
        client.getOutputStream().write(REQUEST);
      }
      return client.getInputStream().read() == -1;
    } catch (SocketException _) {
      return true;
    }
  }

  /// Asks, and reads nothing but the head of the answer.
  private int statusOf(HttpClient client, List<HttpClientResponse> unread) throws Exception {
    var request = await(client.request(HttpMethod.GET, server.actualPort(), "127.0.0.1", "/"));
    HttpClientResponse response =
        await(
            request
                .send()
                .map(
                    answer -> {
                      answer.pause();
                      return answer;
                    }));
    if (response.statusCode() == 200) {
      unread.add(response);
    } else {
      response.resume();
    }
    return response.statusCode();
  }

  private Socket ask() throws IOException {
    Socket client = connect(server);
    client.getOutputStream().write(REQUEST);
    return client;
  }

  private static Socket connect(HttpServer to) throws IOException {
    Socket client = new Socket();
    client.setReceiveBufferSize(SMALL_BUFFER);
    client.connect(new InetSocketAddress("127.0.0.1", to.actualPort()));
    return client;
  }

  private static <T> T await(Future<T> future) throws Exception {
    return future
        .toCompletionStage()
        .toCompletableFuture()
        .get(WaitLimit.MAX_WAIT.toSeconds(), TimeUnit.SECONDS);
  }
}
