import { html } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { keyName } from "../keys/names.js";
import { duration, time } from "../shared/format.js";
import { icon } from "../shared/icons.js";
import { badge, prose } from "../shared/parts.js";

const DAY = new Intl.DateTimeFormat("en-GB", { dateStyle: "full" });

/** Events of `/v1/cluster/timeline` in the given order, by day. Each opens to show its fields. */
export function timeline(events) {
  const days = Map.groupBy(events, (event) => DAY.format(new Date(event.time)));
  return [...days].map(
    ([day, ofDay]) =>
      html`<h2>${day}</h2>
        <ol class="timeline">
          ${repeat(ofDay, ({ id }) => id, entry)}
        </ol>`,
  );
}

function entry(event) {
  const { id, message, ...fields } = event;
  const level = levelOf(event);
  const age = Math.max(0, Date.now() - Date.parse(event.time)) / 1000;
  return html`<li class=${level}>
    <details>
      <summary>
        <time datetime=${event.time}>${time(event.time)}</time>
        <span class="mark" role="img" aria-label=${event.level}
          >${icon(event.kind === "admin-command" ? "admin-command" : level)}</span
        >
        <span
          >${prose(message)}
          ${event.prefix && html`The prefix is ${keyName(event.prefix)}.`}
          <span class="muted">${event.by && `Requested by ${requester(event)}.`}</span>
          ${event.outcome && badge(level, event.outcome)}</span
        >
        <small>${duration(age)} ago ${icon("down")}</small>
      </summary>
      <dl>${Object.entries(fields).map(field)}</dl>
    </details>
  </li>`;
}

/** A client without a token has its address as its name. */
const requester = ({ by, address }) => (address && address !== by ? `${by} at ${address}` : by);

function field([name, value]) {
  if (value === null) return null;
  return html`<dt class="muted">${name}</dt>
    <dd class="mono">${value}</dd>`;
}

/** The event's level in the console, which also marks a command that was carried out. */
function levelOf({ level, outcome }) {
  if (level === "error") return "critical";
  return level === "info" && outcome === "done" ? "ok" : level;
}
