import { html } from "lit";
import { count } from "../shared/format.js";
import { CONDITIONS } from "./ring.js";

/** How to read the picture, and how many partitions are in each condition. */
export function legend(ring, preview, byPosition) {
  const moving = preview?.partitions ?? Object.keys(ring.moving).length;
  return html`<ul class="ring-legend" aria-label="Partitions">
      ${CONDITIONS.map(({ level, words }, rank) =>
        entry(`ring-health ${level}`, ring.counts[rank], words),
      )}
      ${entry("ring-move", moving, preview ? "would move" : "moving")}
    </ul>
    <p class="ring-caption muted">
      The rim shows health, and each band inside it one replica of the
      partition. Replicas that are away lose their colour.
      ${moving ? "The innermost arcs show who gets a new replica." : null}
      ${
        byPosition
          ? "A spoke of several partitions shows the first, and any trouble or move."
          : "Partitions with the same members are drawn side by side."
      }
    </p>`;
}

const entry = (look, number, words) =>
  html`<li class=${number ? "" : "muted"}>
    <svg viewBox="0 0 22 16" aria-hidden="true"><path class=${look} d="M1 8h20" /></svg
    ><strong>${count(number)}</strong> ${words}
  </li>`;
