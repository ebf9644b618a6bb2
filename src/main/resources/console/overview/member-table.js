import { html } from "lit";
import { repeat } from "lit/directives/repeat.js";
import "../admin/member-commands.js";
import { byName, bytes, compact, count, millis } from "../shared/format.js";
import { badge, empty, memberName } from "../shared/parts.js";
import { may } from "../shared/session.js";
import { View } from "../shared/view.js";

const PAGE = 20;
const FILLING_PERCENT = 80;
/** From this share of its CPU limit on, the summary also says that a member is short of CPU. */
const BUSY_SHARE = 0.85;
const LEVELS = { alive: "ok", restarting: "info", left: "info", dead: "critical" };

/** Each column shows and sorts by a `field` of the members. */
const COLUMNS = [
  { title: "Member", field: "name", show: name },
  { title: "State", field: "state", show: state },
  { title: "Zone", field: "zone" },
  { title: "Release", field: "release" },
  { title: "Keys", field: "keys", show: count, numeric: true },
  { title: "Data", field: "bytes", show: bytes, numeric: true },
  { title: "Disk", field: "diskUsePercent", show: disk, numeric: true },
  { title: "CPU", field: "cpuShare", show: cpu, numeric: true },
  { title: "Memory", field: "memoryShare", show: memory, numeric: true },
  { title: "Clock offset", field: "clockOffsetMs", show: millis, numeric: true },
];

/** The members of a `status`. If they fill more than a page, those in trouble come first. */
class MemberTable extends View {
  static properties = {
    status: {},
    filter: { state: true },
    sorted: { state: true },
    page: { state: true },
  };

  constructor() {
    super();
    this.filter = "";
    this.page = 0;
  }

  render() {
    const members = this.#members();
    const page = Math.min(this.page, Math.ceil(members.length / PAGE) - 1);
    const shown = members.slice(page * PAGE, (page + 1) * PAGE);
    return html`<header>
        <h2>Members</h2>
        <input
          type="search"
          aria-label="Filter members"
          placeholder="Name, state, zone or release"
          size="26"
          ?hidden=${this.status.members.length <= PAGE && !this.filter}
          @input=${({ target }) => Object.assign(this, { filter: target.value, page: 0 })}
        />
      </header>
      ${shown.length ? this.#table(shown) : empty("No member matches", "Try a part of a name, or a state such as “dead”.", "search")}
      <div class="actions" ?hidden=${members.length <= PAGE}>
        <span class="muted" role="status"
          >${page * PAGE + 1}–${page * PAGE + shown.length} of ${count(members.length)}</span
        >
        <button ?disabled=${page === 0} @click=${() => (this.page = page - 1)}>Previous</button>
        <button ?disabled=${shown.at(-1) === members.at(-1)} @click=${() => (this.page = page + 1)}>
          Next
        </button>
      </div>`;
  }

  #members() {
    const wanted = this.filter.trim().toLowerCase();
    const members = this.status.members
      .filter(({ name, state, status, zone, release }) =>
        [name, state, status, zone, release].join(" ").toLowerCase().includes(wanted),
      )
      .map(withShares);
    if (!this.sorted)
      return members.length > PAGE ? members.sort((a, b) => isWell(a) - isWell(b)) : members;
    const { field, numeric, descending } = this.sorted;
    members.sort((a, b) => (numeric ? a[field] - b[field] : byName(a[field], b[field])));
    return descending ? members.reverse() : members;
  }

  #table(members) {
    return html`<div class="scroll">
      <table aria-label="Members">
        <thead>
          <tr>
            ${COLUMNS.map((column) => this.#heading(column))}
            <th ?hidden=${!may("operator")}><span class="visually-hidden">Admin commands</span></th>
          </tr>
        </thead>
        <tbody>
          ${repeat(
            members,
            ({ id }) => id,
            (member) => this.#row(member),
          )}
        </tbody>
      </table>
    </div>`;
  }

  #heading({ title, field, numeric }) {
    const current = this.sorted?.field === field;
    const direction = this.sorted?.descending ? "descending" : "ascending";
    const sort = () => {
      this.sorted = { field, numeric, descending: current ? !this.sorted.descending : numeric };
      this.page = 0;
    };
    return html`<th class=${numeric ? "number" : ""} aria-sort=${current ? direction : "none"}>
      <button class="quiet" @click=${sort}>${title}</button>
    </th>`;
  }

  #row(member) {
    const cell = ({ title, field, numeric, show = (text) => text || "–" }) =>
      html`<td class=${numeric ? "number" : ""} data-title=${title}>
        ${show(member[field], member, this.status)}
      </td>`;
    return html`<tr>
      ${COLUMNS.map(cell)}
      <td ?hidden=${!may("operator")}><member-commands .member=${member}></member-commands></td>
    </tr>`;
  }
}

/** Adds the used shares of the member's limits; null where they are not known. */
function withShares(member) {
  const share = (used, limit) => (used == null || !limit ? null : used / limit);
  const { cpuCores, cpuLimitCores, memoryBytes, memoryLimitBytes } = member.load ?? {};
  return {
    ...member,
    cpuShare: share(cpuCores, cpuLimitCores),
    memoryShare: share(memoryBytes, memoryLimitBytes),
  };
}

function isWell({ state, status, diskUsePercent, cpuShare }) {
  const hasRoom = diskUsePercent < FILLING_PERCENT && cpuShare < BUSY_SHARE;
  return state === "alive" && status === "active" && hasRoom;
}

function name(text, { id }, { steward }) {
  return html`${memberName(text)}
    <small class="muted" title="The council member that proposes changes of the cluster map. It has no special role in reads and writes." ?hidden=${id !== steward}
      >steward</small
    >`;
}

function state(text, { status }) {
  return html`${badge(LEVELS[text] ?? "warning", text)}
  ${status === "active" ? null : badge("info", status ?? "not in the map")}`;
}

function disk(used) {
  if (used == null) return "–";
  if (used >= FILLING_PERCENT) return badge(used < 100 ? "warning" : "critical", `${used}% full`);
  return html`<progress aria-hidden="true" max="100" value=${used}></progress>${used}%`;
}

function cpu(share, { load }) {
  if (share == null) return "–";
  const used = `${count(100 * share)}%`;
  const limit = `${compact(load.cpuLimitCores)} ${load.cpuLimitCores === 1 ? "core" : "cores"}`;
  return usage(share < BUSY_SHARE ? used : badge("warning", used), limit);
}

/** Memory gets no warning, because the store's cache is meant to grow until it is full. */
function memory(share, { load }) {
  return share == null ? "–" : usage(`${count(100 * share)}%`, bytes(load.memoryLimitBytes));
}

function usage(used, limit) {
  return html`${used} <small class="muted limit">of ${limit}</small>`;
}

customElements.define("member-table", MemberTable);
