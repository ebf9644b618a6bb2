// Uses a Trefoil cluster over HTTP. Needs Node.js 26.

import { setTimeout as sleep } from "node:timers/promises";

const NODES = (process.env.TREFOIL_ENDPOINT ?? "http://localhost:8080,http://localhost:8081,http://localhost:8082").split(",");
const TOKEN = process.env.TREFOIL_TOKEN;
let node = 0;

// Asks one node after the other for 30 s. Throws unless the status is a success or is expected.
async function call(method, path, { query = {}, body, headers = {}, expect } = {}) {
  headers = { ...headers };
  if (TOKEN) headers.Authorization = `Bearer ${TOKEN}`;
  if (method !== "GET" && path !== "/v1/kv:batch") headers["Idempotency-Key"] = crypto.randomUUID(); // The same in each attempt, so a write is done only once.
  const deadline = Date.now() + 30_000;
  for (;;) {
    let status, text;
    try {
      const url = `${NODES[node]}${path}?${new URLSearchParams(query)}`;
      const answer = await fetch(url, { method, body, headers, signal: AbortSignal.timeout(10_000) });
      text = await answer.text();
      status = answer.status;
      if (answer.ok || status === expect) return { ok: answer.ok, text, etag: answer.headers.get("ETag") };
    } catch (error) {
      text = String(error.cause ?? error);
    }
    const failure = new Error(`${method} ${path}: ${text}`);
    if (status < 500 && status !== 408 && status !== 429) throw failure;
    if (Date.now() > deadline) throw Object.assign(failure, { timedOut: true }); // A write may or may not have been done.
    node = (node + 1) % NODES.length;
    await sleep(200);
  }
}

// The value and its ETag; both undefined if the key has no value.
async function get(key) {
  const { ok, text, etag } = await call("GET", "/v1/kv", { query: { key }, expect: 404 });
  return ok ? { value: text, etag } : {};
}

// Whether the value was written.
async function put(key, value, condition) {
  return (await call("PUT", "/v1/kv", { query: { key }, body: value, headers: condition, expect: 412 })).ok;
}

// Compare-and-set: begins again if another client has written the key in between.
async function update(key, change) {
  for (;;) {
    const { value, etag } = await get(key);
    const changed = change(value);
    if (await put(key, changed, etag ? { "If-Match": etag } : { "If-None-Match": "*" })) return changed;
  }
}

// Whether all operations took effect. If not, none did.
async function transaction(...operations) {
  return (await call("POST", "/v1/kv:transaction", { body: JSON.stringify({ operations }), expect: 412 })).ok;
}

// One outcome for each operation, with a status of its own. Each write gets its own idempotency key.
async function batch(...operations) {
  const named = operations.map((each) => (each.method === "GET" ? each : { idempotencyKey: crypto.randomUUID(), ...each }));
  return JSON.parse((await call("POST", "/v1/kv:batch", { body: JSON.stringify({ operations: named }) })).text).outcomes;
}

// Calls show with all keys and values under a prefix, at first and after each change. Never returns.
async function follow(prefix, show) {
  const ask = async (path, more) => JSON.parse((await call("GET", path, { query: { prefix, values: true, ...more } })).text);
  const copy = new Map();
  for (let since = ""; ; ) {
    try {
      const poll = await ask("/v1/watch", { since, wait: "5s" });
      if (!poll.resumed) {
        copy.clear(); // Changes may be missing, so list the keys.
        let page;
        do {
          page = await ask("/v1/kv", page && { after: page.next });
          for (const { key, value } of page.keys) copy.set(key, value);
        } while (page.next !== null);
      }
      for (const { event, key, value } of poll.changes) {
        if (event === "put") copy.set(key, value);
        else copy.delete(key);
      }
      since = poll.position;
      show(new Map(copy));
    } catch (error) {
      if (!error.timedOut) throw error;
      console.error(error.message);
      since = "";
    }
  }
}

const shop = "läden/javascript/";
let latest = new Map();
follow(shop, (copy) => (latest = copy));
await put(shop + "Åland", "Tee ☘");
const outcomes = await batch({ method: "PUT", key: shop + "stock", value: "0" }, { method: "GET", key: shop + "Åland" });
const { value: item, etag } = await get(shop + "Åland");
console.log("read:", item);
console.log(`batch: ${outcomes[0].status} ${outcomes[1].status}`);
let stock;
for (let i = 0; i < 20; i++) { // Kill a node meanwhile.
  stock = await update(shop + "stock", (old) => String(Number(old ?? 0) + 1));
  await sleep(200);
}
console.log("stock:", stock);
const sold = await transaction(
  { method: "DELETE", key: shop + "Åland", ifMatch: etag },
  { method: "POST", key: shop + "stock", add: -1, min: 0 },
  { method: "PUT", key: shop + "東京", value: item },
);
console.log("sold:", sold ? "yes" : "no");
while (sold && !(latest.size === 2 && latest.get(shop + "stock") === "19" && latest.has(shop + "東京"))) await sleep(100);
for (const key of [...latest.keys()].sort()) console.log("copy:", key, "=", latest.get(key));
process.exit();
