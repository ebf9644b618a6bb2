import { html } from "lit";
import { cluster } from "../shared/cluster.js";
import { time } from "../shared/format.js";
import { notice } from "../shared/parts.js";
import { session } from "../shared/session.js";

const VERDICTS = { ok: "Healthy", warning: "Warning", critical: "Critical" };
const MAX_LINKS = 3;

/** The cluster's state as a `level` and a short `text`; nothing if the user cannot know it. */
export function verdict() {
  if (cluster.error)
    return { level: "critical", text: cluster.error.unreachable ? "No contact" : "No status" };
  const level = session.value && cluster.value?.summary.level;
  return level && { level, text: VERDICTS[level] };
}

/** Says that the node does not answer, while that is so, and offers the consoles of others. */
export function connectionNotice() {
  const { error, heardAt } = cluster;
  if (!error) return null;
  const others = otherConsoles();
  return html`<div class="no-contact">
    ${notice(
      "critical",
      html` <strong
          >${error.unreachable ? `The node at ${location.host} does not answer.` : error.message}</strong
        >
        <p>
          ${heardAt && `What you see is from ${time(heardAt)}; the cluster may be fine.`} The
          console keeps asking, and goes on by itself.
        </p>
        ${others.length ? html`<p class="row">Or ask another member: ${others}</p>` : null}`,
    )}
  </div>`;
}

function otherConsoles() {
  return (cluster.value?.members ?? [])
    .filter(({ state, http }) => state === "alive" && http)
    .map(({ name, http }) => ({
      name,
      origin: http.startsWith("https://") ? http : `http://${http}`,
    }))
    .filter(({ origin }) => origin !== location.origin.replace("//localhost:", "//127.0.0.1:"))
    .slice(0, MAX_LINKS)
    .map(({ name, origin }) => html`<a href="${origin}/console/${location.hash}">${name}</a>`);
}
