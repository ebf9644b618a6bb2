/**
 * Requests for keys. A key travels in the query, since browsers remove `..` from a path.
 * Failures are thrown as ApiError.
 *
 * @typedef {object} Value
 * @property {Uint8Array} bytes
 * @property {string} type its media type
 * @property {string} etag
 * @property {number|null} modified milliseconds since 1970
 * @property {number|null} expires milliseconds since 1970; null for never
 */

import { ApiError, request, requestJson } from "../shared/api.js";
import { duration } from "../shared/format.js";
import { compare, toHex, utf8 } from "./bytes.js";

const PAGE_SIZE = 50;
const COUNTED_AT_ONCE = 10_000;
const WRITE_ATTEMPTS = 5;
const WRITE_TIMEOUT_MS = 20_000;
const MIN_TTL_MS = 100;
const SLOW_SAVE_MS = 1000;
/** The largest number that a node takes before a unit of time. */
const MAX_UNITS = 99_999_999_999;
const DOUBT = "The change may or may not have been made. It is safe to try again.";
/** Finds the node's limit in its refusal of a time to live. */
const LONGEST_TTL = / to (\d+) s \(trefoil\.limits\.ttl\)/;
const LONG_TIMEOUT = { "Trefoil-Timeout": "10s" };

let nodeAheadMs = 0;

/** The milliseconds until a time of the cluster, even if the browser's clock is wrong. */
export const millisUntil = (when) => when - Date.now() - nodeAheadMs;

/** Whether the time of a value, or of an entry of a list, is up. */
export const hasExpired = (value) =>
  Boolean(value?.expires) && millisUntil(new Date(value.expires)) < 0;

/** Corrects the browser's clock as far as the header Date, which has whole seconds, demands. */
function setClock(askedAt, headers) {
  const second = Date.parse(headers.get("Date"));
  if (second) nodeAheadMs = Math.min(Math.max(0, second - Date.now()), second + 1000 - askedAt);
}

/**
 * One page of the keys and folders that begin with a prefix.
 * @returns {Promise<{entries: object[], next: string|null, unavailable?: object}>} the entries
 *   are in the store's order; a folder is `{key, isFolder: true}`
 */
export async function list(prefix, after, signal) {
  const query = { prefix, after: after || null, delimiter: "/", limit: PAGE_SIZE, partial: true };
  const {
    keys,
    prefixes = [],
    ...page
  } = await requestJson("v1/kv", { query, headers: LONG_TIMEOUT, signal });
  const entries = [...prefixes.map((key) => ({ key, isFolder: true })), ...keys];
  return { ...page, entries: entries.sort((a, b) => compare(utf8(a.key), utf8(b.key))) };
}

/**
 * Counts the keys under a prefix and their bytes, and yields the sums after each request.
 * @returns {AsyncGenerator<{count: number, bytes: number, next: string|null}>} the last has no `next`
 */
export async function* sizeOf(prefix, signal) {
  let sum = { count: 0, bytes: 0, next: null };
  do {
    const query = { prefix, after: sum.next, count: true, limit: COUNTED_AT_ONCE };
    const part = await requestJson("v1/kv", { query, headers: LONG_TIMEOUT, signal });
    sum = { count: sum.count + part.count, bytes: sum.bytes + part.bytes, next: part.next };
    yield sum;
  } while (sum.next);
}

/** @returns {Promise<Value|null>} null if the key has no value; `known` itself if it is current */
export async function read(key, known, signal) {
  const askedAt = Date.now();
  try {
    const headers = { ...LONG_TIMEOUT, ...(known && { "If-None-Match": known.etag }) };
    const response = await request("v1/kv", { query: { key }, headers, signal });
    setClock(askedAt, response.headers);
    if (response.status === 304) return known;
    return {
      bytes: new Uint8Array(await response.arrayBuffer()),
      type: response.headers.get("Content-Type"),
      etag: response.headers.get("ETag"),
      modified: Date.parse(response.headers.get("Last-Modified")) || null,
      expires: Date.parse(response.headers.get("Trefoil-Expires")) || null,
    };
  } catch (error) {
    if (error.kind === "not-found") return null;
    throw error;
  }
}

/**
 * Writes a draft, if the key still has the draft's base. Otherwise the status is 412.
 * @param {AbortSignal} signal ends the wait for the answer
 */
