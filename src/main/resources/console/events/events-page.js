import { html } from "lit";
import { requestJson } from "../shared/api.js";
import { empty, loaded, notice } from "../shared/parts.js";
import { Poll } from "../shared/poll.js";
import { View } from "../shared/view.js";
import { timeline } from "./timeline.js";

const PAGE = 100;
const MOST_EVENTS = 2000;
const FILTERS = {
  All: () => true,
  Problems: ({ level }) => level !== "info",
  Members: ({ kind }) => kind === "member",
  Orders: ({ kind }) => kind === "order",
};

/** Adds what is new to the known events. Both are in the order in which the node gave them. */
async function loadEvents(signal, known = []) {
  const { events } = await requestJson("v1/cluster/timeline", {
    query: { after: known.at(-1)?.id },
    signal,
  });
  const fresh = new Set(events.map(({ id }) => id));
  return [...known.filter(({ id }) => !fresh.has(id)), ...events].slice(-MOST_EVENTS);
}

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
          <p>What happened and who ordered it, newest first.</p>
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
        ${loaded(this.#events, "the events", (events) => this.#list(events))}
      </div>`;
  }

  #list(events) {
    if (!events.length)
      return empty(
        "Nothing has happened yet",
        "Members that come and go, copying and orders appear here as they happen.",
        "clock",
      );
    const wanted = this.search.trim().toLowerCase();
    const matches = events
      .filter(FILTERS[this.filter])
      .filter(({ sentence, kind }) => `${sentence} ${kind}`.toLowerCase().includes(wanted))
      .sort((a, b) => Date.parse(a.time) - Date.parse(b.time))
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
