// Counts with ioredis and its default retries until standard input ends: by INCR on a shared
// connection, and by WATCH on connections of their own. Then it compares the counters with the replies.
// The argument is the port.

const Redis = require("ioredis");
const { setTimeout: sleep } = require("node:timers/promises");

let isCounting = true;
process.stdin.on("end", () => (isCounting = false)).resume();

const connect = () => new Redis(Number(process.argv[2]), "127.0.0.1").on("error", () => {});
const shared = connect();
const incremented = { key: "incremented", done: 0, unknown: 0 };
const watched = { key: "watched", done: 0, unknown: 0 };

async function count(counter, add) {
  while (isCounting) {
    try {
      if (await add()) counter.done++;
    } catch (error) {
      if (error.message.startsWith("UNKNOWN")) counter.unknown++;
    }
  }
}

async function addByWatch(redis) {
  await redis.watch(watched.key);
  const value = Number(await redis.get(watched.key));
  await sleep(200);
  return redis.multi().set(watched.key, value + 1).exec();
}

async function main() {
  const own = Array.from({ length: 8 }, connect);
  await Promise.all([shared, ...own].map((redis) => redis.ping()));
  console.log("counting");
  await Promise.all([
    ...own.map(() => count(incremented, () => shared.incr(incremented.key))),
    ...own.map((redis) => count(watched, () => addByWatch(redis))),
  ]);
  const wrong = [];
  for (const counter of [incremented, watched]) {
    const value = Number(await shared.get(counter.key));
    if (value === 0 || value < counter.done || value > counter.done + counter.unknown) {
      wrong.push({ ...counter, value });
    }
  }
  console.log(wrong.length === 0 ? "each counted once" : JSON.stringify(wrong));
  process.exit();
}

main();
