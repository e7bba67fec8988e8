// See cache.sh.
import { setTimeout as pause } from "node:timers/promises";
import { HOST, cli, ringkvStandalone, run, until, valkeyServers } from "./servers.mjs";

const PAIRS = 5;
const SETS_PER_RUN = 80_000;
const VALUE = "v".repeat(400);
const SET = ["SET", "k:__rand_int__", VALUE];
const EXPIRING_KEYS = 1_000_000;
const SET_WITH_TTL = ["EVAL", "redis.call('set', KEYS[1], ARGV[1], 'ex', 1 + ARGV[2] % 3600)", 1, "t:__rand_int__", VALUE, "__rand_int__"];

const servers = [await ringkvStandalone(), ...(await valkeyServers(1))];
const send = ({ port }, count, command) => run("valkey-benchmark", "-h", HOST, "-p", port, "-q", "-c", 20, "-P", 8, "-r", 1e9, "-n", count, ...command);
const median = (numbers) => numbers.toSorted((a, b) => a - b)[numbers.length >> 1];
const print = (what, [ringkv, valkey]) => console.log(`| ${what} | ${ringkv.toFixed(1)} | ${valkey.toFixed(1)} | ${(ringkv / valkey).toFixed(2)} |`);

/** Returns the CPU per key, until all have expired. */
async function writeExpiringKeys(server) {
  const cpu = server.cpu();
  await send(server, EXPIRING_KEYS, [...SET, "PX", 3_000]);
  await until("the keys have expired", async () => (await cli(server.port, "DBSIZE")) === "0");
  return (server.cpu() - cpu) / EXPIRING_KEYS;
}

console.log("| | RingKV | Valkey | ratio |\n|---|---|---|---|");
const lifetimes = servers.map(() => []);
for (let pair = 0; pair < 3; pair++) {
  for (const [i, server] of servers.entries()) lifetimes[i].push(await writeExpiringKeys(server));
}
print("CPU of writing a new key and expiring it, µs", lifetimes.map(median));

for (const server of servers) {
  await cli(server.port, "CONFIG", "SET", "maxmemory", "200mb", "maxmemory-policy", "allkeys-lru");
  await send(server, 800_000, SET);
}
const runs = servers.map(() => []);
for (let pair = 0; pair < PAIRS; pair++) {
  for (const [i, server] of servers.entries()) {
    const [cpu, start] = [server.cpu(), performance.now()];
    await send(server, SETS_PER_RUN, SET);
    runs[i].push({ rate: SETS_PER_RUN / (performance.now() - start), cpu: (server.cpu() - cpu) / SETS_PER_RUN });
  }
}
print("`SET` in a full cache, thousands per second", runs.map((each) => median(each.map(({ rate }) => rate))));
print("CPU of such a `SET`, µs", runs.map((each) => median(each.map(({ cpu }) => cpu))));

for (const server of servers) {
  await cli(server.port, "CONFIG", "SET", "maxmemory", 0);
  await send(server, 1_000_000, SET_WITH_TTL);
}
await pause(65_000); // RingKV scans each slot once.
const before = servers.map((server) => server.cpu());
await pause(60_000);
print("CPU in an idle minute, with a million keys that expire within an hour, s", servers.map((server, i) => (server.cpu() - before[i]) / 1e6));
process.exit();
