package io.trefoil.processes.cluster;

import io.trefoil.WaitLimit;
import io.trefoil.client.OutcomeKind;
import io.trefoil.client.RequestProblem;
import io.trefoil.client.Trefoil;
import io.trefoil.client.http.Answer;
import io.trefoil.client.http.Endpoint;
import io.trefoil.client.http.HttpCall;
import io.trefoil.client.http.Transport;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/// Clients that write, delete and read continuously, and check the value of every read. A request
/// that failed is repeated at the next node, under the same Idempotency-Key. Only one client uses
/// each key, so every read must return the value that was acknowledged last. Values are numbered,
/// so a wrong value shows how old it is. An error about a key lists the last requests for it.
public final class CheckingClients implements AutoCloseable {

  /// The number of clients. Each sends one request at a time.
  public static final int CLIENTS = 4;

  private static final int KEYS_OF_EACH = 100;
  private static final Duration ANSWER = Duration.ofSeconds(5);
  private static final Duration TIMEOUT = WaitLimit.MAX_WAIT;

  /// Between two requests of a client. With less, the clients take the machine's time from the
  /// nodes.
  private static final Duration PAUSE = Duration.ofMillis(50);

  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(100);

  /// The average number of requests after which a client changes to another node.
  private static final int ROAMING = 20;

  private static final String DELETED = "";

  /// How many requests an error lists.
  private static final int NOTES = 12;

  private final String name;
  private final int keysOfEach;
  private final Transport http;
  private final List<SortedMap<String, String>> known = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();
  private final Queue<String> errors = new ConcurrentLinkedQueue<>();

  /// The last requests for each key, for errors.
  private final Map<String, Deque<String>> attempts = new ConcurrentHashMap<>();

  private final AtomicInteger done = new AtomicInteger();
  private final AtomicLong lastValue = new AtomicLong();

  /// The index of each client's node, modulo the number of nodes. It increases after a failure, and
  /// sometimes at random.
  private final int[] nodeIndex = IntStream.range(0, CLIENTS).toArray();

  private volatile boolean running;

  private boolean repeats = true;

  /// Clients that have not written anything yet.
  ///
  /// @param endpoints the addresses of the nodes, separated by commas
  public CheckingClients(String endpoints) {
    this("client", KEYS_OF_EACH, endpoints);
  }

  /// The same, for several groups of clients in one test.
  ///
  /// @param name the start of the group's keys; different for each group
  /// @param keysOfEach the number of keys of each client
  public CheckingClients(String name, int keysOfEach, String endpoints) {
    this(name, keysOfEach, endpoints, ANSWER);
  }

  /// Clients for which each failed request is an error. Their requests have the longest deadline.
  public static CheckingClients withoutRepetition(int keysOfEach, String endpoints) {
    var clients = new CheckingClients("client", keysOfEach, endpoints, TIMEOUT);
    clients.repeats = false;
    return clients;
  }

  private CheckingClients(String name, int keysOfEach, String endpoints, Duration answer) {
    this.name = name;
    this.keysOfEach = keysOfEach;
    List<URI> uris = Arrays.stream(endpoints.split(",")).map(Endpoint::parse).toList();
    this.http =
        Trefoil.builder()
            .routing(false)
            .endpoints(uris)
            .timeout(answer)
            .build()
            .unwrap(Transport.class);
    for (int i = 0; i < CLIENTS; i++) {
      known.add(new TreeMap<>());
    }
  }

  /// Writes every key once, and returns.
  public void fill() {
    each(
        client -> {
          for (int number = 0; number < keysOfEach; number++) {
            write(client, key(client, number), "first " + number);
          }
        });
    join();
  }

  /// Lets the clients work until [#stop].
  ///
  /// @throws IllegalStateException if they are working already, because an earlier test has failed.
  ///   Two threads would then use each key, and right values would look wrong
  public void start() {
    if (running) {
      throw new IllegalStateException("the clients were not stopped: see the test before");
    }
    running = true;
    each(
        client -> {
          Random random = new Random(client);
          while (running) {
            step(client, random);
            Thread.sleep(PAUSE);
          }
        });
  }

  /// Stops the clients, and waits until their last requests are answered.
  ///
  /// @return all errors so far: requests that failed after all repetitions, and reads that returned
  ///   another value than the one acknowledged last
  public List<String> stop() {
    running = false;
    join();
    return List.copyOf(errors);
  }

  /// How many requests were answered correctly.
  public int done() {
    return done.get();
  }

  /// Waits until a hundred more requests were answered correctly.
  public void awaitProgress() {
    int goal = done() + 100;
    Awaitility.await().atMost(TIMEOUT).until(() -> done() > goal);
  }

  /// How many keys have a value.
  public long values() {
    return known.stream()
        .flatMap(keys -> keys.values().stream())
        .filter(value -> !value.equals(DELETED))
        .count();
  }

