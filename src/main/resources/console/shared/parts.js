/** Small templates that all pages use. A level is "ok", "info", "warning" or "critical". */

import { html } from "lit";
import { ROOT } from "./api.js";
import { icon } from "./icons.js";
import { memberColour } from "./theme.js";

export const badge = (level, text) =>
  html`<span class="badge ${level}">${icon(level)}${text}</span>`;

export const notice = (level, content) =>
  html`<div class="notice ${level}" role=${level === "critical" ? "alert" : "status"}>
    ${icon(level)}
    <div>${content}</div>
  </div>`;

export const memberName = (name) =>
  html`<span class="member-name"><span class="swatch ${memberColour(name)}"></span>${name}</span>`;

/** The commands that ask no cluster, and so take no endpoint. */
const OFFLINE = /^trefoil (init|local|serve|token|recovery dump)\b/;

/** Without an endpoint, a pasted command would go to the user's default cluster. */
const withEndpoint = (command) =>
  OFFLINE.test(command) ? command : `${command} -e ${ROOT.slice(0, -1)}`;

/** A message of the node, with the commands that it quotes set as code. */
export const prose = (text) =>
  text
    ?.split(/'(trefoil [^']+)'/)
    .map((part, index) => (index % 2 ? html`<code>${withEndpoint(part)}</code>` : part));

export const loading = (what) =>
  html`<div class="state" role="status">
    <span class="spinner"></span>
    <p>Loading ${what}…</p>
  </div>`;

export const empty = (title, hint, picture = "info") =>
  html`<div class="state">
    ${icon(picture)}<strong>${title}</strong>
    <p>${hint}</p>
  </div>`;

export const failed = (what, error, retry) =>
  html`<div class="state" role="alert">
    ${icon("warning")}<strong>Could not load ${what}</strong>
    <p>${prose(error.message)}</p>
    ${retry && html`<button @click=${retry}>Try again</button>`}
  </div>`;

/** Shows a poll's last value, or else why there is none. `what` is such as "the ring". */
export function loaded(poll, what, show) {
  if (poll.value != null) return show(poll.value);
  return poll.error ? failed(what, poll.error, poll.refresh) : loading(what);
}
