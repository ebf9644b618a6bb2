import { html } from "lit";
import { byName, bytes, count, plural } from "../shared/format.js";
import { memberName } from "../shared/parts.js";

const MAX_ROWS = 6;

/** Numbers with their captions, from `{caption: value}`. */
export const figures = (values) =>
  html`<dl class="figures">
    ${Object.entries(values).map(
      ([caption, value]) =>
        html`<div>
          <dt>${caption}</dt>
          <dd>${value}</dd>
        </div>`,
    )}
  </dl>`;

/** A preview in numbers, with the members that it changes most. */
export function effect(preview) {
  const size = ({ before, after }) => Math.abs(after - before);
  const changed = preview.members.filter(size).sort((a, b) => size(b) - size(a));
  const shown = changed.slice(0, MAX_ROWS).sort((a, b) => byName(a.name, b.name));
  const others = changed.length - shown.length;
  return html`${figures({
      "Replicas to make": count(preview.newReplicas),
      "Keys, about": count(preview.keys),
      "Data, about": bytes(preview.bytes),
    })}
    <table class="ring-table">
      <thead>
        <tr>
          <th>Partitions of</th>
          <th class="number">Now</th>
          <th class="number">After</th>
          <th class="number">Change</th>
        </tr>
      </thead>
      <tbody>
        ${shown.map(row)}
      </tbody>
    </table>
    ${
      others
        ? html`<p class="muted">And smaller changes for ${plural(others, "member")}.</p>`
        : null
    }`;
}

const row = ({ name, before, after }) =>
  html`<tr>
    <th scope="row">${memberName(name)}</th>
    <td class="number">${count(before)}</td>
    <td class="number">${count(after)}</td>
    <td class="number">${after > before ? "+" : "−"}${count(Math.abs(after - before))}</td>
  </tr>`;
