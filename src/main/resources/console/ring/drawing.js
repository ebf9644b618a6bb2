/** The picture of a layout. From the outside in: names, health, the replicas, and new replicas. */

import { svg } from "lit";
import { memberColour } from "../shared/theme.js";
import { curve, distance, length, middle, point, sector, spaced } from "./geometry.js";
import { arcs, NOTHING } from "./layout.js";
import { CONDITIONS } from "./ring.js";

const NAMES = 306;
const HEALTH = 283;
const FIRST_REPLICA = { inner: 222, outer: 270 };
const OTHER_REPLICAS = { inner: 157, outer: 219 };
const NEW_REPLICAS = { inner: 133, outer: 151 };
const LETTER_WIDTH = 11;
const MAX_NAME_LENGTH = 18;

/**
 * Draws the ring.
 *
 * @param layout as `arrange` gives it
 * @param {Map<string, string>} away the states of absent members, by id; their arcs are hatched
 * @param {string} [picked] the name of a member that stands out
 */
export function drawRing({ members, health, replicas, receivers }, away, picked) {
  const only = (owners, test) => {
    const passes = members.map(test);
    return passes.includes(true) ? arcs(owners.map((one) => (passes[one] ? one : NOTHING))) : [];
  };
  const drawReplica = (owners, replica) => {
    const band = bandOf(replica, replicas.length);
    const all = arcs(owners);
    const absent = only(owners, ({ id }) => away.has(id));
    return svg`
      <g class="ring-replica ${replica ? "further" : ""}">${fill(all, band, members)}</g>
      ${fill(
        only(owners, ({ name }) => name === picked),
        band,
        members,
      )}
      <path class="ring-away" d=${outline(absent, band)} />
      ${initials(all, band, members, (member) => away.has(member.id))}`;
  };
  const moves = arcs(receivers);
  return svg`
    <pattern id="ring-hatch" width="7" height="7" patternUnits="userSpaceOnUse"
      patternTransform="rotate(45)"><rect width="7" height="7" /><path d="M3 0v7" /></pattern>
    ${drawHealth(health)}
    ${replicas.map(drawReplica)}
    <g class="ring-moves">
      ${fill(moves, NEW_REPLICAS, members)}${initials(moves, NEW_REPLICAS, members)}
    </g>`;
}

function bandOf(replica, replicas) {
  if (replica === 0) return FIRST_REPLICA;
  const width = (OTHER_REPLICAS.outer - OTHER_REPLICAS.inner) / Math.max(2, replicas - 1);
  const outer = OTHER_REPLICAS.outer - (replica - 1) * width;
  return { inner: outer - width + 3, outer };
}

const outline = (pieces, band) => pieces.map((arc) => sector(arc, band)).join("");

/** One path for each colour, however many members there are. */
function fill(pieces, band, members) {
  const colours = Map.groupBy(pieces, (arc) => memberColour(members[arc.value].name));
  return [...colours].map(
    ([colour, own]) => svg`<path class="ring-arcs ${colour}" d=${outline(own, band)} />`,
  );
}

/** The end of the owner's name on each arc that has room, for those who cannot go by colour. */
function initials(pieces, band, members, isAway = () => false) {
  const radius = (band.inner + band.outer) / 2;
  return pieces
    .filter((arc) => length(arc, radius) > 22)
    .map((arc) => {
      const [x, y] = point(middle(arc), radius);
      const [initial] = members[arc.value].name.match(/\d{1,3}$|[^-._]{0,2}$/u);
      const look = isAway(members[arc.value]) ? "away" : "";
      return svg`<text class="ring-initial ${look}" x=${x} y=${y}>${initial}</text>`;
    });
}

function drawHealth(health) {
  const pieces = arcs(health, (covered) => Math.max(...covered));
  return CONDITIONS.map(({ level }, rank) => {
    const own = pieces.filter((arc) => arc.value === rank);
    const path = own.map((arc) => curve(spaced(arc, HEALTH), HEALTH)).join("");
    return svg`<path class="ring-health ${level}" d=${path} />`;
  });
}

/** Writes as many names around the ring as have room, those of picked and absent members first. */
export function drawNames({ members, replicas }, away, picked) {
  const urgency = ({ value }) => 2 * (members[value].name === picked) + away.has(members[value].id);
  const written = [];
  for (const arc of arcs(replicas[0]).sort((a, b) => urgency(b) - urgency(a))) {
    const { id, name } = members[arc.value];
    const short = name.length > MAX_NAME_LENGTH ? `…${name.slice(1 - MAX_NAME_LENGTH)}` : name;
    const text = away.has(id) ? `${short} · ${away.get(id)}` : short;
    const width = ((text.length + 2) * LETTER_WIDTH) / (2 * Math.PI * NAMES);
    const turn = middle(arc);
    if (written.every((other) => distance(turn, other.turn) > (width + other.width) / 2)) {
      written.push({ turn, width, text });
    }
  }
  return written.map(({ turn, text }) => label(turn, text));
}

/** Writes the first digits of the ring positions around the ring. */
export const drawPositions = () =>
  [..."02468ace"].map((digit, index) => label(index / 8, `${digit}000…`));

function label(turn, text) {
  const reach = turn > 0.25 && turn < 0.75 ? -0.2 : 0.2; // Never upside down.
  const path = curve({ from: turn - reach, to: turn + reach }, NAMES);
  return svg`
    <path id="ring-label-${turn}" fill="none" d=${path} />
    <text class="ring-name">
      <textPath href="#ring-label-${turn}" startOffset="50%">${text}</textPath>
    </text>`;
}

/** A needle through a partition, with a bead on each of its replicas. */
export function drawNeedle({ members, order, replicas }, partition) {
  const place = order.indexOf(partition);
  const beads = replicas.map((owners, replica) => {
    const { inner, outer } = bandOf(replica, replicas.length);
    const colour = members[owners[place]] && memberColour(members[owners[place]].name);
    return colour && svg`<circle class=${colour} cy=${-(inner + outer) / 2} r="7" />`;
  });
  return svg`
    <g class="ring-needle" transform="rotate(${((place + 0.5) / order.length) * 360})">
      <path d="M0 ${-NEW_REPLICAS.inner}V${-HEALTH}l-6 -11h12l-6 11" />${beads}
    </g>`;
}
