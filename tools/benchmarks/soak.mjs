// See soak.sh.
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { createHistogram } from "node:perf_hooks";
import { setTimeout as pause } from "node:timers/promises";
import { Queue, Worker } from "bullmq";
import Redis from "ioredis";
import { HOST, ask, ringkvCluster, run } from "./servers.mjs";

const [minutes, minutesPerRow] = process.argv.slice(2).map(Number);
const TEXT = "x".repeat(200);
const SESSION_SECONDS = 300;
const STREAM_ENTRIES = 10_000;
const STEP_MS = 100;

const { nodes } = await ringkvCluster();
const connection = { host: HOST, port: nodes[0].port };
const latency = createHistogram();

function fail(error) {
  console.error(new Date().toISOString(), error.message);
  process.exitCode = 1;
}

/** Starts operations regardless of their replies, so that a pause of a server counts for all that it delays. */
function everySecond(count, operation) {
  setInterval(() => {
    for (let i = 0; i < (count * STEP_MS) / 1000; i++) {
      const began = performance.now();
      operation().then(() => latency.record(Math.ceil(performance.now() - began)), fail);
    }
  }, STEP_MS);
}

const sessions = new Redis(connection);
const recent = Array(1_000).fill("sess:none");
const anyRecent = () => Math.floor(Math.random() * recent.length);
everySecond(200, () => sessions.set((recent[anyRecent()] = `sess:${randomUUID()}`), TEXT, "EX", SESSION_SECONDS));
everySecond(200, () => sessions.getex(recent[anyRecent()], "EX", SESSION_SECONDS));

const events = new Redis(connection);
everySecond(200, () => events.xadd("events", "MAXLEN", "~", STREAM_ENTRIES, "*", "text", TEXT));

const queue = new Queue("mail", { connection, defaultJobOptions: { removeOnComplete: 1_000 } });
new Worker(queue.name, async () => {}, { connection, concurrency: 20 }).on("error", fail);
everySecond(50, () => queue.add("send", { text: TEXT }));

/** The class histogram runs a full collection, so it shows the live heap. */
async function measure({ port, child }) {
  const heap = Number((await run("jcmd", child.pid, "GC.class_histogram")).split(/\s+/).pop());
  const stats = await ask("STATS", port);
  const stat = (name) => Number(stats.match(new RegExp(`^\\* ${name} (\\d+)`, "m"))[1]);
  const megabytes = (bytes) => Math.round(bytes / 1e6);
  const residentKib = Number(readFileSync(`/proc/${child.pid}/status`, "utf8").match(/VmRSS:\s+(\d+)/)[1]);
  const caches = stat("memory-row-cache") + stat("memory-log-tail");
  const bytes = [heap - caches, caches, residentKib * 1024, stat("bytes-on-disk")];
  return [...bytes.map(megabytes), stat("keys"), stat("pages"), stat("tombstones")];
}

console.log("| minute | p99.9, ms | heap without caches, MB | caches, MB | resident, MB | disk, MB | keys | pages | tombstones |");
console.log("|---|---|---|---|---|---|---|---|---|");
for (let minute = minutesPerRow; minute <= minutes; minute += minutesPerRow) {
  await pause(minutesPerRow * 60_000);
  const p999 = latency.percentile(99.9);
  const ofNodes = [];
  for (const node of nodes) ofNodes.push(await measure(node));
  const highest = ofNodes[0].map((_, column) => Math.max(...ofNodes.map((row) => row[column])));
  console.log(`| ${[minute, p999, ...highest].map((number) => number.toLocaleString("en-US")).join(" | ")} |`);
  // The measurement itself has paused the nodes.
  await pause(2_000);
  latency.reset();
}
process.exit();
