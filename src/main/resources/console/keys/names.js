/** Keys on the page and in its address. */

import { html } from "lit";
import { href, route } from "../shared/route.js";
import { may } from "../shared/session.js";

/** What cannot be seen, or turns text around: also spaces at an end or beside another. */
const UNSEEN = /([\p{Cc}\p{Cf}\p{Default_Ignorable_Code_Point}]|[^\P{Z} ]|^ | $| (?= ))/u;
const SIGNS = { "\0": "NUL", "\t": "TAB", "\n": "LF", "\r": "CR", " ": "SP" };

const sign = (letter) =>
  SIGNS[letter] ?? `U+${letter.codePointAt(0).toString(16).toUpperCase().padStart(4, "0")}`;

/** A key, or a part of one, with a sign for each character that cannot be seen. */
export function keyName(key) {
  const parts = key
    .split(UNSEEN)
    .map((part, i) => (i % 2 ? html`<span class="unseen">${sign(part)}</span>` : part));
  return html`<bdi class="key-name" dir="ltr">${parts}</bdi>`;
}

/** "a/b/" for "a/b/c" */
export const folderOf = (key) => key.slice(0, key.lastIndexOf("/") + 1);

/** Splits a key behind its last line break. An input would drop these, so it gets only the rest. */
export const splitForInput = (key) => key.match(/^(.*[\r\n]|)(.*)$/s).slice(1);

/**
 * What the address asks for: the page of `prefix` that begins behind `after`, and beside it a
 * `key` or the form to `create` one. A key alone is shown in its folder. What is absent is "".
 */
export function place() {
  const { prefix, after = "", key = "", create = "" } = Object.fromEntries(route.query);
  const around = may("reader", folderOf(key)) ? folderOf(key) : key;
  return { prefix: prefix ?? around, after, key, create };
}

/** The address of this page of the list with a key beside it; with nothing for "". */
export const keyHref = (key) => href("keys", { ...place(), key, create: "" });
