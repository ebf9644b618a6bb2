import { html } from "lit";
import { requestJson } from "../shared/api.js";
import { cluster } from "../shared/cluster.js";
import { plural } from "../shared/format.js";
import { loaded, notice } from "../shared/parts.js";
import { Poll } from "../shared/poll.js";
import { href, route } from "../shared/route.js";
import { View } from "../shared/view.js";
import { keyCard } from "./key-card.js";
import { legend } from "./legend.js";
import "./preview-card.js";
import "./ring-chart.js";
import "./ring-shares.js";
import { loadRing } from "./ring.js";

const TYPING_PAUSE_MS = 200;

/** The ring, with a key's place in it (`#/ring?key=…`) and previews of changes. */
class RingPage extends View {
  static properties = {
    byPosition: { state: true },
    picked: { state: true },
    preview: { state: true },
  };

  #key = "";
  #typing;
  #ring = new Poll(this, loadRing);
  #place = new Poll(this, (signal) =>
    this.#key ? requestJson("v1/cluster/keys", { query: { key: this.#key }, signal }) : null,
  );

  constructor() {
    super();
    this.byPosition = false;
    [route, cluster].forEach((store) => store.watch(this));
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    clearTimeout(this.#typing);
  }

  willUpdate() {
    const key = route.query.get("key") ?? "";
    if (key !== this.#key) {
      this.#key = key;
      this.#place.reset();
    }
    if (!this.#ring.value?.members.some(({ name }) => name === this.picked)) this.picked = null;
  }

  render() {
    const ring = this.#ring.value;
    return html`<header class="page-head">
        <div>
          <h1>Ring</h1>
          <p>${introduction(ring)}</p>
        </div>
      </header>
      ${this.#banner()}
      <div class="ring-columns">
        <section class="card stack ring-picture" aria-label="The ring">
          ${loaded(this.#ring, "the ring", () => this.#picture(ring))}
        </section>
        <div class="stack">
          ${keyCard(this.#key, this.#place, this.#type)}
          ${ring?.partitions ? this.#cards(ring) : null}
        </div>
      </div>`;
  }

  #banner() {
    if (cluster.error) return null; // The frame says so.
    const { value, error } = this.#ring;
    if (value && error) return notice("warning", `This picture may be old. ${error.message}`);
    const summary = cluster.value?.summary;
    return summary && summary.level !== "ok" ? notice(summary.level, summary.message) : null;
  }

  #picture(ring) {
    const chart = html`<ring-chart
      .ring=${ring}
      .preview=${this.preview}
      .partition=${this.#place.value?.partition}
      .picked=${this.preview?.leaver ?? this.picked}
      .byPosition=${this.byPosition}
    ></ring-chart>`;
    if (!ring.partitions) return chart;
    const order = (title, byPosition) =>
      html`<button
        aria-pressed=${this.byPosition === byPosition}
        @click=${() => (this.byPosition = byPosition)}
      >
        ${title}
      </button>`;
    return html`<header>
        <h2>Who holds what</h2>
        <div class="segmented" role="group" aria-label="Order of partitions">
          ${order("By member", false)}${order("By position", true)}
        </div>
      </header>
      ${chart} ${legend(ring, this.preview, this.byPosition)}`;
  }

  #cards({ members }) {
    return html`<preview-card
        .members=${members}
        @preview=${(event) => (this.preview = event.detail)}
      ></preview-card>
      <ring-shares
        .members=${members}
        .picked=${this.picked}
        @pick=${(event) => (this.picked = event.detail)}
      ></ring-shares>`;
  }

  #type = (key) => {
    clearTimeout(this.#typing);
    this.#typing = setTimeout(() => {
      history.replaceState(null, "", href("ring", { key }));
      route.requestUpdate();
    }, TYPING_PAUSE_MS);
  };
}

function introduction(ring) {
  if (!ring?.partitions) return "Which members hold which keys.";
  const partitions = plural(ring.partitions, "partition");
  return `Keys are spread over ${partitions}, each with a target of ${ring.replication} replicas.`;
}

customElements.define("ring-page", RingPage);
