import { bytes, plural } from "../shared/format.js";
import { sizeOf } from "./store.js";

/** The sizes of prefixes. Counting reads every key's name, so it begins only on request. */
export class Sizes {
  /** Why the last count failed; null if it did not. */
  error = null;
  isCounting = false;

  #host;
  #texts = new Map();
  #attempt;

  constructor(host) {
    this.#host = host;
    host.addController(this);
  }

  /** Such as "12 keys, 1.5 MiB"; undefined if the prefix was not counted. */
  of(prefix) {
    return this.#texts.get(prefix);
  }

  /** Counts prefixes one after the other, and shows each while it grows. */
  async count(prefixes) {
    this.reset();
    const { signal } = (this.#attempt = new AbortController());
    this.isCounting = true;
    try {
      for (const prefix of prefixes) {
        for await (const size of sizeOf(prefix, signal)) {
          const text = `${plural(size.count, "key")}, ${bytes(size.bytes)}`;
          this.#texts.set(prefix, size.next ? `more than ${text}` : text);
          this.#host.requestUpdate();
        }
      }
    } catch (error) {
      if (signal.aborted) return;
      this.error = error;
    }
    this.isCounting = false;
    this.#host.requestUpdate();
  }

  /** Stops counting, and forgets the sizes. */
  reset() {
    this.#attempt?.abort();
    this.#texts = new Map();
    this.error = null;
    this.isCounting = false;
    this.#host.requestUpdate();
  }

  hostDisconnected() {
    this.reset();
  }
}
