/** The hashes, lists, sets and sorted sets of the Redis port. Their JSON: docs/guides/redis.md. */

import { html } from "lit";
import { count } from "../shared/format.js";
import { toHex, utf8 } from "./bytes.js";
import { keyName } from "./names.js";

const KINDS = {
  hash: { name: "hash", unit: "field", columns: ["Field", "Value"], pairs: true },
  list: { name: "list", unit: "element", columns: ["Index", "Element"] },
  set: { name: "set", unit: "member", columns: ["Member"] },
  zset: { name: "sorted set", unit: "member", columns: ["Member", "Score"], pairs: true },
};
const SCORE = /^-?(inf|\d+(\.\d+)?(e[+-]?\d+)?)$/;
const BASE64 = /^[A-Za-z0-9+/]*={0,2}$/;
const SHOWN = { characters: 300, bytes: 48 };

/** The kind of collection that a media type names, if any. */
export const kindOf = (type) =>
  KINDS[type?.trim().match(/^application\/vnd\.trefoil\.(hash|list|set|zset)\+json$/)?.[1]];

/**
 * The entries of a collection. Throws an error if they are malformed.
 * @returns {(string|Uint8Array)[][]} for each entry, a cell for each of the kind's columns
 */
export function rowsOf(kind, bytes) {
  const refuse = (why) => {
    throw new Error(`This is not a well-formed ${kind.name}: ${why}.`);
  };
  const entries = attempt(() => JSON.parse(decode(bytes)));
  if (!Array.isArray(entries)) refuse("it is not a JSON array");
  if (!entries.length) refuse("it is empty");
  const seen = new Set();
  return entries.map((entry, index) => {
    const where = `entry ${count(index + 1)}`;
    if (kind.pairs && !(Array.isArray(entry) && entry.length === 2)) refuse(`${where} is no pair`);
    const cells = (kind.pairs ? entry : [entry]).map(cellOf);
    if (cells.includes(null)) refuse(`${where} needs text in quotes, or {"base64": "…"}`);
    if (kind === KINDS.list) return [String(index), ...cells];
    if (kind === KINDS.zset && !(isText(cells[1]) && SCORE.test(cells[1])))
      refuse(`${where} needs a score such as "1.5"`);
    if (seen.add(typeof cells[0] + cells[0]).size === index)
      refuse(`${where} repeats a ${kind.unit}`);
    return cells;
  });
}

const isText = (cell) => typeof cell === "string";
const decode = (bytes) => new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);

/** Text if it is UTF-8, else bytes; null if it is malformed. */
function cellOf(element) {
  if (isText(element)) return element.isWellFormed() ? element : null;
  const { base64, ...others } = element ?? {};
  if (!isText(base64) || !BASE64.test(base64) || Object.keys(others).length) return null;
  const bytes = attempt(() => Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0)));
  return bytes && (attempt(() => decode(bytes)) ?? bytes);
}

function attempt(action) {
  try {
    return action();
  } catch {
    return null;
  }
}

/** Some rows as a table. Of a long cell it shows the start. */
export const collectionTable = (kind, rows) =>
  html`<table>
    <thead>
      <tr>
        ${kind.columns.map((name) => html`<th scope="col" data-column=${name}>${name}</th>`)}
      </tr>
    </thead>
    <tbody>
      ${rows.map(
        (cells) =>
          html`<tr>
            ${cells.map((cell) => html`<td>${shown(cell)}</td>`)}
          </tr>`,
      )}
    </tbody>
  </table>`;

function shown(cell) {
  const remark = (text) => html`<small class="muted">${text}</small>`;
  if (!cell.length) return remark("empty");
  const start = cell.slice(0, isText(cell) ? SHOWN.characters : SHOWN.bytes);
  const size = (isText(cell) ? utf8(cell) : cell).length;
  return html`${isText(cell) ? keyName(start) : html`${remark("hex")} <span class="key-name">${toHex(start)}</span>`}
  ${start.length < cell.length ? remark(`… ${count(size)} bytes in all`) : null}`;
}
