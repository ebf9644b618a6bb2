import { html } from "lit";
import { bytes, count, duration } from "../shared/format.js";
import { prose } from "../shared/parts.js";

/** What is under way, with its progress and the time left; nothing while the cluster rests. */
export function activities(all) {
  if (!all?.length) return null;
  return html`<section class="card activities">
    <h2>Under way</h2>
    <ul tabindex="0">
      ${all.map(activity)}
    </ul>
  </section>`;
}

function activity({ message, done, total, unit, secondsLeft }) {
  return html`<li>
    <p>${prose(message)}</p>
    <p class="number">
      <span class="muted">${total ? amount(done, total, unit) : null}</span>
      ${secondsLeft == null ? "time left not known" : `about ${duration(secondsLeft)} left`}
    </p>
    ${total ? html`<progress aria-label=${message} max=${total} value=${done}></progress>` : null}
  </li>`;
}

function amount(done, total, unit) {
  if (unit === "seconds") return null;
  if (unit === "bytes") return `${bytes(done)} of ${bytes(total)} ·`;
  return `${count(done)} of ${count(total)} ${unit} ·`;
}
