package io.trefoil.runtime;

import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.BroadcastResult;
import io.trefoil.runtime.observe.NodeListener;
import io.vertx.core.Context;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Connects the node's broadcasts with the event bus. Used on the node's event loop.
public final class BroadcastHub implements NodeListener {

  /// The answer of a process in which nobody listens.
  private static final Value NO_ANSWER = Value.of(new byte[0]);

  private final Context loop;
  private final String address;
  private final Consumer<Notice> node;
  private final Map<Long, Consumer<? super BroadcastResult>> senders = new HashMap<>();
  private long last;

  /// @param nodeAddress the event-bus address of the node
  /// @param node takes the commands
  public BroadcastHub(Context loop, String nodeAddress, Consumer<Notice> node) {
    this.loop = loop;
    this.address = nodeAddress + NodeFacade.BROADCASTS;
    this.node = node;
  }

  void send(Value request, Consumer<? super BroadcastResult> sender) {
    senders.put(++last, sender);
    node.accept(new Notice.Commanded(new Command.Broadcast(last, request)));
  }

  @Override
  public void announced(Event event) {
    if (event instanceof Event.BroadcastEnded(long number, var result)) {
      senders.remove(number).accept(result);
    } else if (event instanceof Event.BroadcastsHeard(long number, var sender, var requests)) {
      loop.owner()
          .eventBus()
          .<List<Value>>request(address, requests, ReferenceCodec.options())
          .map(reply -> reply.body())
          .otherwise(Collections.nCopies(requests.size(), NO_ANSWER))
          .map(
              answers ->
                  new Notice.Commanded(new Command.AnswerBroadcasts(number, sender, answers)))
          .onSuccess(notice -> loop.runOnContext(_ -> node.accept(notice)));
    }
  }
}
