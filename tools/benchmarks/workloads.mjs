// The workloads of applications.sh. open(connection) returns run(seconds), which returns the number of operations, and
// finish(), which checks what they have left and disconnects. No key has a {tag}.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { Queue, Worker } from "bullmq";
import Redis from "ioredis";
import { WORK } from "./servers.mjs";

const CLIENTS = 50;
const USERS_PER_CLIENT = 200;
const TEXT = "x".repeat(200);
const OVERDUE_MS = 60_000;

const random = (bound) => Math.floor(Math.random() * bound);
/** No two clients share a user, so each knows what it must read. */
const userOf = (client) => client * USERS_PER_CLIENT + random(USERS_PER_CLIENT);
const increment = (counts, key) => counts.set(key, (counts.get(key) ?? 0) + 1).get(key);

async function loop(clients, seconds, step) {
  const watchdog = setTimeout(() => assert.fail("an operation never finished"), seconds * 1000 + OVERDUE_MS);
  const end = performance.now() + seconds * 1000;
  let count = 0;
  await Promise.all(
    Array.from({ length: clients }, async (_, client) => {
      for (; performance.now() < end; count++) await step(client);
    }),
  );
  clearTimeout(watchdog);
  return count;
}

/** Sequential clients with a connection each. They do not reconnect, which would hide a failure. */
async function clientsOf(connection, count, step, check = () => {}) {
  const all = Array.from({ length: count }, () => new Redis({ ...connection, retryStrategy: null }));
  await Promise.all(all.map((redis) => redis.ping()));
  return {
    run: (seconds) => loop(count, seconds, (client) => step(all[client], client)),
    async finish() {
      await check(all[0]);
      all.forEach((redis) => redis.disconnect());
    },
  };
}

/** A web request reads its session, and then saves it or renews its expiry. */
function sessions(connection) {
  const saved = new Map();
  return clientsOf(connection, CLIENTS, async (redis, client) => {
    const key = `sess:${userOf(client)}`;
    assert.equal(await redis.get(key), saved.has(key) ? TEXT + saved.get(key) : null);
    if (saved.has(key) && random(5) > 0) assert.equal(await redis.expire(key, 86_400), 1);
    else await redis.set(key, TEXT + increment(saved, key), "EX", 86_400);
  });
}

function rateLimiter(connection) {
  const lua = "local n = redis.call('INCR', KEYS[1]) if n == 1 then redis.call('EXPIRE', KEYS[1], ARGV[1]) end return n";
  const hits = new Map();
  return clientsOf({ ...connection, scripts: { hit: { numberOfKeys: 1, lua } } }, CLIENTS, async (redis, client) => {
    const key = `limit:${userOf(client)}`;
    assert.equal(await redis.hit(key, 86_400), increment(hits, key));
  });
}

/** A player scores, and sees the top ten. */
function leaderboard(connection) {
  const scores = new Map();
  return clientsOf(connection, CLIENTS, async (redis, client) => {
    const player = `player:${userOf(client)}`;
    assert.equal(Number(await redis.zincrby("leaderboard", 1, player)), increment(scores, player));
    const [, best] = await redis.zrevrange("leaderboard", 0, 9, "WITHSCORES");
    assert.ok(Number(best) >= scores.get(player));
  });
}

/** A page reads ten entries, and fills those that are missing. */
function cache(connection) {
  const filled = new Set();
  return clientsOf(connection, CLIENTS, async (redis, client) => {
    const keys = Array.from({ length: 10 }, () => `cache:${userOf(client)}`);
    assert.deepEqual(await redis.mget(keys), keys.map((key) => (filled.has(key) ? key + TEXT : null)));
    await Promise.all(keys.filter((key) => !filled.has(key)).map((key) => redis.set(key, key + TEXT, "EX", 86_400)));
    keys.forEach((key) => filled.add(key));
  });
}

/** An order changes a hash, a set and a counter. */
function multi(connection, clients) {
  const counter = `stats:${clients}`;
  let orders = 0;
  async function order(redis) {
    const id = random(100_000);
    const transaction = redis.multi().hset(`order:${id}`, "state", "paid", "note", TEXT).sadd(`orders:${id % 1000}`, id);
    for (const [error] of await transaction.incr(counter).exec()) assert.ifError(error);
    orders++;
  }
  return clientsOf(connection, clients, order, async (redis) => assert.equal(Number(await redis.get(counter)), orders));
}

/** One producer and one worker, with 50 jobs in flight. An operation is a job, from adding it to its completion. */
function bullmq(connection) {
  const queue = new Queue("mail", { connection, defaultJobOptions: { removeOnComplete: true } });
  const waiting = new Map();
  const errors = [];
  let [added, ran] = [0, 0];
  const worker = new Worker(queue.name, async () => ++ran, { connection, concurrency: CLIENTS })
    .on("error", (error) => errors.push(error))
    .on("completed", ({ data }) => {
      waiting.get(data.id)();
      waiting.delete(data.id);
    });
  function job() {
    const id = ++added;
    return Promise.all([new Promise((done) => waiting.set(id, done)), queue.add("send", { id, text: TEXT })]);
  }
  return {
    run: (seconds) => loop(CLIENTS, seconds, job),
    async finish() {
      assert.deepEqual(errors, []);
      assert.equal(ran, added);
      assert.equal(await queue.getJobCountByTypes("wait", "active", "failed"), 0);
      await worker.close();
      await queue.close();
    },
  };
}

async function sidekiq({ host, port, db }) {
  const child = spawn("sidekiq", ["--require", `${WORK}/sidekiq-jobs.rb`], {
    env: { ...process.env, REDIS_URL: `redis://${host}:${port}/${db}` },
    stdio: ["pipe", "pipe", "inherit"],
  });
  const exited = once(child, "exit");
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  async function run(seconds) {
    child.stdin.write(`${seconds}\n`);
    const { value = "it has exited" } = await lines.next();
    assert.match(value, /^\d+$/, `Sidekiq: ${value}`);
    return Number(value);
  }
  await run(0);
  return {
    run,
    async finish() {
      child.stdin.end();
      assert.deepEqual(await exited, [0, null]);
    },
  };
}

// Those without cross-slot transactions come first, and so find database 0 spread, as they would on their own.
export const WORKLOADS = [
  { name: "sessions", open: sessions },
  { name: "Lua rate limiter", open: rateLimiter },
  { name: "leaderboard", open: leaderboard },
  { name: "cache with MGET", open: cache },
  { name: "BullMQ", open: bullmq, isCrossSlot: true },
  { name: "Sidekiq", open: sidekiq, isCrossSlot: true },
  { name: "MULTI from 1 client", open: (connection) => multi(connection, 1), isCrossSlot: true },
  { name: "MULTI from 50 clients", open: (connection) => multi(connection, CLIENTS), isCrossSlot: true },
];
