import { LitElement } from "lit";

/** An element of the console. It has no shadow root, so the page's styles and labels reach it. */
export class View extends LitElement {
  createRenderRoot() {
    return this;
  }
}

/** State that several views show. */
export class Store {
  #views = new Set();

  /** Renders a view again at every change, while it is on the page. Returns this store. */
  watch(view) {
    view.addController({
      hostConnected: () => this.#views.add(view),
      hostDisconnected: () => this.#views.delete(view),
    });
    return this;
  }

  /** Announces a change. */
  requestUpdate() {
    this.#views.forEach((view) => view.requestUpdate());
  }
}
