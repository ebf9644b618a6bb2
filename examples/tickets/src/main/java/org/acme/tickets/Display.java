package org.acme.tickets;

import io.trefoil.client.Change;
import io.trefoil.client.Entry;
import io.trefoil.client.Trefoil;
import io.trefoil.client.Value;
import io.trefoil.client.WatchListener;

/** A copy of the key "display", which a watch keeps current. */
class Display implements WatchListener {
  private final Trefoil store;
  private volatile String text = "";

  Display(Trefoil store) {
    this.store = store;
  }

  /** At the start, and after an outage in which changes were missed. */
  @Override
  public void onBegin() {
    text = store.get("display").map(Entry::text).orElse("");
  }

  @Override
  public void onChange(Change change) {
    text = change.value().map(Value::text).orElse("");
  }

  String text() {
    return text;
  }
}
