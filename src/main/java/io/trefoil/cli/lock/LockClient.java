package io.trefoil.cli.lock;

import io.trefoil.cli.client.Failures;
import io.trefoil.cli.client.LockKeys;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.client.Trefoil;
import io.trefoil.client.http.Answer;
import io.trefoil.client.http.HttpCall;
import io.trefoil.client.http.KeyPath;
import io.trefoil.client.http.RequestProblem;
import io.trefoil.client.http.Transport;
import io.trefoil.core.model.Key;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/// Takes and releases one lock, with requests that any client can send (docs/guides/locks.md).
///
/// The lock is a key whose value expires. The fencing token is that of the write that took it.
final class LockClient {

  private static final String ROOT = "/v1/kv";
  private static final String TOKEN = "Trefoil-Fencing-Token";
  static final Duration LONGEST_POLL = Duration.ofSeconds(30);
  private static final Duration SHORTEST_POLL = Duration.ofMillis(50);

  private final Transport client;
  private final Transport poller;
  private final Key lock;

  private final Duration ttl;
  private final String session = UUID.randomUUID().toString();
  private String etag = "";

  /// A lock that is held.
  ///
  /// @param token the fencing token
  /// @param sinceNanos when the request for it was sent, as [System#nanoTime]
  record Held(long token, long sinceNanos) {}

  /// @param poller a client whose requests may take [#LONGEST_POLL]
  /// @param name the name of the lock, part of a key
  /// @param ttl how long the lock is held after the last sign of life
  LockClient(Trefoil client, Trefoil poller, String name, Duration ttl) {
    this.client = client.transport();
    this.poller = poller.transport();
    this.lock = LockKeys.of(name);
    this.ttl = ttl;
  }

  /// Waits until the lock is free, and takes it.
  ///
  /// @param deadlineNanos when to give up, as [System#nanoTime]
  /// @return empty if the time is over
  Optional<Held> acquire(long deadlineNanos) throws InterruptedException {
    Optional<String> position = Optional.empty();
    while (true) {
      // A refused write costs the nodes as much as the holder's renewal, so waiters only read.
      Optional<Answer.Done> holder = unlessRefused(HttpCall.get(KeyPath.of(ROOT, lock.text())));
      Optional<Held> held = holder.isEmpty() ? tryAcquire() : Optional.empty();
      if (held.isPresent()) {
        return held;
      }
      Duration left = Duration.ofNanos(deadlineNanos - System.nanoTime());
      if (!left.isPositive()) {
        return Optional.empty();
      }
      if (position.isPresent()) {
        awaitChange(position.get(), shorter(left, untilExpiry(holder)));
      }
      // The position is from before the next read, so no release is missed.
      position = Optional.of(pollNow());
    }
  }

  private Optional<Held> tryAcquire() throws InterruptedException {
    long sent = System.nanoTime();
    Optional<Answer.Done> taken = hold(write().with("If-None-Match", "*"));
    try {
      return taken.map(done -> new Held(Long.parseLong(done.header(TOKEN)), sent));
    } catch (NumberFormatException _) {
      release();
      throw new CommandFailedException(
          ExitCode.NOT_DONE, "the answer has no valid header " + TOKEN + "; a proxy may remove it");
    }
  }

  /// Says that the holder is alive.
  ///
  /// @return false if the lock is lost
  synchronized boolean renew() throws InterruptedException {
    return hold(write().with("If-Match", etag)).isPresent();
  }

  private Optional<Answer.Done> hold(HttpCall call) throws InterruptedException {
    Optional<Answer.Done> held = unlessRefused(call.with("Trefoil-TTL", ttl.toMillis() + "ms"));
    held.ifPresent(done -> etag = done.header("ETag"));
    return held;
  }

  /// Frees the lock, if it is still held.
  synchronized void release() throws InterruptedException {
    var _ = send(HttpCall.delete(KeyPath.of(ROOT, lock.text())).with("If-Match", etag));
  }

  private static Duration untilExpiry(Optional<Answer.Done> holder) {
    return holder
        .map(done -> done.header("Trefoil-Expires"))
        .filter(expires -> !expires.isEmpty())
        .map(expires -> untilExpiry(Instant.parse(expires), Instant.now()))
        .orElse(SHORTEST_POLL);
  }

  /// How long to wait for a held lock to expire. If it seems to have expired already, the clock of
  /// this machine is ahead by at least the difference, so the difference is used.
  static Duration untilExpiry(Instant expires, Instant now) {
    Duration left = Duration.between(now, expires).abs();
    return left.compareTo(SHORTEST_POLL) < 0 ? SHORTEST_POLL : left;
  }

  private static Duration shorter(Duration one, Duration other) {
    Duration shorter = one.compareTo(other) < 0 ? one : other;
    return shorter.compareTo(LONGEST_POLL) < 0 ? shorter : LONGEST_POLL;
  }

  private String pollNow() throws InterruptedException {
    return poll(watch("5s")).json().path("position").asText();
  }

  private void awaitChange(String position, Duration longest) throws InterruptedException {
    String wait = Math.max(1, longest.toMillis()) + "ms";
    var _ = poll(watch(wait) + "&since=" + KeyPath.parameter(position));
  }

  private String watch(String wait) {
    return "/v1/watch?key=" + KeyPath.parameter(lock.text()) + "&wait=" + wait;
  }

  private HttpCall write() {
    return HttpCall.put(KeyPath.of(ROOT, lock.text()), session.getBytes(StandardCharsets.UTF_8))
        .with("Content-Type", "text/plain")
        .with("Idempotency-Key", UUID.randomUUID().toString());
  }

  private Optional<Answer.Done> unlessRefused(HttpCall call) throws InterruptedException {
    return switch (send(call)) {
      case Answer.Done done -> Optional.of(done);
      case Answer.Failed(RequestProblem problem) when isRefused(problem) -> Optional.empty();
      case Answer.Failed(RequestProblem problem) -> throw Failures.of(problem);
    };
  }

  private static boolean isRefused(RequestProblem problem) {
    return Failures.of(problem).exitCode() == ExitCode.REFUSED;
  }

  private Answer.Done poll(String path) throws InterruptedException {
    return switch (poller.send(HttpCall.get(path))) {
      case Answer.Done done -> done;
      case Answer.Failed(RequestProblem problem) -> throw Failures.of(problem);
    };
  }

  private Answer send(HttpCall call) throws InterruptedException {
    return client.send(call);
  }
}