  /// Reads every key through one node. The clients must be stopped.
  ///
  /// @return all errors
  public List<String> readAllThrough(String endpoint) {
    int earlierErrors = errors.size();
    Queue<String> wrongReads = new ConcurrentLinkedQueue<>();
    try (Trefoil one =
        Trefoil.builder().routing(false).endpoints(endpoint).timeout(http.timeout()).build()) {
      Transport node = one.unwrap(Transport.class);
      each(
          client ->
              known
                  .get(client)
                  .forEach((key, value) -> read(client, node, key, value, wrongReads)));
      join();
    }
    wrongReads.addAll(errors.stream().skip(earlierErrors).toList());
    return List.copyOf(wrongReads);
  }

  @Override
  public void close() {
    running = false;
    threads.forEach(Thread::interrupt);
    http.close();
  }

  private void step(int client, Random random) {
    String key = key(client, random.nextInt(keysOfEach));
    int dice = random.nextInt(10);
    nodeIndex[client] += random.nextInt(ROAMING) == 0 ? 1 : 0;
    if (dice == 0) {
      write(client, key, DELETED);
    } else if (dice < 5) {
      write(client, key, "value " + lastValue.incrementAndGet());
    } else {
      read(client, http, key, known.get(client).getOrDefault(key, DELETED), errors);
    }
  }

  private void write(int client, String key, String value) {
    HttpCall call =
        value.equals(DELETED) ? HttpCall.delete(path(key)) : HttpCall.put(path(key), bytes(value));
    HttpCall named = call.with("Idempotency-Key", UUID.randomUUID().toString());
    switch (repeat(client, http, named)) {
      case Answer.Done _ -> succeeded(client, key, value);
      case Answer.Failed(RequestProblem problem) when problem.name().equals("not-found") ->
          succeeded(client, key, value);
      case Answer.Failed(RequestProblem problem) -> errors.add(key + ": " + problem);
    }
  }

  private void succeeded(int client, String key, String value) {
    known.get(client).put(key, value);
    done.incrementAndGet();
  }

  private void read(
      int client, Transport nodes, String key, String value, Queue<String> wrongReads) {
    String found =
        switch (repeat(client, nodes, HttpCall.get(path(key)))) {
          case Answer.Done it -> new String(it.body(), StandardCharsets.UTF_8);
          case Answer.Failed(RequestProblem problem) when problem.name().equals("not-found") ->
              DELETED;
          case Answer.Failed(RequestProblem problem) -> problem.toString();
        };
    if (found.equals(value)) {
      done.incrementAndGet();
    } else {
      Deque<String> before = attempts.getOrDefault(path(key), new ArrayDeque<>());
      wrongReads.add(
          "%s: read '%s', acknowledged was '%s'%n  %s"
              .formatted(key, found, value, String.join("\n  ", before)));
    }
  }

  /// Repeats a request until it is done or refused, or until the time is over.
  private Answer repeat(int client, Transport nodes, HttpCall call) {
    List<URI> endpoints = nodes.endpoints();
    long end = System.nanoTime() + TIMEOUT.toNanos();
    try {
      while (true) {
        URI endpoint = endpoints.get(nodeIndex[client] % endpoints.size());
        Instant begun = Instant.now();
        Answer answer =
            nodes.send(endpoint, repeats ? call : call.with(WaitLimit.HEADER, WaitLimit.DEADLINE));
        note(begun, endpoint, call, answer);
        if (!(answer instanceof Answer.Failed(RequestProblem problem))
            || problem.outcome() == OutcomeKind.REFUSED
            || !repeats
            || System.nanoTime() > end) {
          return answer;
        }
        nodeIndex[client]++;
        Thread.sleep(PAUSE_AFTER_FAILURE);
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException("stopped in the middle of " + call.path(), e);
    }
  }

  /// Not used by two threads at the same time for one key.
  private void note(Instant begun, URI endpoint, HttpCall call, Answer answer) {
    String end =
        switch (answer) {
          case Answer.Done done -> done.status() + " " + done.header("ETag");
          case Answer.Failed(RequestProblem problem) -> problem.name() + " " + problem.detail();
        };
    String body = new String(call.body(), StandardCharsets.UTF_8);
    Deque<String> notes = attempts.computeIfAbsent(call.path(), _ -> new ArrayDeque<>());
    notes.addLast(
        "%s to %s %s %s %s: %s"
            .formatted(begun, Instant.now(), endpoint, call.method(), body, end));
    if (notes.size() > NOTES) {
      notes.removeFirst();
    }
  }

  private void each(Work work) {
    for (int i = 0; i < CLIENTS; i++) {
      int client = i;
      threads.add(Thread.startVirtualThread(() -> run(work, client)));
    }
  }

  private void run(Work work, int client) {
    try {
      work.of(client);
    } catch (InterruptedException | RuntimeException e) {
      errors.add("client " + client + " ended: " + e);
    }
  }

  private void join() {
    try {
      for (Thread thread : threads) {
        thread.join();
      }
      threads.clear();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private String key(int client, int number) {
    return name + " " + client + " key " + number;
  }

  private static String path(String key) {
    return "/v1/kv/" + key.replace(" ", "%20");
  }

  private static byte[] bytes(String value) {
    return value.getBytes(StandardCharsets.UTF_8);
  }

  /// What one client does.
  private interface Work {
    void of(int client) throws InterruptedException;
  }
}
