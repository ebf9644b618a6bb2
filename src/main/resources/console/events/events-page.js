import { html } from "lit";
import { requestJson } from "../shared/api.js";
import { duration, members } from "../shared/format.js";
import { empty, loaded, notice } from "../shared/parts.js";
import { Poll } from "../shared/poll.js";
import { View } from "../shared/view.js";
import { timeline } from "./timeline.js";

const PAGE = 100;
const MAX_EVENTS = 2000;
const FILTERS = {
  All: () => true,
  Problems: ({ level }) => level !== "info",
  Members: ({ kind }) => ["started", "member", "status"].includes(kind),
  "Admin commands": ({ kind }) => kind === "admin-command",
  "Bulk operations": ({ kind }) => ["bulk-operation", "backup"].includes(kind),
};

/** Adds what is new to the known timeline. Events may come late, or again after a restart. */
async function loadEvents(signal, known = { events: [] }) {
  const latest = await requestJson("v1/cluster/timeline", { query: { after: known.last }, signal });
  const identify = (event) => [`${event.time} ${event.node} ${event.message}`, event];
  const events = [...new Map([...known.events, ...latest.events].map(identify)).values()];
  events.sort((a, b) => Date.parse(a.time) - Date.parse(b.time));
  return { ...latest, events: events.slice(-MAX_EVENTS) };
}

const secondsSince = (when) => Math.max(0, Date.now() - Date.parse(when)) / 1000;

/** What happened in the cluster, newest first. */
class EventsPage extends View {
  static properties = { filter: { state: true }, search: { state: true }, limit: { state: true } };

  #events = new Poll(this, loadEvents);

  constructor() {
    super();
    this.filter = "All";
    this.search = "";
    this.limit = PAGE;
  }

  render() {
    const { value, error } = this.#events;
    return html`<header class="page-head">
        <div>
          <h1>Events</h1>
          <p>What happened and who caused it, newest first.</p>
        </div>
        <div class="row">
          <div class="segmented" role="group" aria-label="Kind of events">
            ${Object.keys(FILTERS).map((name) => html`<button aria-pressed=${name === this.filter} @click=${() => (this.filter = name)}>${name}</button>`)}
          </div>
          <input
            type="search"
            aria-label="Search events"
            placeholder="Search events"
            @input=${({ target }) => (this.search = target.value)}
          />
        </div>
      </header>
      ${value && error && !error.unreachable ? notice("warning", `New events are missing. ${error.message}`) : null}
      <div class="card">
        ${loaded(this.#events, "the events", ({ events }) => this.#list(events))}
      </div>
      <p class="muted" ?hidden=${!value?.missing.length}>
        The latest events of ${members(value?.missing)} may be missing.
      </p>
      ${value && html`<p class="muted">This node started ${duration(secondsSince(value.since))} ago. Nodes keep events only in memory, so earlier ones may be missing.</p>`}`;
  }

  #list(events) {
    if (!events.length)
      return empty(
        "Nothing has happened yet",
        "Members that come and go, copying and admin commands appear here as they happen.",
        "clock",
      );
    const wanted = this.search.trim().toLowerCase();
    const matches = events
      .filter(FILTERS[this.filter])
      .filter(({ message, kind, by, prefix }) =>
        [message, kind, by, prefix].join(" ").toLowerCase().includes(wanted),
      )
      .reverse();
    if (!matches.length)
      return empty("No event matches", "Choose “All”, or search for something else.", "search");
    return html`${timeline(matches.slice(0, this.limit))}
      <button ?hidden=${matches.length <= this.limit} @click=${() => (this.limit += PAGE)}>
        Show older events
      </button>`;
  }
}

customElements.define("events-page", EventsPage);
