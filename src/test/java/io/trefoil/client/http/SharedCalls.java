package io.trefoil.client.http;

import io.trefoil.client.Trefoil;
import io.trefoil.client.TrefoilBuilder;

/// Clients that send each call that they can as an unordered batch, however idle they are.
public final class SharedCalls {
  private SharedCalls() {}

  public static Trefoil always(TrefoilBuilder builder) {
    Trefoil store = builder.routing(false).build();
    Nodes nodes = store.unwrap(Transport.class).nodes;
    var rules = new Sharing.Rules(0, 0, 1_000_000, 1_000_000, 100);
    nodes.all.forEach(node -> node.share(nodes, rules));
    return store;
  }
}