export function save(draft, signal) {
  const keeps = ["keep", "other"].includes(draft.expiry);
  if (keeps && draft.base?.expires) return saveWithItsExpiry(draft, signal);
  const ttl = !keeps && draft.expiry !== "never" && draft.expiry;
  const headers = { "Content-Type": draft.type, ...(ttl && { "Trefoil-TTL": ttl }) };
  return change("PUT", { key: draft.key }, draft.base, { headers, body: draft.bytes(), signal });
}

/**
 * A PUT removes the expiry, so to keep it is to send the time that is left. A Redis client may have
 * set more than the longest time to live, and only a batch takes that.
 *
 * The time counts from when the node writes, and a repetition must send the same. So after a slow
 * save, the expiry is set right, unless the value has changed again.
 */
async function saveWithItsExpiry(draft, signal) {
  const began = Date.now();
  const put = {
    method: "PUT",
    key: draft.key,
    base64: btoa(Array.from(draft.bytes(), (byte) => String.fromCharCode(byte)).join("")),
    contentType: draft.type,
    ifMatch: draft.base.etag.replaceAll('"', ""),
    timeLeft: timeUntil(draft.base.expires),
  };
  const { version } = await repeated(async (idempotencyKey) => {
    const json = { operations: [{ ...put, idempotencyKey }] };
    const options = { method: "POST", json, headers: LONG_TIMEOUT, timeoutMs: WRITE_TIMEOUT_MS };
    const [outcome] = (await requestJson("v1/kv:batch", { ...options, signal })).outcomes;
    if (outcome.status >= 300) throw new ApiError(outcome.status, outcome);
    return outcome;
  }, signal);
  if (Date.now() - began > SLOW_SAVE_MS)
    setExpiry(draft.key, { etag: `"${version}"` }, timeUntil(draft.base.expires)).catch(() => {});
}

/** Such as "90000ms", in the finest unit that a node takes for so long a time. */
function timeUntil(when) {
  const left = Math.max(MIN_TTL_MS, millisUntil(when));
  const units = Object.entries({ ms: 1, s: 1000, m: 60_000 });
  const [unit, millis] = units.find(([, each]) => left / each <= MAX_UNITS);
  return Math.round(left / millis) + unit;
}

/** Deletes a key, if it still has the value `seen`. */
export const remove = (key, seen) => change("DELETE", { key }, seen);

/** Lets a key end after a time such as "90s", or "never", if it still has the value `seen`. */
export const setExpiry = (key, seen, expire) => change("POST", { key, expire }, seen);

/** A conditional write. */
function change(method, query, seen, content = {}) {
  const headers = {
    ...LONG_TIMEOUT,
    ...content.headers,
    ...(seen ? { "If-Match": seen.etag } : { "If-None-Match": "*" }),
  };
  const options = { ...content, method, query, timeoutMs: WRITE_TIMEOUT_MS };
  return repeated(
    (id) => request("v1/kv", { ...options, headers: { ...headers, "Idempotency-Key": id } }),
    content.signal,
  );
}

/** Calls `write` with an Idempotency-Key, and with the same again after a failure that may pass. */
async function repeated(write, signal) {
  // Pages without TLS have no crypto.randomUUID.
  const id = toHex(crypto.getRandomValues(new Uint8Array(16))).replaceAll(" ", "");
  let inDoubt = false;
  for (let attempt = 1; ; attempt++) {
    try {
      return await write(id);
    } catch (error) {
      if (signal?.aborted) throw new Error(`You have stopped waiting. ${DOUBT}`);
      const [, longest] = error.message.match(LONGEST_TTL) ?? [];
      if (longest) throw new Error(`A key can expire after at most ${duration(Number(longest))}.`);
      const outcome = error.problem?.outcome ?? (error.unreachable ? "unknown" : "none");
      inDoubt ||= outcome === "unknown";
      if (outcome === "refused" || !(inDoubt || [429, 503].includes(error.status))) throw error;
      if (attempt === WRITE_ATTEMPTS) {
        error.message += inDoubt ? ` ${DOUBT}` : " Nothing was changed.";
        throw error;
      }
      await new Promise((resume) => setTimeout(resume, 1000));
    }
  }
}
