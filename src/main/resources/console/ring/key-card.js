/** Where a key is, and what each of its replicas holds. */

import { html } from "lit";
import { badge, memberName, notice, prose } from "../shared/parts.js";
import { href } from "../shared/route.js";

/**
 * @param {string} key the text in the field
 * @param poll gives the answer of `/v1/cluster/keys` for it
 * @param {(key: string) => void} onKey is told what the user types
 */
export const keyCard = (key, poll, onKey) =>
  html`<section class="card stack" aria-label="Find a key">
    <h2>Find a key</h2>
    <input
      type="search"
      class="mono"
      aria-label="Key"
      placeholder="Type any key"
      autocapitalize="off"
      autocomplete="off"
      spellcheck="false"
      .value=${key}
      @input=${(event) => onKey(event.target.value)}
    />
    ${
      key
        ? result(poll)
        : html`<p class="muted">
            See its place on the ring, its replicas, and what each of them holds.
          </p>`
    }
  </section>`;

function result({ value, error }) {
  if (error) return notice("warning", prose(error.message));
  if (!value) return html`<p class="muted" role="status">Asking the replicas…</p>`;
  const { key, ringPosition, partition, replicas } = value;
  if (partition === null)
    return notice("info", "The key has no replicas yet, as there is no ring.");
  const newest = replicas
    .map(({ version }) => version)
    .filter(Boolean)
    .sort(byAge)
    .at(-1);
  return html`<p role="status">
      Its ring position <code>${ringPosition}</code> lies in partition ${partition}. ${verdict(replicas)}
    </p>
    <ol class="ring-replicas" aria-label="Replicas">
      ${replicas.map(
        (replica) =>
          html`<li>
            ${memberName(replica.name || replica.id)}
            <span class="muted">${replica.complete === false ? "incomplete" : ""}</span>
            ${holding(replica, newest)}
            ${
              replica.version && html`<code class="muted" title="Version">${replica.version}</code>`
            }
          </li>`,
      )}
    </ol>
    <a href=${href("keys", { key })}>Open this key</a>`;
}

/** Orders versions, oldest first. Their fields are hexadecimal numbers. */
function byAge(one, other) {
  const padded = (version) => version.replace(/\w+/g, (field) => field.padStart(16, "0"));
  return padded(one) < padded(other) ? -1 : 1;
}

function verdict(replicas) {
  const answers = replicas.filter(({ answered }) => answered);
  const heard = `${answers.length} of ${replicas.length} replicas answered`;
  const mute = replicas.filter(({ alive, answered }) => alive && !answered).map(({ name }) => name);
  if (!answers.length && mute.length)
    return `What its replicas hold is not known. ${mute.join(" and ")} may lack a lease, without which a node does not serve its replicas.`;
  if (answers.length < 2) return `${heard}.`;
  const agree = answers.every(({ version }) => version === answers[0].version);
  return agree ? `${heard}, and they agree.` : `${heard}, with different versions.`;
}

function holding({ alive, answered, version, deleted }, newest) {
  if (!answered) return badge("critical", alive ? "runs, but does not serve" : "no answer");
  if (!version) return badge(newest ? "warning" : "info", "no value");
  if (version !== newest) return badge("warning", deleted ? "older deletion" : "older value");
  return deleted ? badge("info", "a deletion") : badge("ok", "has the value");
}
