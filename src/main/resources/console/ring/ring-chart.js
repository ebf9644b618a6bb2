import { html } from "lit";
import { guard } from "lit/directives/guard.js";
import { cluster } from "../shared/cluster.js";
import { count, percent, plural } from "../shared/format.js";
import { badge, empty, loaded } from "../shared/parts.js";
import { Poll } from "../shared/poll.js";
import { View } from "../shared/view.js";
import { drawNames, drawNeedle, drawRing, drawPositions } from "./drawing.js";
import { arrange } from "./layout.js";
import { absences, CONDITIONS, loadRing } from "./ring.js";

/** With more members the colours step back, so that trouble stands out. */
const CROWD = 64;

/** The picture of the ring. Without a `ring` it loads one, and keeps it up to date. */
class RingChart extends View {
  static properties = {
    /** As `loadRing` gives it. */
    ring: { attribute: false },
    /** An answer of `loadPreview`, whose moves are shown. */
    preview: { attribute: false },
    /** The number of a partition to point at. */
    partition: { attribute: false },
    /** The name of a member that stands out. */
    picked: { attribute: false },
    /** Whether partitions are in ring order, and not grouped by member. */
    byPosition: { attribute: false },
    /** Whether to leave out the names. */
    compact: { type: Boolean },
  };

  #poll;

  constructor() {
    super();
    cluster.watch(this);
  }

  render() {
    if (this.ring) return this.#figure(this.ring);
    this.#poll ??= new Poll(this, loadRing);
    return loaded(this.#poll, "the ring", (ring) => this.#figure(ring));
  }

  #figure(ring) {
    if (!ring.partitions) {
      return empty(
        "No ring yet",
        "It appears when the first members have found each other.",
        "ring",
      );
    }
    const away = absences();
    const shown = [
      ring,
      String([...away]),
      this.preview,
      this.partition,
      this.picked,
      this.byPosition,
    ];
    return guard(
      shown,
      () =>
        html`<div role="img" aria-label=${describe(ring, away)}>${this.#picture(ring, away)}</div>
          <div class="ring-centre">${this.#centre(ring)}</div>`,
    );
  }

  #picture(ring, away) {
    const layout = arrange(ring, this.preview, this.byPosition);
    const drawLabels = this.byPosition ? drawPositions : drawNames;
    const dimmed = this.picked || this.preview ? "dimmed" : "";
    const crowded = ring.members.length > CROWD ? "crowded" : "";
    const box = this.compact ? "-294 -294 588 588" : "-320 -320 640 640";
    return html`<svg viewBox=${box} class="${dimmed} ${crowded}" aria-hidden="true">
      ${drawRing(layout, away, this.picked)}
      ${this.compact ? null : drawLabels(layout, away, this.picked)}
      ${this.partition == null ? null : drawNeedle(layout, this.partition)}
    </svg>`;
  }

  #centre(ring) {
    if (this.preview) {
      const { newReplicas, total } = this.preview;
      return html`Preview <strong>${percent(newReplicas / total)}</strong> of replicas would move`;
    }
    if (this.partition != null) {
      const { level, words } = CONDITIONS[ring.health[this.partition]];
      return html`Partition <strong>${this.partition}</strong> ${badge(level, words)}`;
    }
    const worst = ring.counts.findLastIndex((number) => number > 0);
    const moving = Object.keys(ring.moving).length;
    const { level, words } = CONDITIONS[worst];
    const calm = level === "ok" || level === "info";
    return moving && calm
      ? headline(moving, "info", "moving")
      : headline(ring.counts[worst], level, words);
  }
}

const headline = (number, level, words) =>
  html`<strong>${count(number)}</strong> ${number === 1 ? "partition" : "partitions"}
    ${badge(level, words)}`;

/** The picture in words. */
function describe({ partitions, members, counts, moving }, away) {
  const parts = [
    ...CONDITIONS.map(({ words }, rank) => [counts[rank], words]),
    [Object.keys(moving).length, "moving"],
  ];
  const health = parts
    .filter(([number]) => number)
    .map(([number, words]) => `${count(number)} ${words}`);
  const absent = members.filter(({ id }) => away.has(id));
  return [
    `A ring of ${plural(partitions, "partition")} on ${plural(members.length, "member")}:`,
    `${health.join(", ")}.`,
    ...absent.map(({ id, name }) => `${name}: ${away.get(id)}.`),
  ].join(" ");
}

customElements.define("ring-chart", RingChart);
