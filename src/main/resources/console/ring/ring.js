/** What the node says about the ring. */

import { request, requestJson } from "../shared/api.js";
import { cluster } from "../shared/cluster.js";

/** The conditions of a partition, from best to worst. */
export const CONDITIONS = [
  { name: "fullyReplicated", words: "fully replicated", level: "ok" },
  { name: "unverified", words: "not yet verified", level: "info" },
  { name: "underReplicated", words: "under-replicated", level: "warning" },
  { name: "unavailable", words: "unavailable", level: "critical" },
];

/**
 * Loads `/v1/cluster/ring` for a poll. An unchanged ring stays the same object, so it is not drawn
 * again. Its `health` holds indexes into {@link CONDITIONS}, and `counts` the number of each.
 */
export async function loadRing(signal, previous) {
  const headers = previous?.tag ? { "If-None-Match": previous.tag } : {};
  const response = await request("v1/cluster/ring", { signal, headers, timeoutMs: 10_000 });
  if (response.status === 304) return previous;
  const ring = await response.json();
  const ranks = ring.conditions.map((name) => CONDITIONS.findIndex((one) => one.name === name));
  const health = ring.health.map((index) => ranks[index]);
  const counts = CONDITIONS.map((_, rank) => health.filter((one) => one === rank).length);
  return { ...ring, health, counts, tag: response.headers.get("ETag") };
}

/** Asks what `{join: {name, zone, weight}}` or `{leave: name}` would move. It changes nothing. */
export const loadPreview = (change, signal) =>
  requestJson("v1/cluster:preview", { method: "POST", json: change, signal });

/** The state, such as "dead", of each member that is not alive, by its id. */
export function absences() {
  const away = (cluster.value?.members ?? []).filter((member) => member.state !== "alive");
  return new Map(away.map((member) => [member.id, member.state]));
}
