// See churn.sh.
import { setTimeout as pause } from "node:timers/promises";
import Redis from "ioredis";
import { HOST, ask, ringkvCluster } from "./servers.mjs";

const [minutes, minutesPerRow] = process.argv.slice(2).map(Number);
const TEXT = "x".repeat(100);
const BATCH = 200;
const MEMBERS = 30_000;
const FIELDS = 15_000;
const REWRITE = `for i = 1, 1500 do redis.call('HSET', KEYS[1], (ARGV[1] * 1500 + i) % ${FIELDS}, ARGV[1] .. ARGV[2]) end`;

const { nodes } = await ringkvCluster();
const done = { jobs: 0, sessions: 0, reads: 0, scripts: 0 };
const range = (count, each) => Array.from({ length: count }, (_, i) => each(i));

function fail(error) {
  console.error(new Date().toISOString(), error.message);
  process.exitCode = 1;
}

/** Repeats a step on a connection of its own, without a pause. */
async function loop(db, counter, countPerStep, step) {
  const redis = new Redis({ host: HOST, port: nodes[0].port, db });
  for (let n = 0; ; n++) {
    await step(redis, n).then(() => (done[counter] += countPerStep), fail);
  }
}

async function pipeline(redis, commands) {
  const [error] = (await redis.pipeline(commands).exec()).find(([failure]) => failure) ?? [];
  if (error) throw error;
}

// The hash tag puts the queue into the slot that the long reads and the scripts keep locked.
for (const db of [0, 1]) {
  const redis = new Redis({ host: HOST, port: nodes[0].port, db });
  for (let n = 0; n < MEMBERS; n += BATCH) await redis.sadd("{q}online", range(BATCH, (i) => `user:${n + i}`));
  loop(db, "jobs", BATCH, (client, n) => {
    const ids = range(BATCH, (i) => `{q}job:${n}:${i}`);
    return pipeline(client, [
      ["mset", ...ids.flatMap((id) => [id, TEXT])],
      ["rpush", "{q}waiting", ...ids],
      ["lpop", "{q}waiting", BATCH],
      ["del", ...ids],
    ]);
  });
  loop(db, "sessions", BATCH, (client, n) => pipeline(client, range(BATCH, (i) => ["set", `session:${n}:${i}`, TEXT, "EX", 5])));
  loop(db, "reads", 1, (client) => client.smembersBuffer("{q}online"));
  loop(db, "scripts", 1, (client, n) => client.eval(REWRITE, 1, "{q}hash", n, TEXT));
}

async function measure({ port }) {
  const stats = await ask("STATS", port);
  const stat = (name) => Number(stats.match(new RegExp(`^\\* ${name} (\\d+)`, "m"))[1]);
  const megabytes = (name) => Math.round(stat(name) / 1e6);
  return [...["keys", "pages", "tombstones", "maintenance-backlog"].map(stat), megabytes("index-bytes"), megabytes("bytes-on-disk")];
}

const victim = nodes[2];
let running = nodes;
setTimeout(() => ((running = nodes.slice(0, 2)), victim.kill9()), minutes * 15_000 + 1_000);
setTimeout(() => victim.start(), minutes * 45_000 + 1_000);

console.log("| minute | nodes | jobs/s | sessions/s | reads/s | scripts/s | keys | pages | tombstones | backlog | index, MB | disk, MB |");
console.log(`|${"---|".repeat(12)}`);
for (let minute = minutesPerRow; minute <= minutes; minute += minutesPerRow) {
  await pause(minutesPerRow * 60_000);
  if (minute > minutes * 0.75 + minutesPerRow) running = nodes;
  const rates = Object.values(done).map((count) => Math.round(count / minutesPerRow / 6) / 10);
  for (const counter of Object.keys(done)) done[counter] = 0;
  const ofNodes = await Promise.all(running.map(measure));
  const highest = ofNodes[0].map((_, column) => Math.max(...ofNodes.map((row) => row[column])));
  console.log(`| ${[minute, running.length, ...rates, ...highest].map((number) => number.toLocaleString("en-US")).join(" | ")} |`);
}
console.log(`\n${await ask("STATUS")}`);
process.exit();
