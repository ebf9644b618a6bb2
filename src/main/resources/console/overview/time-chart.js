import { html } from "lit";
import { compact, time } from "../shared/format.js";
import { theme } from "../shared/theme.js";
import { View } from "../shared/view.js";

/**
 * @typedef {object} Chart
 * @property {string} title
 * @property {string} unit
 * @property {string} whenEmpty what to say while all values are zero or unknown
 * @property {(value: ?number) => string} format
 * @property {{field: string, label: string, colour: string, thin?: boolean}[]} lines
 */

const HEIGHT = 116;
const MINUTE = 60_000;

/** A `chart` of `samples`, with the numbers of the latest one, or of the one under the pointer. */
class TimeChart extends View {
  static properties = { chart: {}, samples: {}, pointed: { state: true } };

  #theme = theme.watch(this);
  #plot;
  #sizes = new ResizeObserver(([{ contentRect }]) =>
    this.#plot.setSize({ width: contentRect.width, height: HEIGHT }),
  );

  render() {
    const { title, unit, lines, format, whenEmpty } = this.chart;
    const pointed = this.samples[this.pointed];
    const sample = pointed ?? this.samples.at(-1);
    const peak = Math.max(0, ...lines.flatMap(({ field }) => this.#column(field)));
    return html`<header>
        <h2>${title}</h2>
        <small class="muted">${pointed ? time(pointed.time) : unit}</small>
      </header>
      <dl class="figures">
        ${lines.map(
          ({ field, label, colour, thin }) =>
            html`<div>
              <dt class="${colour} ${thin ? "thin" : ""}">${label}</dt>
              <dd>${format(sample?.[field])}</dd>
            </div>`,
        )}
      </dl>
      <div
        class="plot"
        role="img"
        aria-label="${title} in the last minutes: at most ${format(peak)}"
      >
        <small class="muted" ?hidden=${peak > 0}>${whenEmpty}</small>
      </div>`;
  }

  firstUpdated() {
    const box = this.querySelector(".plot");
    this.#plot = new uPlot(this.#options(box.clientWidth), this.#data(), box);
    this.#sizes.observe(box);
  }

  updated(changed) {
    if (changed.has("samples") || !changed.has("pointed")) this.#plot.setData(this.#data());
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.#sizes.disconnect();
    this.#plot?.destroy();
  }

  #column(field) {
    return this.samples.map((sample) => sample[field]);
  }

  #data() {
    return [this.#column("time"), ...this.chart.lines.map(({ field }) => this.#column(field))];
  }

  #options(width) {
    const colour =
      (name, alpha = 1) =>
      () =>
        this.#theme.colour(name).replace(")", `, ${alpha})`);
    const axis = {
      stroke: colour("muted"),
      font: `11px ${getComputedStyle(this).fontFamily}`,
      ticks: { show: false },
    };
    return {
      width,
      height: HEIGHT,
      ms: 1,
      padding: [8, 17, 0, 0],
      legend: { show: false },
      cursor: { y: false, drag: { x: false }, points: { show: false }, sync: { key: "traffic" } },
      hooks: { setCursor: [({ cursor }) => (this.pointed = cursor.idx)] },
      scales: {
        x: {
          range: (_, first, last) =>
            last ? [Math.min(first, last - MINUTE), last] : [Date.now() - MINUTE, Date.now()],
        },
        y: { range: (_, least, most) => [0, most * 1.15 || 1] },
      },
      axes: [
        {
          ...axis,
          size: 20,
          space: 44,
          incrs: [MINUTE, 2 * MINUTE, 5 * MINUTE],
          grid: { show: false },
          values: "{HH}:{mm}",
        },
        {
          ...axis,
          size: 34,
          space: 24,
          grid: { stroke: colour("line"), width: 1 },
          values: (_, ticks) => ticks.map(compact),
        },
      ],
      series: [
        {},
        ...this.chart.lines.map((line) => ({
          stroke: colour(line.colour),
          fill: colour(line.colour, line.thin ? 0 : 0.14),
          width: line.thin ? 1 : 1.75,

          points: { show: false, filter: lonePoints, size: 4 },
        })),
      ],
    };
  }
}

/** The indexes of a line's values that have no neighbour, and so would not be seen. */
function lonePoints(plot, line) {
  const values = plot.data[line];
  return [...values.keys()].filter(
    (at) => values[at] != null && values[at - 1] == null && values[at + 1] == null,
  );
}

customElements.define("time-chart", TimeChart);
