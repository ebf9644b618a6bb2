import { requestJson } from "./api.js";
import { byName } from "./format.js";
import { Poll } from "./poll.js";
import { session } from "./session.js";
import { Store } from "./view.js";

/** The cluster as the node sees it. Asking also shows whether the node and the token still work. */
class Cluster extends Store {
  /** When the node last answered, in milliseconds since 1970. */
  heardAt;
  #poll = new Poll(this, (signal) => this.#load({ signal, timeoutMs: 6000 }));

  /** The last answer of `/v1/cluster`, with members by name; nothing before the login. */
  get value() {
    return this.#poll.value;
  }

  get error() {
    return this.#poll.error;
  }

  start() {
    this.#poll.hostConnected();
  }

  refresh = this.#poll.refresh;

  async #load(options) {
    if (session.value === null) return null;
    try {
      if (this.error || session.isStale) await session.check(options);
      const status = await requestJson("v1/cluster", options);
      status.members.sort((a, b) => byName(a.name, b.name));
      this.heardAt = Date.now();
      return status;
    } catch (error) {
      if (error.status !== 401) throw error;
      session.logOut(error.message);
      return null;
    }
  }
}

export const cluster = new Cluster();
