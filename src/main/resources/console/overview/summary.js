import { html } from "lit";
import "../ring/ring-chart.js";
import { bytes, compact, count } from "../shared/format.js";
import { notice, prose } from "../shared/parts.js";
import { href } from "../shared/route.js";

/** The summary of the cluster's state, with its reason, what to do, figures and the ring. */
export function summary(status, isStale) {
  const { level, message, reason, advice } = status.summary;
  const [state, ...consequence] = message.split(/(?<=; )/);
  return html`<section class="cluster-summary">
    <div class="stack">
      <p class="muted">Cluster <strong>${status.name}</strong> · epoch ${status.epoch}</p>
      <h1 aria-live="polite">
        ${isStale ? "Last known: " : ""}${state}<span>${consequence}</span>
      </h1>
      ${
        reason &&
        notice(
          level,
          html`<p>${prose(reason)}</p>
            <p><strong>What to do:</strong> ${prose(advice)}</p>`,
        )
      }
      ${status.id && figures(status)}
    </div>
    ${status.id && html`<a href=${href("ring")} title="Open the ring"><ring-chart compact></ring-chart></a>`}
  </section>`;
}

function figures({ members, partitions }) {
  const alive = members.filter(({ state }) => state === "alive");
  const figure = (name, value, total) =>
    html`<div>
      <dt>${name}</dt>
      <dd>${value} <small>${total && `of ${count(total)}`}</small></dd>
    </div>`;
  return html`<dl class="figures">
    ${figure("Members alive", count(alive.length), members.length)}
    ${figure("Partitions fully replicated", count(partitions.fullyReplicated), partitions.total)}
    ${figure("Keys, about", compact(estimate("keys", alive, partitions.total)))}
    ${figure("Data before replication", bytes(estimate("bytes", alive, partitions.total)))}
  </dl>`;
}

/** Scales what members report of their partitions to one replica of all; null without reports. */
function estimate(field, members, partitions) {
  const reports = members.filter((member) => member[field] != null && member.replicas > 0);
  const sum = (name) => reports.reduce((total, member) => total + member[name], 0);
  return reports.length ? Math.round((sum(field) / sum("replicas")) * partitions) : null;
}
