import { html } from "lit";
import { guard } from "lit/directives/guard.js";
import { plural } from "../shared/format.js";
import { notice } from "../shared/parts.js";
import { compare, toHex, toText } from "./bytes.js";
import { facts } from "./facts.js";
import "./value-view.js";

const SHOWN_LINES = 40;
const SHOWN_CHARACTERS = 300;

/**
 * Explains a refused write: what the key holds now, and how the user's bytes differ from it.
 * @param {{theirs: import("./store.js").Value|null, mine: Uint8Array, base: object|null}} conflict
 */
export function conflictView({ theirs, mine, base }) {
  if (!theirs && base?.expires)
    return refusal(
      "This key has expired or was deleted. Its expiry went with it, so choose a new one.",
    );
  if (!theirs) return refusal("This key was deleted while you were editing.");
  return html`${refusal(base ? "This key was changed while you were editing." : "This key already has a value.")}
    <h3>Stored now</h3>
    ${facts(theirs)} ${guard([theirs, mine], () => difference(theirs.bytes, mine))}
    <details>
      <summary>The whole stored value</summary>
      <value-view .bytes=${theirs.bytes} .type=${theirs.type}></value-view>
    </details>`;
}

const refusal = (cause) =>
  notice("warning", html`<strong>Not saved.</strong> ${cause} Your edit is kept below.`);

/** The lines from the first to the last that differ; in hex if a side is binary. */
function difference(...sides) {
  if (compare(...sides) === 0) return html`<p>The stored bytes are the same as yours.</p>`;
  const texts = sides.map(toText);
  const [theirs, mine] = (texts.includes(null) ? sides.map(toHex) : texts).map((text) =>
    text.split("\n"),
  );
  const head = commonStart(theirs, mine);
  const tail = commonStart(theirs.slice(head).reverse(), mine.slice(head).reverse());
  const middle = (lines) => lines.slice(head, lines.length - tail);
  return html`<div class="key-difference">
    ${side(`Theirs, from line ${head + 1}`, middle(theirs), middle(mine))}
    ${side(`Yours, from line ${head + 1}`, middle(mine), middle(theirs))}
  </div>`;
}

function commonStart(a, b) {
  let length = 0;
  while (length < a.length && a[length] === b[length]) length++;
  return length;
}

function side(title, lines, others) {
  const shared = new Set(others);
  const shown = lines.slice(0, SHOWN_LINES).map((line, i) => {
    const text = excerpt(line, commonStart(line, others[i] ?? ""));
    return shared.has(line) ? html`<span>${text}</span>` : html`<mark>${text}</mark>`;
  });
  const more = lines.length - shown.length;
  if (more) shown.push(html`<em>and ${plural(more, "more line")}</em>`);
  if (!lines.length) shown.push(html`<em>no such lines</em>`);
  return html`<figure>
    <figcaption>${title}</figcaption>
    <pre class="value" tabindex="0">${shown}</pre>
  </figure>`;
}

/** Cuts a long line to what is around a position. */
function excerpt(line, position) {
  if (line.length <= SHOWN_CHARACTERS) return line;
  const start = Math.max(0, position - SHOWN_CHARACTERS / 10);
  const end = start + SHOWN_CHARACTERS;
  return (start ? "…" : "") + line.slice(start, end) + (end < line.length ? "…" : "");
}
