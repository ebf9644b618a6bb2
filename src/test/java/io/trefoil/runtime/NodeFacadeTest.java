package io.trefoil.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.opentelemetry.context.Context;
import io.trefoil.WaitLimit;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Now;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.ListedKey;
import io.trefoil.core.operation.ClientRequest;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import io.trefoil.runtime.view.KeysView;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the facade with a scripted node behind it.
class NodeFacadeTest {

  private static final String NODE = "scripted";
  private static final long TIMEOUT_MILLIS = WaitLimit.MAX_WAIT.toMillis();
  private static final long READ_MILLIS = 20;

  private final Vertx vertx = Vertx.vertx();
  private final NodeFacade facade = new NodeFacade(vertx, new NodeStatus(), NODE);

  /// How long each group of reads may take.
  private final List<Long> timeouts = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    TestCluster.wait(vertx.close());
  }

  /// The keys are read in groups, one after the other.
  @Test
  void allReadsOfAPageShareItsTimeout() {
    listDisputedKeys(40);

    KeysView page =
        facade
            .keys(new KeyScope.WithPrefix(""), Optional.empty(), 40, TIMEOUT_MILLIS, false)
            .await()
            .atMost(WaitLimit.MAX_WAIT);

    assertEquals(List.of(), page.keys());
    assertEquals(3, timeouts.size());
    assertTrue(timeouts.get(2) <= TIMEOUT_MILLIS - 2 * READ_MILLIS, timeouts.toString());
  }

  /// All reads together would take 12 s, as when very many values have expired.
  @Test
  void aPageEndsEarlyIfManyKeysMustBeRead() {
    listDisputedKeys(10_000);

    KeysView page =
        facade
            .keys(new KeyScope.WithPrefix(""), Optional.empty(), 10_000, 4_000, false)
            .await()
            .atMost(WaitLimit.MAX_WAIT);

    assertEquals(Optional.empty(), page.failure());
    assertEquals(List.of(), page.keys());
    assertEquals(Optional.of(new Key("key " + (16 * timeouts.size() - 1))), page.next());
  }

  @Test
  void anOperationWithoutANodeIsNotDone() {
    assertEquals(new Outcome.NotDone(Outcome.Reason.NotReady.NOT_RUNNING), execute());
  }

  @Test
  @Tag("slow")
  void anOperationThatTheNodeNeverAnswersIsUnknown() {
    vertx.eventBus().localConsumer(OperationCall.addressOf(NODE), _ -> {});

    assertEquals(new Outcome.Unknown(new Outcome.Reason.Forgotten()), execute());
  }

  @Test
  void operationsShareAMessageAndNoCallOvertakesThem() {
    List<String> heard = new CopyOnWriteArrayList<>();
    Outcome absent = new Outcome.Found(Optional.empty());
    var outcomes = new LinkedBlockingQueue<Outcome>();
    vertx.runOnContext(
        _ -> {
          vertx.eventBus().localConsumer(NODE, _ -> heard.add("call"));
          vertx
              .eventBus()
              .<List<OperationCall>>localConsumer(
                  OperationCall.addressOf(NODE),
                  calls -> {
                    heard.add(calls.body().size() + " operations");
                    calls.body().forEach(call -> call.client().accept(absent));
                  });
          Request request = Request.of(new Operation.Inspect(new Key("a")));
          facade.execute(request, Source.HOST).subscribe().with(outcomes::add);
          facade.execute(request, Source.HOST).subscribe().with(outcomes::add);
          facade.ring().subscribe().with(_ -> {}, _ -> {});
        });

    Awaitility.await()
        .atMost(WaitLimit.MAX_WAIT)
        .until(() -> outcomes.size() == 2 && heard.size() == 2);
    assertEquals(List.of("2 operations", "call"), heard);
    assertEquals(List.of(absent, absent), List.copyOf(outcomes));
  }

  private Outcome execute() {
    Request request = Request.of(new Operation.Inspect(new Key("a"))).within(1);
    return facade.execute(request, Source.HOST).await().atMost(WaitLimit.MAX_WAIT);
  }

  /// The first call is the listing, and gets that many disputed keys. The later ones read them.
  private void listDisputedKeys(int count) {
    var page = new KeysView(1, Optional.empty(), disputed(count), Optional.empty());
    var reads = new CallHandler(vertx, null, null, new EmptyNode(), null, null, null, null, null);
    MessageConsumer<NodeCall<Object>> calls = vertx.eventBus().localConsumer(NODE);
    var isListed = new AtomicBoolean();
    calls.handler(
        call -> {
          if (isListed.getAndSet(true)) {
            reads.handle(call);
          } else {
            call.reply(page, ReferenceCodec.options());
          }
        });
  }

  /// Finds no key, after [#READ_MILLIS].
  private final class EmptyNode implements RunningNode {
    @Override
    public void executeAll(
        List<Request> reads, Source source, Context parent, Consumer<Outcome[]> client) {
      timeouts.add(reads.getFirst().timeoutMillis());
      Outcome[] absent =
          reads.stream().map(_ -> new Outcome.Found(Optional.empty())).toArray(Outcome[]::new);
      vertx.setTimer(READ_MILLIS, _ -> client.accept(absent));
    }

    @Override
    public void execute(ClientRequest request, Consumer<Outcome> client) {
      throw new AssertionError("not scripted: " + request);
    }

    @Override
    public void deliver(Notice notice) {
      throw new AssertionError("not scripted: " + notice);
    }

    @Override
    public Now now() {
      throw new AssertionError("not scripted");
    }
  }

  private static List<ListedKey> disputed(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> ListedKey.disputed(new Key("key " + i)))
        .toList();
  }
}
