import { html } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { bytes, percent, plural, time } from "../shared/format.js";
import { icon } from "../shared/icons.js";
import { empty, loaded, notice } from "../shared/parts.js";
import { href } from "../shared/route.js";
import { keyGrants, may } from "../shared/session.js";
import { View } from "../shared/view.js";
import { Live } from "./live.js";
import { folderOf, keyHref, keyName, splitForInput } from "./names.js";
import { Sizes } from "./sizes.js";
import { hasExpired, list } from "./store.js";

const TYPING_PAUSE_MS = 300;

/** One page of the keys and folders that begin with `start` and come `behind` a key. */
class KeyList extends View {
  static properties = { start: {}, behind: {}, chosen: {} };

  #page = new Live(
    this,
    () => ({ prefix: this.start }),
    (signal) => (this.#readable ? list(this.start, this.behind, signal) : grantedFolders()),
    ({ entries }) => entries.some(hasExpired),
  );
  #sizes = new Sizes(this);
  #paused = false;
  #typing;
  /** The prefix that typing has put into the address. The field may be further by now. */
  #typed;
  /** For where a page begins, where the one before it began. The API lists only forwards. */
  #earlier = new Map();

  refresh = this.#page.refresh;

  get #readable() {
    return may("reader", this.start);
  }

  /** Moves the focus to a key's row, or else to the top of the list. */
  focusOn(key) {
    if (document.activeElement === this.querySelector("input")) return;
    const row = [...this.querySelectorAll("li a")].find((link) => link.key === key);
    (row ?? this.querySelector(".crumbs a:last-of-type")).focus();
  }

  willUpdate(changed) {
    this.#page.paused = this.#paused || !this.#readable;
    if (this.hasUpdated && (changed.has("start") || changed.has("behind"))) {
      this.#page.reset();
      this.#sizes.reset();
    }
    this.#sizes.follow(this.#page.value);
  }

  updated(changed) {
    if (changed.has("start")) {
      if (this.start !== this.#typed) {
        clearTimeout(this.#typing);
        this.querySelector("input").value = splitForInput(this.start)[1];
      }
      this.#typed = undefined;
    }
    const moved = (changed.get("start") ?? changed.get("behind")) !== undefined;
    if (moved && !this.chosen && !this.querySelector(":focus:not(:disabled)")) this.focusOn(null);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    clearTimeout(this.#typing);
  }

  render() {
    return html`<form
        class="key-search"
        role="search"
        @submit=${this.#search}
        @input=${this.#search}
      >
        ${icon("search")}
        <input
          type="search"
          aria-label="Keys that begin with"
          placeholder="Keys that begin with…"
          autocapitalize="off"
          spellcheck="false"
        />
      </form>
      <div class="list-head">
        ${crumbs(this.start)}
        <button class="quiet small" ?hidden=${!this.#readable} @click=${this.#togglePause}>
          ${this.#paused ? "Resume updates" : "Pause updates"}
        </button>
      </div>
      ${loaded(this.#page, "the keys", (page) => [this.#caveat(page), this.#entries(page)])}
      ${this.#pager()}`;
  }

  #caveat({ unavailable }) {
    const { error } = this.#page;
    if (!this.#readable) return notice("info", "Your token may read only these prefixes.");
    if (error) return notice("warning", `This list may be out of date. ${error.message}`);
    if (this.#sizes.error)
      return notice("warning", `The sizes are not complete. ${this.#sizes.error.message}`);
    if (!unavailable) return null;
    return notice(
      "warning",
      html`<strong>This list is not complete.</strong> About
        ${percent(unavailable.partitions / unavailable.of)} of all keys cannot be read without
        ${unavailable.missing.join(", ") || "more of their replicas"}.`,
    );
  }

  #entries({ entries, next, unavailable }) {
    if (entries.length) {
      return html`<ul class="key-rows" aria-label="Keys and folders" @keydown=${moveByArrow}>
        ${repeat(
          entries,
          ({ key }) => key,
          (entry) => this.#row(entry),
        )}
      </ul>`;
    }
    if (unavailable) return empty("No available keys here", "Others may come back.", "folder");
    if (next || this.behind) return empty("No keys on this page", "Try another page.", "folder");
    if (this.start)
      return empty("No keys here", html`None begins with ${keyName(this.start)}`, "search");
    return empty("The store is empty", "Keys appear here as soon as they are written.", "folder");
  }

  #row({ key, isFolder, size, expires }) {
    const name = this.#readable ? key.slice(folderOf(this.start).length) : key;
    return html`<li>
      <a
        href=${isFolder ? href("keys", { prefix: key }) : keyHref(key)}
        .key=${key}
        aria-current=${!isFolder && key === this.chosen}
      >
        ${icon(isFolder ? "folder" : "file")}
        <span class="name">${name ? keyName(name) : html`<em>named like this folder</em>`}</span>
        ${expires && html`<span role="img" aria-label="expires" title="Expires">${icon("clock")}</span>`}
        <small class="number muted">${isFolder ? this.#sizes.of(key) : bytes(size)}</small>
        ${isFolder ? icon("right") : null}
      </a>
    </li>`;
  }

  #pager() {
    const { entries = [], next } = this.#page.value ?? {};
    const earlier = this.#earlier.get(this.behind);
    const whole = this.#sizes.of(this.start);
    return html`<footer class="list-head">
      <small class="muted">${tally(entries)}${whole && ` · in all ${whole}, counted at ${time(this.#sizes.countedAt)}`}</small>
      <button
        class="quiet small"
        ?hidden=${!this.#readable || !entries.length}
        @click=${this.#toggleCount}
      >
        ${this.#sizes.isCounting ? "Stop counting" : "Show sizes"}
      </button>
      <div class="row" ?hidden=${!next && !this.behind}>
        <button class="small" ?disabled=${!this.behind} @click=${() => this.#turnTo(earlier)}>
          ${icon("left")}${this.behind && earlier === undefined ? "First" : "Previous"}
        </button>
        <button class="small" ?disabled=${!next} @click=${this.#turnForward}>
          Next${icon("right")}
        </button>
      </div>
    </footer>`;
  }

  #toggleCount() {
    if (this.#sizes.isCounting) return this.#sizes.reset();
    this.#sizes.count(this.start, this.#page.value);
  }

  #turnForward() {
    this.#earlier.set(this.#page.value.next, this.behind);
    this.#turnTo(this.#page.value.next);
  }

  #turnTo(after) {
    location.assign(href("keys", { prefix: this.start, after }));
  }

  #search(event) {
    event.preventDefault();
    const prefix = splitForInput(this.start)[0] + this.querySelector("input").value;
    const pauseMs = event.type === "input" ? TYPING_PAUSE_MS : 0;
    clearTimeout(this.#typing);
    this.#typing = setTimeout(() => {
      this.#typed = prefix;
      location.replace(href("keys", { prefix }));
    }, pauseMs);
  }

  #togglePause() {
    this.#paused = !this.#paused;
    this.requestUpdate();
  }
}

function grantedFolders() {
  const prefixes = new Set(keyGrants().map((grant) => grant.prefix));
  return { entries: [...prefixes].sort().map((key) => ({ key, isFolder: true })) };
}

function crumbs(prefix) {
  const links = [...prefix.matchAll(/[^/]*\//g)].map(
    ({ 0: name, index }) =>
      html`<a href=${href("keys", { prefix: prefix.slice(0, index) + name })}>${keyName(name)}</a>`,
  );
  return html`<nav class="crumbs" aria-label="Folders">
    <a href=${href("keys")}>All keys</a>${links.map((link) => [icon("right"), link])}
  </nav>`;
}

function tally(entries) {
  const folders = entries.filter((entry) => entry.isFolder).length;
  const keys = entries.length - folders;
  return [folders && plural(folders, "folder"), keys && plural(keys, "key")]
    .filter(Boolean)
    .join(", ");
}

function moveByArrow(event) {
  const row = event.target.closest("li");
  const next = { ArrowUp: row?.previousElementSibling, ArrowDown: row?.nextElementSibling }[
    event.key
  ];
  if (!next) return;
  event.preventDefault();
  next.querySelector("a").focus();
}

customElements.define("key-list", KeyList);
