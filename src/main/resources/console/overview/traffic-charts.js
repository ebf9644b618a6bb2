import { html } from "lit";
import { requestJson } from "../shared/api.js";
import { compact, members, millis } from "../shared/format.js";
import { loaded } from "../shared/parts.js";
import { Poll } from "../shared/poll.js";
import { View } from "../shared/view.js";
import "./time-chart.js";

/** @type {import("./time-chart.js").Chart[]} */
const CHARTS = [
  {
    title: "Operations",
    unit: "per second",
    format: compact,
    whenEmpty: "No operations",
    lines: [
      { field: "reads", label: "Reads", colour: "accent" },
      { field: "writes", label: "Writes", colour: "info", thin: true },
    ],
  },
  {
    title: "Latency",
    unit: "milliseconds",
    format: millis,
    whenEmpty: "Nothing to measure",
    lines: [
      { field: "p50Ms", label: "p50", colour: "accent" },
      { field: "p99Ms", label: "p99", colour: "info", thin: true },
    ],
  },
  {
    title: "Failures",
    unit: "per second",
    format: compact,
    whenEmpty: "No failures",
    lines: [{ field: "failures", label: "Failed", colour: "critical" }],
  },
];

/** The operations of the whole cluster in the last minutes. */
class TrafficCharts extends View {
  #stats = new Poll(this, (signal) => requestJson("v1/cluster/stats", { signal }), 4000);

  render() {
    return loaded(
      this.#stats,
      "the charts",
      ({ samples, missing }) =>
        html` ${CHARTS.map((chart) => html`<time-chart class="card" .chart=${chart} .samples=${samples}></time-chart>`)}
        ${this.#caveat(missing)}`,
    );
  }

  #caveat(missing) {
    const { error } = this.#stats;
    if (error) return html`<p class="muted">The charts stand still. ${error.message}</p>`;
    if (!missing.length) return null;

    return html`<p class="muted">The charts lack the latest figures of ${members(missing)}.</p>`;
  }
}

customElements.define("traffic-charts", TrafficCharts);
