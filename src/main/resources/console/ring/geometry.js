/** Paths for SVG around the origin. Angles are in turns, clockwise from the top. */

const TURN = 2 * Math.PI;
const GAP = 3;
const THINNEST = 1.5;

/** `[x, y]` */
export const point = (turn, radius) => [
  Math.round(Math.sin(turn * TURN) * radius * 100) / 100,
  Math.round(-Math.cos(turn * TURN) * radius * 100) / 100,
];

export const middle = ({ from, to }) => (from + to) / 2;

/** The shorter way between two angles. */
export const distance = (one, other) => 0.5 - Math.abs(Math.abs(one - other) - 0.5);

export const length = ({ from, to }, radius) => (to - from) * TURN * radius;

/** A line along a circle, against the clock if `to` is less than `from`. */
export const curve = (arc, radius) => `M${along(arc, radius)}`;

/** The piece of a band that an arc covers. */
export function sector(arc, { inner, outer }) {
  const { from, to } = spaced(arc, inner);
  return `M${along(spaced(arc, outer), outer)}L${along({ from: to, to: from }, inner)}Z`;
}

/** An arc with a gap to its neighbours, yet never too thin to see. */
export function spaced(arc, radius) {
  if (arc.to - arc.from === 1) return arc;
  const full = length(arc, radius);
  const half = Math.max(THINNEST, full - Math.min(GAP, full / 5)) / (2 * TURN * radius);
  return { from: middle(arc) - half, to: middle(arc) + half };
}

/** A wide arc is drawn in halves, because SVG cannot close a circle in one. */
function along(arc, radius) {
  const { from, to } = arc;
  const bend = (end) => `A${radius} ${radius} 0 0 ${Number(to > from)} ${point(end, radius)}`;
  return `${point(from, radius)}${Math.abs(to - from) > 0.25 ? bend(middle(arc)) : ""}${bend(to)}`;
}
