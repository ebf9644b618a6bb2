import { bytes, plural } from "../shared/format.js";
import { sizeOf } from "./store.js";

/** Up to so many keys are counted again whenever they change. */
const MAX_FOLLOWED_KEYS = 10_000;

/** The sizes of prefixes. Counting reads every key's name, so it begins only on request. */
export class Sizes {
  /** Why the last count failed; null if it did not. */
  error = null;
  isCounting = false;
  /** When the last count began. */
  countedAt;

  #host;
  #texts = new Map();
  #attempt;
  /** The `start` and the `page` of a finished count that is cheap to repeat; else null. */
  #followed = null;

  constructor(host) {
    this.#host = host;
    host.addController(this);
  }

  /** Such as "12 keys, 1.5 MiB with names"; undefined if the prefix was not counted. */
  of(prefix) {
    return this.#texts.get(prefix);
  }

  /** Counts again if the list has been loaded anew, which it is after a change. */
  follow(page) {
    if (page && !this.isCounting && this.#followed && page !== this.#followed.page)
      this.count(this.#followed.start, page);
  }

  /** Counts a page's folders and then all keys under `start`, and shows each while it grows. */
  async count(start, page) {
    const folders = page.entries.filter((entry) => entry.isFolder).map(({ key }) => key);
    const { signal } = (this.#attempt = new AbortController());
    Object.assign(this, { isCounting: true, error: null, countedAt: Date.now() });
    this.#followed = null;
    this.#host.requestUpdate();
    try {
      for (const prefix of [...folders, start]) {
        for await (const size of sizeOf(prefix, signal)) {
          if (prefix === start && !size.next && size.count <= MAX_FOLLOWED_KEYS)
            this.#followed = { start, page };
          const text = `${plural(size.count, "key")}, ${bytes(size.bytes)} with names`;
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
    this.#followed = null;
    this.error = null;
    this.isCounting = false;
    this.#host.requestUpdate();
  }

  hostDisconnected() {
    this.reset();
  }
}
