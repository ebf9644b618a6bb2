import { html } from "lit";

const CIRCLE = "M3 12a9 9 0 1 0 18 0 9 9 0 1 0-18 0";
const PATHS = {
  ok: `${CIRCLE}m5 .5 3 3 5-6.5`,
  info: `${CIRCLE}m9-1v5m0-8v.1`,
  warning: "M12 3.5 2.5 20h19zM12 10v4m0 3v.1",
  critical: "M8 3h8l5 5v8l-5 5H8l-5-5V8zm1 6 6 6m0-6-6 6",
  clock: `${CIRCLE}m9-5v5l3 2`,
  overview: "M3 12h4l3-7 4 14 3-7h4",
  ring: `${CIRCLE}m5 0a4 4 0 1 0 8 0 4 4 0 1 0-8 0m4-9v5m3.5 6 4 2.5M8.5 14l-4 2.5`,
  key: "M3 16a4.5 4.5 0 1 0 9 0 4.5 4.5 0 1 0-9 0m8-3 9-9m-3 3 3 3",
  traffic: "M4 4v16M8 7h13M8 12h8M8 17h4",
  events: "M9 6h12M9 12h12M9 18h12M3 6h1m-1 6h1m-1 6h1",
  "admin-command": "m5 7 5 5-5 5m8 1h6",
  folder: "M3 5h6l2 3h10v11H3z",
  file: "M6 3h8l5 5v13H6zm8 0v5h5",
  search: "M4 11a7 7 0 1 0 14 0 7 7 0 1 0-14 0m12 5 5 5",
  plus: "M12 5v14M5 12h14",
  close: "m6 6 12 12m0-12L6 18",
  left: "m15 6-6 6 6 6",
  right: "m9 6 6 6-6 6",
  down: "m6 9 6 6 6-6",
  edit: "m4 20 1-5L16 4l4 4L9 19z",
  trash: "M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13",
  download: "M12 4v11m-5-4 5 5 5-5M5 20h14",
  lock: "M5 11h14v9H5zm3 0V8a4 4 0 0 1 8 0v3",
  light:
    "M8 12a4 4 0 1 0 8 0 4 4 0 1 0-8 0m4-10v2m0 16v2M2 12h2m16 0h2M5 5l1 1m12 12 1 1M5 19l1-1M18 6l1-1",
  dark: "M20 14.5A8.5 8.5 0 1 1 9.5 4 7 7 0 0 0 20 14.5",
};

/** A small picture in the colour of its text. Screen readers skip it. */
export const icon = (name) =>
  html`<svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d=${PATHS[name]} /></svg>`;
