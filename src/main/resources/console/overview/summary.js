import { html } from "lit";
import "../ring/ring-chart.js";
import { bytes, compact, count, duration } from "../shared/format.js";
import { notice, prose } from "../shared/parts.js";
import { href } from "../shared/route.js";

const UNKNOWN = html`<small>not known yet</small>`;

/** The summary of the cluster's state, with each problem, figures and the ring. */
export function summary(status, isStale) {
  const { message, reason, problems } = status.summary;
  const [state, ...consequence] = message.split(/(?<=; )/);
  return html`<section class="cluster-summary">
    <div class="stack">
      <p class="muted">
        Cluster <strong>${status.name}</strong> · epoch ${status.epoch}${version(status)}
      </p>
      <h1 aria-live="polite">
        ${isStale ? "Last known: " : ""}${state}<span>${consequence}</span>
      </h1>
      ${reason && finding(status.summary)}
      ${problems.slice(1).map((problem) => finding(problem, true))}
      ${status.id && status.informed ? figures(status) : null}
    </div>
    ${status.id && html`<a href=${href("ring")} title="Open the ring"><ring-chart compact></ring-chart></a>`}
  </section>`;
}

/** The cluster's version, and the members that keep it from rising. */
function version({ version, versionHeldBy }) {
  const held = versionHeldBy?.length ? `, held back by ${versionHeldBy.join(", ")}` : "";
  return version ? ` · version ${version}${held}` : "";
}

/** The first finding's message is the headline, so only the others repeat theirs. */
function finding({ level, message, reason, advice }, hasMessage) {
  return notice(
    level,
    html`${hasMessage ? html`<p><strong>${message}</strong></p>` : null}
      <p>${prose(reason)}</p>
      <p><strong>What to do:</strong> ${prose(advice)}</p>
      ${advice.includes("'trefoil top'") ? html`<p><a href=${href("traffic")}>Open Traffic</a></p>` : null}`,
  );
}

function figures({ members, partitions, starting, lastBackup }) {
  const alive = members.filter(({ state }) => state === "alive");
  // While partitions move, and at a member that returns, some replicas are still empty.
  const complete = alive.filter(
    ({ name, status }) => !partitions.moving && status === "active" && !starting.includes(name),
  );
  const figure = (name, value, total) =>
    html`<div>
      <dt>${name}</dt>
      <dd>${value} <small>${total && `of ${count(total)}`}</small></dd>
    </div>`;
  return html`<dl class="figures">
    ${figure("Members alive", count(alive.length), members.length)}
    ${figure("Partitions fully replicated", count(partitions.fullyReplicated), partitions.total)}
    ${figure("Keys, about", estimate("keys", complete, partitions.total, compact))}
    ${figure("Data before replication", estimate("bytes", complete, partitions.total, bytes))}
    ${figure("Last backup", backupAge(lastBackup))}
  </dl>`;
}

function backupAge(backup) {
  if (!backup) return UNKNOWN;
  if (!backup.finished) return "none";
  return html`<time datetime=${backup.finished} title=${backup.finished}
    >${duration(backup.secondsAgo)} <small>ago</small></time
  >`;
}

/** Scales what members report of their partitions to one replica of all. */
function estimate(field, members, partitions, format) {
  const reports = members.filter((member) => member[field] != null && member.replicas > 0);
  const sum = (name) => reports.reduce((total, member) => total + member[name], 0);
  return reports.length ? format(Math.round((sum(field) / sum("replicas")) * partitions)) : UNKNOWN;
}
