package io.trefoil.clients;

import java.util.List;
import java.util.Locale;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * An application whose threads share one client, for bench/clients.py. Its arguments are "Trefoil",
 * "Etcd" or "Lettuce", the endpoints, and the number of keys. For each line "CELL SECONDS" of its
 * input, it runs a trial and prints the figures as JSON.
 */
public final class ClientLoad {
  private static final int CALLERS = 64;
  private static final int VALUE_BYTES = 100;
  private static final long OPENING_BALANCE = 1_000_000_000;
  private static final long PATIENCE_MINUTES = 10; // By default, jetcd has no timeout.

  private final Executor callers = Executors.newFixedThreadPool(CALLERS);
  private final Store store;
  private final int keys;

  private ClientLoad(Store store, int keys) {
    this.store = store;
    this.keys = keys;
  }

  public static void main(String[] arguments) {
    try {
      String[] nodes = arguments[1].split(",");
      Store store =
          switch (arguments[0]) {
            case "Etcd" -> new EtcdStore(nodes);
            case "Lettuce" -> new LettuceStore(nodes[0]);
            default -> new TrefoilStore(nodes);
          };
      ClientLoad load = new ClientLoad(store, Integer.parseInt(arguments[2]));
      load.fill();
      for (Scanner input = new Scanner(System.in); input.hasNext(); ) {
        load.trial(load.operation(input.next()), Double.parseDouble(input.next()));
      }
      System.exit(0);
    } catch (RuntimeException | Error e) {
      e.printStackTrace();
      System.exit(1); // Otherwise the other threads would keep the process alive.
    }
  }

  private void fill() {
    inParallel(
        keys,
        n -> {
          store.write("key:" + n, value());
          store.openAccount("account:" + n, OPENING_BALANCE);
        });
  }

  private Runnable operation(String cell) {
    Runnable read = () -> store.read("key:" + random(keys));
    Runnable write = () -> store.write("key:" + random(keys), value());
    return switch (cell) {
      case "read" -> read;
      case "write" -> write;
      case "mixed" -> () -> (random(2) == 0 ? read : write).run();
      case "transfer-adds" -> () -> withTwoAccounts(store::transferByAdding);
      case "transfer-function" -> () -> withTwoAccounts(store::transferByReading);
      default -> throw new IllegalArgumentException("there is no cell " + cell);
    };
  }

  private void withTwoAccounts(BiConsumer<String, String> transfer) {
    int from = random(keys);
    transfer.accept("account:" + from, "account:" + (from + 1 + random(keys - 1)) % keys);
  }

  /** As in load.c, an operation that ends after the trial counts for all figures but the rate. */
  private void trial(Runnable operation, double seconds) {
    List<LongStream.Builder> nanos = Stream.generate(LongStream::builder).limit(CALLERS).toList();
    AtomicLong inTime = new AtomicLong();
    AtomicLong failed = new AtomicLong();
    long cpuBefore = cpuNanos();
    long end = System.nanoTime() + (long) (seconds * 1e9);
    inParallel(
        CALLERS,
        caller -> {
          for (long began = System.nanoTime(); began < end; began = System.nanoTime()) {
            try {
              operation.run();
              long ended = System.nanoTime();
              nanos.get(caller).add(ended - began);
              inTime.addAndGet(ended < end ? 1 : 0);
            } catch (RuntimeException e) {
              if (failed.getAndIncrement() == 0) {
                System.err.println("the first failure of this trial: " + e);
              }
            }
          }
        });
    long cpu = cpuNanos() - cpuBefore;
    long[] sorted = nanos.stream().flatMapToLong(LongStream.Builder::build).sorted().toArray();
    int done = sorted.length;
    System.out.printf(
        Locale.ROOT,
        "{\"operations\": %d, \"rate\": %.1f, \"p99_ms\": %.2f, \"failed\": %d%s}%n",
        done,
        inTime.get() / seconds,
        done == 0 ? 0 : sorted[(int) (0.99 * done)] / 1e6,
        failed.get(),
        done == 0 ? "" : ", \"client_cpu_us\": " + cpu / 1e3 / done);
  }

  private void inParallel(int count, IntConsumer task) {
    CompletableFuture.allOf(
            IntStream.range(0, count)
                .mapToObj(n -> CompletableFuture.runAsync(() -> task.accept(n), callers))
                .toArray(CompletableFuture<?>[]::new))
        .orTimeout(PATIENCE_MINUTES, TimeUnit.MINUTES)
        .join();
  }

  private static int random(int bound) {
    return ThreadLocalRandom.current().nextInt(bound);
  }

  private static byte[] value() {
    byte[] value = new byte[VALUE_BYTES];
    ThreadLocalRandom.current().nextBytes(value);
    return value;
  }

  private static long cpuNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
  }
}
