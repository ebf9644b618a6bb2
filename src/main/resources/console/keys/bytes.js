/** A value's bytes as text, hex and JSON, and back. No conversion here loses a byte. */

const BOM = "\ufeff";
const CONTROL = /[\0-\x08\x0b\x0e-\x1a\x1c-\x1f\x7f]/;
const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[{}[\],:]|[^\s{}[\],:"]+/g;

/** @returns {Uint8Array} the UTF-8 of a string */
export const utf8 = (text) => new TextEncoder().encode(text);

/** Orders two byte arrays as the store orders keys: negative, 0 or positive. */
export function compare(a, b) {
  const at = a.findIndex((byte, i) => byte !== b[i]);
  return at < 0 || at === b.length ? a.length - b.length : a[at] - b[at];
}

/** @returns {string|null} null if the bytes are binary: no UTF-8, or with control characters */
export function toText(bytes) {
  try {
    const text = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
    return CONTROL.test(text) ? null : text;
  } catch {
    return null;
  }
}

/**
 * Text for a text area, which knows only LF, and what is needed to get the same bytes back.
 * @returns {{text: string, bom: boolean, crlf: boolean}|null} null if binary, or line ends differ
 */
export function toEditable(bytes) {
  const whole = toText(bytes);
  if (whole === null) return null;
  const bom = whole.startsWith(BOM);
  const text = whole.slice(bom ? 1 : 0).replace(/\r\n?/g, "\n");
  const editable = { text, bom, crlf: whole.includes("\r") };
  return compare(fromEditable(editable), bytes) === 0 ? editable : null;
}

/** The inverse of {@link toEditable}. */
export const fromEditable = ({ text, bom, crlf }) =>
  utf8((bom ? BOM : "") + (crlf ? text.replaceAll("\n", "\r\n") : text));

const rows = (bytes, width) =>
  Array.from({ length: Math.ceil(bytes.length / width) }, (_, row) => [
    ...bytes.subarray(row * width, (row + 1) * width),
  ]);
const digits = (number, count) => number.toString(16).padStart(count, "0");
const pairs = (row) => row.map((byte) => digits(byte, 2)).join(" ");
const letters = (row) => String.fromCharCode(...row).replace(/[^ -~]/g, ".");

/** Pairs of hex digits, 16 on a line. */
export const toHex = (bytes) => rows(bytes, 16).map(pairs).join("\n");

/** The inverse of {@link toHex}. Throws an error if the text is not pairs of hex digits. */
export function fromHex(text) {
  const wrong = text.split(/\s+/).find((word) => word.length % 2 || /[^0-9a-f]/i.test(word));
  if (wrong) throw new Error(`“${wrong.slice(0, 20)}” is not hex. Write each byte like 0a or ff.`);
  return Uint8Array.from(text.match(/\S\S/g) ?? [], (pair) => parseInt(pair, 16));
}

/** Lines of offset, `width` bytes, and their ASCII. The first byte has the offset `start`. */
export const hexDump = (bytes, start, width) =>
  rows(bytes, width)
    .map(
      (row, i) =>
        `${digits(start + i * width, 5)}  ${pairs(row).padEnd(3 * width)} ${letters(row)}`,
    )
    .join("\n");

/** Whether a string is one JSON value, perhaps behind a byte order mark. */
export function isJson(text) {
  try {
    JSON.parse(text.replace(/^\ufeff/, ""));
    return true;
  } catch {
    return false;
  }
}

/**
 * Indents valid JSON. Only white space changes: to parse and print it would round big numbers,
 * drop repeated names and reorder numeric ones.
 * @returns {string[]} its tokens, and the white space between them
 */
export function indentJson(text) {
  // The indentation has a limit, or a megabyte of "[" would become many gigabytes.
  const breaks = Array.from({ length: 17 }, (_, level) => "\n" + "  ".repeat(level));
  const newLine = (level) => breaks[level] ?? breaks.at(-1);
  let depth = 0;
  return text.match(JSON_TOKEN).flatMap((token) => {
    if (token === "{" || token === "[") return [token, newLine(++depth)];
    if (token === "}" || token === "]") return [newLine(--depth), token];
    if (token === ",") return [token, newLine(depth)];
    return token === ":" ? ": " : token;
  });
}
