import { html } from "lit";
import { keyName } from "../keys/names.js";
import { requestJson } from "../shared/api.js";
import { bytes, count, duration, members, millis, percent, plural } from "../shared/format.js";
import { loaded, notice, prose } from "../shared/parts.js";
import { Poll } from "../shared/poll.js";
import { href } from "../shared/route.js";
import { View } from "../shared/view.js";

const ROWS = 10;
/** From the name of a measure to its field. */
const MEASURES = { Time: "seconds", Requests: "requests", Bytes: "bytes" };

const hidden = (why) => html`<em class="muted">${why}</em>`;
const clientName = (name) => (name === null ? hidden("only operators see clients") : keyName(name));
const keyLink = (key) =>
  key === null
    ? hidden("a key that you may not read")
    : /\*$|^\/v1\/|^Redis /.test(key) // a prefix, or a request about no key
      ? keyName(key)
      : html`<a href=${href("keys", { key })}>${keyName(key)}</a>`;

/** What the clients of the whole cluster ask for. */
class TrafficPage extends View {
  static properties = { measure: { state: true } };

  #traffic = new Poll(this, (signal) => requestJson("v1/cluster/traffic", { signal }));

  constructor() {
    super();
    this.measure = "Time";
  }

  render() {
    const { value, error } = this.#traffic;
    return html`<header class="page-head">
        <div>
          <h1>Traffic</h1>
          <p>${value ? total(value) : "The busiest keys and clients of the last minute."}</p>
        </div>
        <div class="segmented" role="group" aria-label="Order of keys and clients">
          ${Object.keys(MEASURES).map((name) => html`<button aria-pressed=${name === this.measure} @click=${() => (this.measure = name)}>${name}</button>`)}
        </div>
      </header>
      ${value && error && !error.unreachable ? notice("warning", `This page is out of date. ${error.message}`) : null}
      ${value?.missing.length ? notice("warning", `The traffic at ${members(value.missing)} is not included.`) : null}
      ${loaded(
        this.#traffic,
        "the traffic",
        (traffic) =>
          html`<div class="traffic-cards">
              ${this.#ranking("key", traffic.keys, traffic.total, keyLink)}
              ${this.#ranking("client", traffic.clients, traffic.total, clientName)}
              ${requests("Refused for a limit", traffic.refused, "No request was refused for a limit of size, rate, memory or disk space.")}
              ${requests("Slow requests", traffic.slow, "No request has taken more than 250 ms.")}
            </div>
            <p class="muted">
              The amounts are estimated from samples, at all nodes and over both protocols. Time is
              the sum of the times from request to answer. To find a large prefix, show the sizes on
              the page <a href=${href("keys")}>Keys</a>.
            </p>`,
      )}`;
  }

  #ranking(kind, loads, all, nameOf) {
    const field = MEASURES[this.measure];
    const rows = loads
      .filter((load) => load[field] > 0)
      .toSorted((a, b) => b[field] - a[field])
      .slice(0, ROWS);
    const row = (load) => {
      const share = Math.min(1, load[field] / all[field]);
      return html`<tr>
        <th scope="row">
          ${nameOf(load.name)}<progress aria-hidden="true" value=${share}></progress>
        </th>
        <td class="number">${percent(Math.round(share * 1000) / 1000)}</td>
        <td class="number">${millis(load.seconds * 1000)}</td>
        <td class="number">${count(load.requests)}</td>
        <td class="number">${bytes(load.bytes)}</td>
      </tr>`;
    };
    const title = `Busiest ${kind}s`;
    return html`<section class="card" aria-label=${title}>
      <header><h2>${title}</h2></header>
      ${
        rows.length
          ? html`<table>
              <thead>
                <tr>
                  <th>Name</th>
                  <th class="number">Share</th>
                  ${Object.keys(MEASURES).map((name) => html`<th class="number" aria-sort=${name === this.measure ? "descending" : "none"}>${name}</th>`)}
                </tr>
              </thead>
              <tbody>
                ${rows.map(row)}
              </tbody>
            </table>`
          : html`<p class="muted">No ${kind} stands out.</p>`
      }
    </section>`;
  }
}

function total({ total, seconds }) {
  if (!total.requests) return "No requests in the last minute.";
  return `${plural(total.requests, "request")} with ${bytes(total.bytes)} in the last ${duration(Math.ceil(seconds))}.`;
}

function requests(title, lines, none) {
  return html`<section class="card" aria-label=${title}>
    <header><h2>${title}</h2></header>
    ${lines.length ? html`<ol>${lines.map(line)}</ol>` : html`<p class="muted">${none}</p>`}
  </section>`;
}

function line({ time, node, client, request, key, cause, seconds, count: times }) {
  const age = Math.max(0, Date.now() - Date.parse(time)) / 1000;
  return html`<li>
    <p>
      <strong>${request}</strong> ${key && keyLink(key)}
      ${seconds && html`took ${millis(seconds * 1000)}`}
    </p>
    <p>${prose(cause)}</p>
    <small class="muted">
      ${clientName(client)} · on ${node} ·
      ${times > 1 ? `${count(times)} times, the last ` : ""}<time datetime=${time} title=${time}
        >${duration(age)} ago</time
      >
    </small>
  </li>`;
}

customElements.define("traffic-page", TrafficPage);
