import { html } from "lit";
import { bytes, duration, plural } from "../shared/format.js";
import { millisUntil } from "./store.js";

const moment = new Intl.DateTimeFormat("en-GB", { dateStyle: "medium", timeStyle: "medium" })
  .format;

/** "in 5 min", "now" or "never", for the end of a value. */
export function timeLeft({ expires }) {
  if (!expires) return "never";
  const left = millisUntil(expires);
  return left > 0 ? `in ${duration(left / 1000)}` : "now";
}

const fact = (name, text, exact) =>
  html`<div>
    <dt>${name}</dt>
    <dd title=${exact || ""}>${text}</dd>
  </div>`;

/** What is known of a value besides its bytes. */
export const facts = (value) =>
  html`<dl class="key-facts">
    ${fact("Size", bytes(value.bytes.length), plural(value.bytes.length, "byte"))}
    ${fact("Media type", value.type)} ${value.modified && fact("Written", moment(value.modified))}
    ${fact("Expires", timeLeft(value), value.expires && moment(value.expires))}
  </dl>`;
