/**
 * Turns thousands of partitions into arcs that the eye can follow.
 *
 * Neighbours on the ring have different owners, so in ring order every member is spread
 * like dust. Sorted by their owners, the same partitions form a few wide arcs: one for each
 * owner of the first replica, divided by the owner of the second, and so on. Places are in turns,
 * from 0 to 1.
 */

import { byName } from "../shared/format.js";

/** The value of a place at which nothing is drawn. */
export const NOTHING = -1;

const MAX_ARCS = 512;
const SPOKES = 256;

/**
 * Puts the partitions in order around the circle.
 *
 * @param ring as `loadRing` gives it
 * @param preview its moves are shown instead of the real ones; may be null
 * @param {boolean} byPosition whether to keep the ring order
 * @returns `members`, with the one that would join; and for each place its partition (`order`),
 *   its `health`, and indexes into `members`: the `receivers` of new replicas, and the owners in
 *   `replicas[0]` for the first replica, `replicas[1]` for the second replica, and so on
 */
export function arrange(ring, preview, byPosition) {
  const { members, receivers } = preview ? plannedMoves(ring, preview) : realMoves(ring);
  const depth = ring.replicas.reduce((most, set) => Math.max(most, set.length), 1);
  const order = ring.replicas.map((_, partition) => partition);
  if (!byPosition) {
    const groups = groupNumbers(ring, depth);
    order.sort(
      (a, b) =>
        groups[a] - groups[b] || receivers[a] - receivers[b] || ring.health[a] - ring.health[b],
    );
  }
  return {
    members,
    order,
    health: order.map((partition) => ring.health[partition]),
    receivers: order.map((partition) => receivers[partition]),
    replicas: Array.from({ length: depth }, (_, replica) =>
      order.map((partition) => ring.replicas[partition][replica] ?? NOTHING),
    ),
  };
}

function realMoves({ members, replicas, moving }) {
  const receiver = (now, partition) => moving[partition]?.find((next) => !now.includes(next));
  return {
    members,
    receivers: replicas.map((now, partition) => receiver(now, partition) ?? NOTHING),
  };
}

function plannedMoves(ring, preview) {
  const names = new Set(ring.members.map(({ name }) => name));
  const members = [...ring.members, ...preview.members.filter(({ name }) => !names.has(name))];
  const indexes = new Map(members.map(({ name }, index) => [name, index]));
  const receivers = ring.replicas.map(() => NOTHING);
  for (const { partition, from, to } of preview.moves) {
    receivers[partition] = indexes.get(to.find((name) => !from.includes(name))) ?? NOTHING;
  }
  return { members, receivers };
}

/** Members are the digits. They count on from the first one, so that all sectors look alike. */
function groupNumbers({ members, replicas }, depth) {
  const sorted = members.toSorted((a, b) => byName(a.name, b.name));
  const ranks = members.map((member) => sorted.indexOf(member));
  const base = members.length;
  return replicas.map((set) => {
    const first = ranks[set[0]];
    let number = first;
    for (let replica = 1; replica < depth; replica++) {
      number = number * base + (((ranks[set[replica]] ?? first) - first + base) % base);
    }
    return number;
  });
}

/**
 * Joins neighbouring places of equal value. If the arcs would be too thin to see, the circle is
 * cut into spokes instead, and `choose` picks the value of each from those that it covers.
 *
 * @param {number[]} values one for each place; their number is a power of two
 * @returns {{value: number, from: number, to: number}[]}
 */
export function arcs(values, choose = (covered) => covered.find((value) => value !== NOTHING)) {
  const found = [];
  for (let start = 0, end = 1; start < values.length && found.length <= MAX_ARCS; end++) {
    if (values[end] === values[start]) continue;
    if (values[start] !== NOTHING) {
      found.push({ value: values[start], from: start / values.length, to: end / values.length });
    }
    start = end;
  }
  if (found.length <= MAX_ARCS) return found;
  const width = values.length / SPOKES;
  const spoke = (_, index) => choose(values.slice(index * width, (index + 1) * width)) ?? NOTHING;
  return arcs(Array.from({ length: SPOKES }, spoke));
}
