import { requestJson } from "../shared/api.js";
import { Poll } from "../shared/poll.js";

/** With more changes than this in a round, to load again is cheaper than to hear of each. */
const BUSY_CHANGES = 200;
const UNWATCHED_MS = 30_000;

/**
 * A poll that loads only when a watch reports a change. If the keys are very busy, or cannot be
 * watched, as in an outage, it does without the watch for a while and loads in every round.
 */
export class Live {
  /** While set, what was loaded stays as it is, except for {@link refresh}. */
  paused = false;
  #poll;
  #position = null;
  #watchFrom = 0;
  #stale = true;

  /**
   * @param host the view that shows the result
   * @param {() => ({key: string}|{prefix: string})} scope what to watch
   * @param {(signal: AbortSignal, previous: any) => Promise<any>} load gives the next value
   * @param {(value: any) => boolean} isOver whether some of it has expired. A watch says so late.
   */
  constructor(host, scope, load, isOver) {
    this.#poll = new Poll(host, async (signal, previous) => {
      if (!this.#stale) {
        if (this.paused) return previous;
        if (!isOver(previous) && !(await this.#changed(scope(), signal))) return previous;
      }
      signal.throwIfAborted();
      this.#stale = true;
      const value = await load(signal, previous);
      signal.throwIfAborted();
      this.#stale = false;
      return value;
    });
  }

  get value() {
    return this.#poll.value;
  }

  get error() {
    return this.#poll.error;
  }

  /** Loads now. */
  refresh = () => {
    this.#stale = true;
    return this.#poll.refresh();
  };

  /** Starts over, for when the scope has changed. */
  reset() {
    this.#position = null;
    this.#watchFrom = 0;
    this.#stale = true;
    return this.#poll.reset();
  }

  async #changed(scope, signal) {
    if (Date.now() < this.#watchFrom) return true;
    const query = { ...scope, since: this.#position, wait: "100ms" };
    const polled = await requestJson("v1/watch", { query, signal, timeoutMs: 5000 }).catch(
      () => null,
    );
    signal.throwIfAborted();
    if (polled && polled.changes.length <= BUSY_CHANGES) {
      this.#position = polled.position;
      return !polled.resumed || polled.changes.length > 0;
    }
    this.#position = null;
    this.#watchFrom = Date.now() + UNWATCHED_MS;
    return true;
  }
}
