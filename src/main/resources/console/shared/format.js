/** Numbers and times for people. A value that is not known becomes a dash. */

const known = (format) => (value) => (value == null ? "–" : format(value));
const digits = new Intl.NumberFormat("en", { maximumSignificantDigits: 3 }).format;
const clock = new Intl.DateTimeFormat("en-GB", { timeStyle: "medium" });

/** 12,345 */
export const count = known(new Intl.NumberFormat("en", { maximumFractionDigits: 0 }).format);

/** 12.3K */
export const compact = known(
  new Intl.NumberFormat("en", { notation: "compact", maximumSignificantDigits: 3 }).format,
);

/** "1 key", "2 keys" */
export const plural = (number, one, many = `${one}s`) =>
  `${count(number)} ${number === 1 ? one : many}`;

/** "12.5%" for 0.125 */
export const percent = known((share) => `${digits(share * 100)}%`);

/** "1.5 MiB" */
export const bytes = known((size) => {
  const power = Math.min(4, Math.floor(Math.log2(Math.max(1, size)) / 10));
  return power ? `${digits(size / 1024 ** power)} ${"KMGT"[power - 1]}iB` : `${count(size)} B`;
});

/** "1.25 ms" or "2.5 s", from milliseconds */
export const millis = known((ms) =>
  Math.abs(ms) < 1000 ? `${digits(ms)} ms` : `${digits(ms / 1000)} s`,
);

/** A number below ten keeps a decimal, because 2.5 hours are not 2. */
const rounded = (number) => (number < 10 ? digits(number.toFixed(1)) : count(number));

/** "45 s", "3 min", "2.5 h" or "12 days", from seconds */
export const duration = known((seconds) => {
  if (seconds < 100) return `${count(seconds)} s`;
  if (seconds < 6000) return `${rounded(seconds / 60)} min`;
  return seconds < 172_800 ? `${rounded(seconds / 3600)} h` : `${rounded(seconds / 86_400)} days`;
});

/** "14:05:09" in the browser's zone, from whatever `Date` takes */
export const time = known((when) => clock.format(new Date(when)));

/** "a, b" or "12 members", from their names */
export const members = known((names) =>
  names.length > 3 ? `${names.length} members` : names.join(", "),
);

/** Orders names so that node-2 comes before node-10. */
export const byName = new Intl.Collator("en", { numeric: true }).compare;
