// See applications.sh. Each setup gets new servers. CPU is that of all its server processes, without the clients.
import { rmSync } from "node:fs";
import { parseArgs } from "node:util";
import { HOST, WORK, ask, ringkvCluster, ringkvServers, ringkvStandalone, valkeyServers } from "./servers.mjs";
import { WORKLOADS } from "./workloads.mjs";

const COLOCATION_WAIT_MS = 120_000;
/** A new JVM still compiles the code that all workloads share. */
const FIRST_WARM_UP_FACTOR = 4;

async function standalone(shards) {
  const server = await ringkvStandalone("--shards", shards);
  return { servers: [server], nodes: [server] };
}

const SETUPS = [
  { name: "standalone, one shard", start: () => standalone(1) },
  { name: "standalone, four shards", start: () => standalone(4) },
  { name: "three nodes", start: () => ringkvCluster() },
  { name: "three servers", start: ringkvServers },
];

function readOptions() {
  const defaults = { setups: "", workloads: "", rounds: "3", seconds: "1", "warm-up": "3" };
  const { values } = parseArgs({
    options: Object.fromEntries(Object.entries(defaults).map(([name, value]) => [name, { type: "string", default: value }])),
  });
  function matching(option, all) {
    const found = all.filter(({ name }) => new RegExp(values[option], "i").test(name));
    if (found.length === 0) throw new Error(`--${option} matches none of: ${all.map(({ name }) => name).join("; ")}`);
    return found;
  }
  function positive(option) {
    if (!(Number(values[option]) > 0)) throw new Error(`--${option} must be a positive number`);
    return Number(values[option]);
  }
  return {
    setups: matching("setups", SETUPS),
    workloads: matching("workloads", WORKLOADS),
    rounds: positive("rounds"),
    seconds: positive("seconds"),
    warmUp: positive("warm-up"),
  };
}

let options;
try {
  options = readOptions();
} catch (error) {
  console.error(error.message);
  process.exit(2);
}

/** A build without colocation has neither field. */
async function colocation() {
  // A standalone server names the port of its coordinator.
  const port = (await ask("STATUS")).match(/ coordinator=\S+:(\d+)/)?.[1];
  const status = await ask("REBALANCE STATUS", port);
  if (!/^OK /m.test(status)) throw new Error(`REBALANCE STATUS failed: ${status}`);
  return status.includes("colocate=auto") ? status.match(/colocated=(\w+)/)[1] : "off";
}

async function runUntilColocated(load) {
  const began = Date.now();
  if ((await colocation()) !== "no") return;
  while ((await colocation()) === "no" && Date.now() - began < COLOCATION_WAIT_MS) await load.run(1);
  console.error(`colocated after ${Math.round((Date.now() - began) / 1000)} s: ${await colocation()}`);
}

async function round({ servers }, load) {
  const cpu = () => servers.reduce((sum, server) => sum + server.cpu(), 0);
  const [began, cpuBefore] = [performance.now(), cpu()];
  const count = await load.run(options.seconds);
  return { rate: (count * 1000) / (performance.now() - began), cpu: (cpu() - cpuBefore) / count };
}

/** Returns the cells of a row. The targets are database 0, database 1 and Valkey. */
async function measure(workload, targets, warmUp) {
  const loads = await Promise.all(targets.map(({ port, db }) => workload.open({ host: HOST, port, db })));
  if (workload.isCrossSlot) await runUntilColocated(loads[0]);
  for (const [i, seconds] of [warmUp, warmUp, Math.min(warmUp, 1)].entries()) await loads[i].run(seconds);
  const results = targets.map(() => []);
  const placements = new Set([await colocation()]);
  for (let done = 0; done < options.rounds; done++) {
    for (const [i, target] of targets.entries()) results[i].push(await round(target, loads[i]));
    placements.add(await colocation());
  }
  await Promise.all(loads.map((load) => load.finish()));
  const medians = results.map((rounds) => rounds.sort((a, b) => a.rate - b.rate)[rounds.length >> 1]);
  const whole = (number) => Math.round(number).toLocaleString("en-US");
  return [
    ...medians.map(({ rate, cpu }) => `${whole(rate)}/s, ${whole(cpu)} µs`),
    ...medians.slice(1).map(({ rate }) => (medians[0].rate / rate).toFixed(2)),
    placements.size > 1 ? "partly" : [...placements][0],
  ];
}

console.log("| setup | workload | database 0: rate, CPU | database 1 | Valkey | 0 relative to 1 | 0 relative to Valkey | colocated |");
console.log("|---|---|---|---|---|---|---|---|");
for (const setup of options.setups) {
  const { servers, nodes, primaryOfDatabase = () => nodes[0] } = await setup.start();
  const valkey = await valkeyServers(nodes.length);
  // As on Valkey, clients use the primary. For database 0 that is the transaction manager, the primary of database 15.
  const targets = [
    { servers, port: (await primaryOfDatabase(15)).port, db: 0 },
    { servers, port: (await primaryOfDatabase(1)).port, db: 1 },
    { servers: valkey, port: valkey[0].port, db: 0 },
  ];
  for (const [i, workload] of options.workloads.entries()) {
    const cells = await measure(workload, targets, options.warmUp * (i === 0 ? FIRST_WARM_UP_FACTOR : 1));
    console.log(`| ${[setup.name, workload.name, ...cells].join(" | ")} |`);
  }
  for (const server of [...servers, ...valkey]) {
    await server.kill9();
    rmSync(`${WORK}/${server.name}`, { recursive: true });
  }
}
process.exit();
