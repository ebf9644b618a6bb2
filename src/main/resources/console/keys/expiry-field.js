import { html } from "lit";
import { timeLeft } from "./facts.js";

const UNITS = { s: "seconds", m: "minutes", h: "hours", d: "days" };

const options = (texts, chosen) =>
  Object.entries(texts).map(
    ([value, text]) => html`<option value=${value} .selected=${value === chosen}>${text}</option>`,
  );

/**
 * Asks when a value shall end.
 * @param {string} expiry "keep", "other", "never", or a time to live such as "90s"
 * @param {{keep?: object, theirs?: object}} values those whose expiry can be kept
 * @param {(expiry: string) => void} onChange
 */
export function expiryField(expiry, { keep, theirs }, onChange) {
  const [, amount, unit] = expiry.match(/^(.*)([smhd])$/) ?? [];
  const kinds = {
    ...(keep?.expires && { keep: `As before: ${timeLeft(keep)}` }),
    ...(theirs?.expires && { other: `As theirs: ${timeLeft(theirs)}` }),
    never: "Never",
    "1h": "After…",
  };
  const kind = unit ? "1h" : expiry in kinds ? expiry : "never";
  return html`<div class="expiry-field">
    <label class="field"
      >Expires
      <select @change=${({ target }) => onChange(target.value)}>
        ${options(kinds, kind)}
      </select>
    </label>
    ${
      unit &&
      html`<input
          type="number"
          aria-label="Time to live"
          min="1"
          required
          .value=${amount}
          @input=${({ target }) => onChange(target.value + unit)}
        />
        <select aria-label="Unit" @change=${({ target }) => onChange(amount + target.value)}>
          ${options(UNITS, unit)}
        </select>`
    }
  </div>`;
}
