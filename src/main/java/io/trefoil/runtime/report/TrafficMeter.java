package io.trefoil.runtime.report;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.trefoil.core.model.report.NodeTraffic;
import io.trefoil.core.model.report.NodeTraffic.Incident;
import io.trefoil.core.model.report.NodeTraffic.Usage;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.datasketches.frequencies.ErrorType;
import org.apache.datasketches.frequencies.FrequentItemsSketch;

/// Finds the busiest keys and clients of this node in the last minute, and keeps its latest slow
/// and refused requests. Thread-safe.
///
/// The minute consists of six slots, and the oldest is dropped when a new one begins. Each slot has
/// a frequent-items sketch of the keys and of the clients for each measure, so the memory is fixed.
///
/// Source: Anderson et al., A High-Performance Algorithm for Identifying Frequent Items in Data
/// Streams, 2017, as implemented in Apache DataSketches.
public final class TrafficMeter {

  private static final long SLOT_NANOS = 10_000_000_000L;
  private static final int SLOTS = 6;

  /// A sketch of this size holds 192 names. It finds every name with 3 % of the total or more.
  private static final int SKETCH_SIZE = 256;

  /// After each so many samples in a slot, one more request is skipped between two samples.
  private static final int SAMPLES_PER_STEP = 100;

  private static final Pattern NUMBER = Pattern.compile("[0-9]+");

  private final LongSupplier nanos;

  /// The oldest first.
  @GuardedBy("this")
  private final Deque<Slot> slots = new ArrayDeque<>();

  @GuardedBy("this")
  private final SequencedMap<List<String>, Incident> slow = new LinkedHashMap<>();

  @GuardedBy("this")
  private final SequencedMap<List<String>, Incident> refused = new LinkedHashMap<>();

  private volatile Sampling sampling;

  /// One of `weight` requests is sampled, until the slot ends.
  private record Sampling(int weight, long untilNanos) {}

  private static final class Slot {
    final long beganNanos;
    final Ranking keys = new Ranking();
    final Ranking clients = new Ranking();
    Usage total = Usage.NONE;
    int samples;

    Slot(long beganNanos) {
      this.beganNanos = beganNanos;
    }
  }

  /// One sketch for each of [Usage#MEASURES].
  private static final class Ranking {
    final List<FrequentItemsSketch<String>> sketches =
        Usage.MEASURES.stream().map(_ -> new FrequentItemsSketch<String>(SKETCH_SIZE)).toList();

    void add(Usage usage) {
      for (int i = 0; i < sketches.size(); i++) {
        sketches.get(i).update(usage.name(), Usage.MEASURES.get(i).applyAsLong(usage));
      }
    }

    void addAll(Ranking other) {
      for (int i = 0; i < sketches.size(); i++) {
        sketches.get(i).merge(other.sketches.get(i));
      }
    }

    /// Only names that certainly stand out, so that an even load on many keys names none.
    List<Usage> top() {
      return Usage.top(
          sketches.stream()
              .flatMap(each -> Stream.of(each.getFrequentItems(ErrorType.NO_FALSE_POSITIVES)))
              .map(FrequentItemsSketch.Row::getItem)
              .distinct()
              .map(name -> new Usage(name, atLeast(0, name), atLeast(1, name), atLeast(2, name)))
              .toList());
    }

    private long atLeast(int measure, String name) {
      return sketches.get(measure).getLowerBound(name);
    }
  }

  /// @param nanos monotonic time
  public TrafficMeter(LongSupplier nanos) {
    this.nanos = nanos;
    this.sampling = new Sampling(1, nanos.getAsLong());
  }

  /// Decides whether to count a request. A quiet node counts all of them, and a busy one few.
  ///
  /// @return the weight for [#count]; 0 if the request is skipped
  public int sample() {
    Sampling now = sampling;
    int weight = nanos.getAsLong() - now.untilNanos < 0 ? now.weight : 1;
    return ThreadLocalRandom.current().nextInt(weight) == 0 ? weight : 0;
  }

  /// Counts a request. Its keys share its commands and bytes. Each gets all of its time, because
  /// any of them may have caused the wait.
  ///
  /// @param usage the name of the client, and the load of the one request
  /// @param keys the keys, or the name of whatever else it asks for
  /// @param weight how many requests it stands for
  public synchronized void count(Usage usage, Collection<String> keys, int weight) {
    Slot slot = currentSlot();
    long bytes = usage.bytes() * weight;
    long micros = usage.micros() * weight;
    var ofClient =
        new Usage(NodeTraffic.cut(usage.name()), usage.requests() * weight, bytes, micros);
    slot.total = slot.total.plus(ofClient);
    slot.clients.add(ofClient);
    for (String key : keys) {
      long requests = Math.ceilDiv(usage.requests(), keys.size()) * weight;
      slot.keys.add(new Usage(key, requests, bytes / keys.size(), micros));
    }
    slot.samples++;
    sampling = new Sampling(1 + slot.samples / SAMPLES_PER_STEP, slot.beganNanos + SLOT_NANOS);
  }

  /// Keeps a slow request. It replaces the one of the same client, request and key.
  public synchronized void slow(Incident incident) {
    keep(slow, incident, incident.key());
  }

  /// Keeps a refused request. It replaces the one of the same client, request and cause, apart from
  /// numbers in the cause. So a flood does not hide the other refusals.
  public synchronized void refused(Incident incident) {
    keep(refused, incident, NUMBER.matcher(incident.cause()).replaceAll(""));
  }

  private static void keep(
      SequencedMap<List<String>, Incident> latest, Incident incident, String likeness) {
    List<String> identity = List.of(incident.client(), incident.request(), likeness);
    Incident earlier = latest.get(identity);
    latest.putLast(identity, earlier == null ? incident : incident.after(earlier));
    if (latest.size() > NodeTraffic.MAX_INCIDENTS) {
      latest.pollFirstEntry();
    }
  }

  /// The last 50 to 60 seconds, or the time since the first request after a pause.
  public synchronized NodeTraffic report() {
    dropOldSlots();
    var keys = new Ranking();
    var clients = new Ranking();
    Usage total = Usage.NONE;
    for (Slot slot : slots) {
      keys.addAll(slot.keys);
      clients.addAll(slot.clients);
      total = total.plus(slot.total);
    }
    return new NodeTraffic(
        slots.isEmpty() ? 0 : ageOf(slots.getFirst()) / 1_000_000,
        total,
        keys.top(),
        clients.top(),
        List.copyOf(slow.values()),
        List.copyOf(refused.values()));
  }

  @GuardedBy("this")
  private Slot currentSlot() {
    if (slots.isEmpty() || ageOf(slots.getLast()) >= SLOT_NANOS) {
      dropOldSlots();
      slots.add(new Slot(nanos.getAsLong()));
    }
    return slots.getLast();
  }

  @GuardedBy("this")
  private void dropOldSlots() {
    slots.removeIf(slot -> ageOf(slot) >= SLOTS * SLOT_NANOS);
  }

  private long ageOf(Slot slot) {
    return nanos.getAsLong() - slot.beganNanos;
  }
}
