/**
 * The admin commands that the console gives about a member.
 *
 * @typedef {object} AdminCommand
 * @property {string} verb as in the API
 * @property {string} title on its buttons
 * @property {boolean} [grave] whether its confirmation is drawn as a warning
 * @property {(member) => Promise} foresee gives a template of its effect, and changes nothing;
 *   throws an ApiError if the command would be refused
 * @property {(before, now, seconds: number) => unknown} outcome gives a template from the member
 *   as it was, as it is (undefined once it has left), and the time since the command was taken
 */

import { html } from "lit";
import { effect, figures } from "../ring/effect.js";
import { loadPreview } from "../ring/ring.js";
import { requestJson } from "../shared/api.js";
import { cluster } from "../shared/cluster.js";
import { bytes, count, duration, plural } from "../shared/format.js";
import { notice } from "../shared/parts.js";

const PERMISSION_SECONDS = 30;

/** Sends a command. Throws an ApiError if it is refused or not answered. */
export const send = ({ verb }, { name }, query) =>
  requestJson(`v1/cluster/members/${encodeURIComponent(name)}:${verb}`, { method: "POST", query });

/** @type {AdminCommand} */
export const DECOMMISSION = {
  verb: "decommission",
  title: "Decommission",
  grave: true,

  async foresee({ name }) {
    return html`<p>
        The other members take over all replicas of ${name}, while keys are served as before. You can
        take the command back until the node has stopped.
      </p>
      ${effect(await loadPreview({ leave: name }))}`;
  },

  outcome({ name, replicas }, now) {
    if (!now) return notice("ok", `${name} has left the cluster.`);
    if (now.status === "active")
      return notice("info", `The command was taken, but ${name} is listed as active.`);
    if (now.replicas === 0)
      return notice("ok", `${name} holds no replicas any more. Stop its process, and it leaves.`);
    const total = Math.max(replicas, now.replicas);
    return html`${notice("info", `${name} is leaving. This goes on if you close the window.`)}
      <label class="field"
        >${count(total - now.replicas)} of ${plural(total, "partition")} handed over
        <progress max=${total} value=${total - now.replicas}></progress
      ></label>`;
  },
};

/** @type {AdminCommand} */
export const RECOMMISSION = {
  verb: "recommission",
  title: "Recommission",

  /** The member's share will be about that of a new node of its zone and weight. */
  async foresee({ id, name, zone, replicas }) {
    const ring = await requestJson("v1/cluster/ring");
    const weight = ring.members.find((member) => member.id === id)?.weight;
    const preview = await loadPreview({ join: { name, zone, weight } });
    const missing = Math.max(0, preview.newReplicas - replicas);
    return html`<p>${name} stays in the cluster, and gets back what it has handed over.</p>
      ${figures({
        "Partitions now": count(replicas),
        "To copy back, about": count(missing),
        "Data, about": bytes(preview.bytes && (preview.bytes * missing) / preview.newReplicas),
      })}`;
  },

  outcome: ({ name }, now) =>
    notice("ok", `${name} is active again, and holds ${plural(now?.replicas, "partition")} now.`),
};

/** @type {AdminCommand} */
export const PREPARE_STOP = {
  verb: "prepare-stop",
  title: "Prepare stop",

  async foresee(member) {
    await send(this, member, { "dry-run": true });
    const others = cluster.value.members.filter(
      ({ id, state }) => id !== member.id && state === "alive",
    );
    return html`<p>
        The cluster can do without ${member.name} for a restart. This command reserves the stop for
        ${PERMISSION_SECONDS} seconds, so that no other member that is needed gets one. It does not
        stop the node.
      </p>
      ${figures({
        "Partitions with one replica fewer": count(member.replicas),
        "Their keys, about": count(member.keys),
        "Members that go on": count(others.length),
      })}`;
  },

  outcome({ name }, now, seconds) {
    if (now?.state !== "alive") return notice("info", `${name} is away now.`);
    if (seconds >= PERMISSION_SECONDS)
      return notice("warning", `The permission has run out. Ask again before you stop ${name}.`);
    return html`${notice("ok", `${name} may stop now. Send SIGTERM to its process.`)}
      <p role="timer">
        The permission holds for about ${duration(PERMISSION_SECONDS - seconds)}.
      </p>`;
  },
};
