import { html } from "lit";
import { icon } from "../shared/icons.js";
import { badge, empty, failed, loading, notice } from "../shared/parts.js";
import { href } from "../shared/route.js";
import { may } from "../shared/session.js";
import { View } from "../shared/view.js";
import { Draft, drafts } from "./draft.js";
import { facts } from "./facts.js";
import "./key-dialog.js";
import "./key-editor.js";
import { Live } from "./live.js";
import { folderOf, keyHref, keyName } from "./names.js";
import { hasExpired, read } from "./store.js";
import "./value-view.js";

const BADGE_MS = 6000;

/** One `key`, which must not change: its current value, and what the user may do with it. */
class KeyDetail extends View {
  static properties = { key: {}, asking: { state: true }, flash: { state: true } };

  #stored = new Live(
    this,
    () => ({ key: this.key }),
    (signal, known) => this.#read(signal, known),
    hasExpired,
  );

  async #read(signal, known) {
    if (!may("reader", this.key)) throw new Error("Your token may not read this key.");
    const value = await read(this.key, known, signal);
    if (known !== undefined && value?.etag !== known?.etag) this.#tell("info", "Just changed");
    return value;
  }

  firstUpdated() {
    this.querySelector("h2").focus();
  }

  render() {
    const { flash, asking } = this;
    return html`<header>
        <h2 tabindex="-1">${keyName(this.key)}</h2>
        <span role="status">${flash?.until > Date.now() ? badge(flash.level, flash.text) : null}</span>
        <a class="button quiet small" aria-label="Close this key" href=${keyHref("")}
          >${icon("close")}</a
        >
      </header>
      ${drafts.has(this.key) ? this.#editor(drafts.get(this.key)) : this.#value()}
      ${
        asking &&
        html`<key-dialog
          .key=${this.key}
          .change=${asking.change}
          .seen=${asking.seen}
          @written=${() => this.#written(asking.change === "delete" ? "Deleted" : "Saved")}
          @closed=${() => (this.asking = null)}
        ></key-dialog>`
      }`;
  }

  #editor(draft) {
    return html`<key-editor
      .draft=${draft}
      .stored=${this.#stored.value}
      @written=${() => this.#written("Saved")}
      @discarded=${this.#reload}
    ></key-editor>`;
  }

  #value() {
    const { value, error, refresh } = this.#stored;
    if (value === undefined && !error) return loading("the value");
    if (!value) {
      return html`${error ? failed("the value", error, refresh) : empty("This key has no value", "It was deleted, has expired, or was never written.", "key")}
        <div class="row">
          ${!error && may("writer", this.key) ? html`<button @click=${this.#edit}>${icon("plus")}Create it</button>` : null}
          ${this.#ringLink()}
        </div>`;
    }
    return html`${error && notice("warning", `This value may be out of date. ${error.message}`)}
      <div class="row key-actions">
        ${may("writer", this.key) ? this.#changes(value) : null}
        <button @click=${() => download(this.key, value)}>${icon("download")}Download</button>
        ${this.#ringLink()}
      </div>
      ${facts(value)}
      <value-view .bytes=${value.bytes} .type=${value.type}></value-view>
      <small class="muted">ETag <code>${value.etag}</code></small>`;
  }

  #changes(seen) {
    const ask = (change) => () => (this.asking = { change, seen });
    return html`<button @click=${this.#edit}>${icon("edit")}Edit</button>
      <button @click=${ask("expiry")}>${icon("clock")}Expiry</button>
      <button @click=${ask("delete")}>${icon("trash")}Delete</button>`;
  }

  #ringLink() {
    if (!may("reader", this.key)) return null;
    return html`<a class="button" href=${href("ring", { key: this.key })}
      >${icon("ring")}Show on the ring</a
    >`;
  }

  #edit() {
    drafts.set(this.key, new Draft(this.key, this.#stored.value));
    this.flash = null;
    this.requestUpdate();
  }

  #written(text) {
    this.#tell("ok", text);
    this.#reload();
  }

  #reload() {
    drafts.delete(this.key);
    this.#stored.reset();
    this.querySelector("h2").focus();
  }

  #tell(level, text) {
    this.flash = { level, text, until: Date.now() + BADGE_MS };
  }
}

/** The blob has the console's origin, so it never gets the stored media type, which may be HTML. */
function download(key, { bytes }) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([bytes], { type: "application/octet-stream" }));
  link.download = key.slice(folderOf(key).length) || "value";
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

customElements.define("key-detail", KeyDetail);
