import { html } from "lit";
import { count, plural } from "../shared/format.js";
import { icon } from "../shared/icons.js";
import { notice } from "../shared/parts.js";
import { View } from "../shared/view.js";
import { hexDump, indentJson, isJson, toText } from "./bytes.js";
import { collectionTable, kindOf, rowsOf } from "./collection.js";

/** How much is shown at a time, so that a mebibyte does not freeze the page. */
const PART = { characters: 65_536, tokens: 8192, bytes: 8192, rows: 200 };
const narrow = matchMedia("(width < 720px)");

/**
 * Shows `bytes` as text, formatted JSON or hex; also as a table, if the media `type` is that of a
 * collection. Nothing is run, whatever the type.
 */
class ValueView extends View {
  static properties = { bytes: {}, type: {}, wanted: { state: true }, index: { state: true } };

  /** For each form that fits the bytes, the best first: what cuts them into parts. */
  #forms;
  #form;
  #parts;
  /** Of a collection: its kind and size, or its flaw. */
  #heading;

  willUpdate(changed) {
    const isNew = changed.has("bytes") || changed.has("type");
    if (isNew) {
      const { heading, ...table } = asCollection(kindOf(this.type), this.bytes);
      this.#heading = heading;
      this.#forms = { ...table, ...formsOf(this.bytes) };
    }
    if (isNew || changed.has("wanted")) {
      this.#form = this.#forms[this.wanted] ? this.wanted : Object.keys(this.#forms)[0];
      this.#parts = this.#forms[this.#form]();
    }
    if (changed.has("wanted") || !this.#parts[this.index]) this.index = 0;
  }

  updated(changed) {
    if (changed.has("index") || changed.has("wanted")) this.querySelector(".value")?.scrollTo(0, 0);
  }

  render() {
    if (!this.bytes.length)
      return html`${this.#heading}
        <p class="value muted">The value is empty.</p>`;
    const content = this.#parts[this.index]();
    const forms = [...(this.#heading ? ["Table"] : []), "Text", "JSON", "Hex"];
    return html`${this.#heading}
      <div class="list-head">
        <div class="segmented" role="group" aria-label="Show as">
          ${forms.map((form) => html`<button type="button" aria-pressed=${form === this.#form} ?disabled=${!this.#forms[form]} @click=${() => (this.wanted = form)}>${form}</button>`)}
        </div>
        ${this.#parts.length > 1 ? this.#pager(this.#parts.length) : null}
      </div>
      ${
        this.#form === "Table"
          ? html`<div class="value collection" tabindex="0">${content}</div>`
          : html`<pre class="value" data-form=${this.#form} tabindex="0">${content}</pre>`
      }`;
  }

  #pager(parts) {
    const turn = (by) => () => (this.index = (this.index + by + parts) % parts);
    return html`<div class="row">
      <button type="button" class="small" aria-label="Previous part" @click=${turn(-1)}>
        ${icon("left")}
      </button>
      <small role="status">Part ${count(this.index + 1)} of ${count(parts)}</small>
      <button type="button" class="small" aria-label="Next part" @click=${turn(1)}>
        ${icon("right")}
      </button>
    </div>`;
  }
}

function asCollection(kind, bytes) {
  if (!kind) return {};
  try {
    const rows = rowsOf(kind, bytes);
    return {
      heading: html`<h3>A ${kind.name} with ${plural(rows.length, kind.unit)}</h3>`,
      Table: () => cut(rows, PART.rows, (part) => collectionTable(kind, part)),
    };
  } catch (error) {
    return { heading: notice("warning", `${error.message} Redis clients get an error.`) };
  }
}

function formsOf(bytes) {
  const Hex = () =>
    cut(bytes, PART.bytes, (part, at) => hexDump(part, at, narrow.matches ? 8 : 16));
  const text = toText(bytes);
  if (text === null) return { Hex };
  const Text = () => cut([...text], PART.characters, (part) => part.join(""));
  if (!isJson(text)) return { Text, Hex };
  return {
    JSON: () => cut(indentJson(text), PART.tokens, (part) => part.map(coloured)),
    Text,
    Hex,
  };
}

/** For each `size` items, a function that shows them. */
const cut = (items, size, show) =>
  Array.from(
    { length: Math.ceil(items.length / size) },
    (_, i) => () => show(items.slice(i * size, (i + 1) * size), i * size),
  );

function coloured(token, i, tokens) {
  if (!/^["\w-]/.test(token)) return token;
  const kind = tokens[i + 1] === ": " ? "name" : token[0] === '"' ? "string" : "literal";
  return html`<bdi dir="ltr" class="json-${kind}">${token}</bdi>`;
}

customElements.define("value-view", ValueView);
