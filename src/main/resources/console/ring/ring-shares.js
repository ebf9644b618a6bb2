import { html } from "lit";
import { cluster } from "../shared/cluster.js";
import { byName, count, percent } from "../shared/format.js";
import { badge, memberName } from "../shared/parts.js";
import { View } from "../shared/view.js";
import { absences } from "./ring.js";

const MAX_ROWS = 8;

/** The ring as a table, absent members first. The event `pick` has a member's name, or null. */
class RingShares extends View {
  static properties = {
    members: { attribute: false },
    picked: { attribute: false },
    filter: { state: true },
  };

  constructor() {
    super();
    this.filter = "";
    cluster.watch(this);
  }

  render() {
    const away = absences();
    const many = this.members.length > MAX_ROWS;
    const found = this.members
      .filter(({ name }) => !many || name.includes(this.filter))
      .sort((a, b) => away.has(b.id) - away.has(a.id) || byName(a.name, b.name));
    const shown = found.slice(0, MAX_ROWS);
    return html`<section class="card stack" aria-label="Shares">
      <header>
        <h2>Shares</h2>
        <input
          type="search"
          aria-label="Find a member"
          placeholder="Find a member"
          ?hidden=${!many}
          @input=${(event) => (this.filter = event.target.value)}
        />
      </header>
      <table class="ring-table">
        <thead>
          <tr>
            <th>Member</th>
            <th class="number">Replicas</th>
            <th class="number">Share</th>
          </tr>
        </thead>
        <tbody>
          ${shown.map((member) => this.#row(member, away.get(member.id)))}
        </tbody>
      </table>
      <p class="muted">
        ${many ? `${shown.length} of ${count(this.members.length)} members.` : null} Choose a name
        to see its arcs.
      </p>
    </section>`;
  }

  #row({ name, status, replicas, share }, absence) {
    const picked = name === this.picked;
    const pick = () =>
      this.dispatchEvent(new CustomEvent("pick", { detail: picked ? null : name }));
    return html`<tr>
      <th scope="row">
        <button class="small" aria-pressed=${picked} @click=${pick}>${memberName(name)}</button>
        ${absence && badge(absence === "dead" ? "critical" : "warning", absence)}
        ${status === "active" ? null : badge("info", status)}
      </th>
      <td class="number">${count(replicas)}</td>
      <td class="number">${percent(share)}</td>
    </tr>`;
  }
}

customElements.define("ring-shares", RingShares);
