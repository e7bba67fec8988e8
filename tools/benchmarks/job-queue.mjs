// See job-queue.sh. The jobs are divided into one batch for each fault, which comes when half of the batch is acknowledged.
// The clock runs until the batch has left the queue, so it includes the failover. It stops while the failed server
// returns and catches up.
import { writeFileSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import { Queue, Worker } from "bullmq";
import { heal, partition, preparePartitions } from "./partition.mjs";
import { HOST, Server, WORK, awaitReplicas, cli, ringkvCluster, until, valkeyServers } from "./servers.mjs";

const DATABASE = Number(process.env.DATABASE ?? 0);
const FAULT = process.env.FAULT;
const CONCURRENCY = 50;
const RETRY_MS = 50;
const DOWN_AFTER_MS = 500;
const PARTITION_MS = 10_000;
const [jobs = 100_000, faults = 5] = process.argv.slice(2, 4).map(Number);

const sentinelPort = (port) => port + 3;
const ask = async (port, what) => JSON.parse(await cli(port, "--json", "SENTINEL", what, "jobs"));

async function named(nodes) {
  const [, port] = await ask(sentinelPort(nodes[0].port), "GET-MASTER-ADDR-BY-NAME");
  return nodes.find((node) => node.port === Number(port));
}

async function ringkv() {
  const cluster = await ringkvCluster((port) => ["--sentinel-port", sentinelPort(port), "--sentinel-name", "jobs"]);
  // The primary of database 15 is the transaction manager.
  const primary = () => cluster.primaryOfDatabase(DATABASE || 15);
  async function repair(node) {
    if (FAULT !== "partition") node.start();
    await cluster.awaitHealthy();
  }
  // Moves the clients off the primary, so that the other node that fails is the one that matters most.
  const own = await named(cluster.nodes);
  if (FAULT === "other" && own === (await primary())) await own.kill9().then(() => repair(own));
  return {
    title: "RingKV, three nodes",
    servers: cluster.servers,
    nodes: cluster.nodes,
    async otherThan(node) {
      return [await primary(), ...cluster.nodes].find((each) => each !== node);
    },
    repair,
  };
}

async function valkey() {
  const servers = await valkeyServers(3);
  const sentinels = servers.map(({ port }, i) => {
    const file = `${WORK}/sentinel${i}.conf`;
    const lines = [
      `bind ${HOST}`,
      `port ${sentinelPort(port)}`,
      `sentinel monitor jobs ${HOST} ${servers[0].port} 2`,
      `sentinel down-after-milliseconds jobs ${DOWN_AFTER_MS}`,
      // An election without a winner is repeated after twice this time.
      "sentinel failover-timeout jobs 2000",
    ];
    writeFileSync(file, lines.join("\n"));
    return new Server(`sentinel${i}`, sentinelPort(port), ["valkey-server", file, "--sentinel"]);
  });
  async function awaitSentinels() {
    for (const sentinel of sentinels) {
      await until(`${sentinel.name} knows all servers`, async () => {
        const known = await ask(sentinel.port, "MASTER");
        const ready = (await ask(sentinel.port, "REPLICAS")).filter(
          (replica) => replica.flags === "slave" && replica["master-link-status"] === "ok",
        );
        return known.flags === "master" && known["num-other-sentinels"] === "2" && ready.length === 2;
      });
    }
    // A Sentinel that voted in one failover begins no other for twice the failover timeout.
    await pause(5000);
  }
  await awaitSentinels();
  return {
    title: "Valkey, two replicas, Sentinel",
    servers: [...sentinels, ...servers],
    nodes: servers,
    otherThan: (server) => servers.find((each) => each !== server),
    async repair(server) {
      await until("the failover has ended", async () => (await named(servers)) !== server);
      const current = await named(servers);
      if (FAULT !== "partition") server.start("--replicaof", HOST, current.port);
      await awaitReplicas(servers.filter((each) => each !== current));
      await awaitSentinels();
    },
  };
}

/** Returns the failed server, once it is killed or its partition has healed. */
async function injectFault(system) {
  const own = await named(system.nodes);
  const victim = FAULT === "other" ? await system.otherThan(own) : own;
  if (FAULT === "partition") {
    const machine = system.servers.filter(({ port }) => port === victim.port || port === sentinelPort(victim.port));
    await partition(machine, system.servers);
    await pause(PARTITION_MS);
    await heal();
  } else {
    await victim.kill9();
  }
  return victim;
}

async function measure(system) {
  const connection = {
    name: "jobs",
    sentinels: system.nodes.map(({ port }) => ({ host: HOST, port: sentinelPort(port) })),
    sentinelRetryStrategy: () => RETRY_MS,
    failoverDetector: true,
    db: DATABASE,
    maxRetriesPerRequest: null,
    retryStrategy: () => RETRY_MS,
  };
  const errors = new Map();
  function note({ message }) {
    const kind = message.replace(/\d+/g, "N");
    errors.set(kind, (errors.get(kind) ?? 0) + 1);
  }
  const runs = new Uint8Array(jobs);
  const queue = new Queue("jobs", { connection, defaultJobOptions: { removeOnComplete: true } }).on("error", note);
  const worker = new Worker("jobs", async (job) => void runs[job.data.number]++, {
    connection,
    concurrency: CONCURRENCY,
    runRetryDelay: RETRY_MS,
    stalledInterval: 5000,
    maxStalledCount: 100,
  }).on("error", note);
  await Promise.all([queue.waitUntilReady(), worker.waitUntilReady()]);

  let [next, acknowledged, failedAdds, elapsed, longestGap] = [0, 0, 0, 0, 0];
  for (let batch = 1; batch <= Math.max(faults, 1); batch++) {
    const end = Math.round((jobs * batch) / Math.max(faults, 1));
    const faultAt = faults > 0 ? Math.ceil((next + end) / 2) : -1;
    let failed;
    const began = performance.now();
    let lastAcknowledged = began;
    async function add(number) {
      while (!(await queue.add("job", { number }).catch(note))) {
        failedAdds++;
        await pause(RETRY_MS);
      }
      longestGap = Math.max(longestGap, performance.now() - lastAcknowledged);
      lastAcknowledged = performance.now();
      if (++acknowledged === faultAt) failed = injectFault(system);
    }
    await Promise.all(
      Array.from({ length: CONCURRENCY }, async () => {
        while (next < end) await add(next++);
      }),
    );
    await until("the batch has left the queue", async () => (await queue.getWaitingCount()) === 0);
    elapsed += performance.now() - began;
    if (faults > 0) await system.repair(await failed);
    console.error(`${system.title}: ${end} jobs in ${(elapsed / 1000).toFixed(1)} s`);
    // A job that was being fetched or finished at the fault runs once its lock has expired.
    await until("no job is left", async () => (await queue.getJobCountByTypes("waiting", "active")) === 0);
  }
  await Promise.all([queue.close(), worker.close()]);
  for (const server of system.servers) await server.kill9();

  for (const [message, count] of errors) console.error(`${system.title}: ${count} times ${message.slice(0, 200)}`);
  const count = (matches) => runs.filter(matches).length;
  const cells = [
    Math.round((jobs * 1000) / elapsed),
    count((times) => times === 0),
    count((times) => times > 1),
    failedAdds,
    `${(longestGap / 1000).toFixed(1)} s`,
  ];
  return `| ${system.title} | ${cells.join(" | ")} |`;
}

if (FAULT === "partition") await preparePartitions();
const rows = [];
const names = process.argv.length > 4 ? process.argv.slice(4) : ["ringkv", "valkey"];
for (const name of names) rows.push(await measure(await { ringkv, valkey }[name]()));
console.log(`| ${jobs} jobs, ${faults} faults (${FAULT}) | jobs/s | acknowledged and lost | ran twice | adds repeated after an error | longest pause of adds |`);
console.log(["|---|---|---|---|---|---|", ...rows].join("\n"));
process.exit();
