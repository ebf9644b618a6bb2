package io.trefoil.quarkus.runtime;

import io.trefoil.client.Trefoil;

/** Tells the Dev UI where the console is. Dev Services choose the address after the build. */
public class ConsoleLink {
  private final Trefoil store;

  ConsoleLink(Trefoil store) {
    this.store = store;
  }

  /** The address of the first node, where a browser gets the console. */
  public String consoleUrl() {
    return store.endpoints().get(0).toString();
  }
}
