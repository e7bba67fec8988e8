// See job-queue.sh. The jobs are divided into one batch for each kill, which comes when half of the batch is acknowledged.
// The clock runs until the batch has left the queue, so it includes the failover. It stops while the killed server
// restarts and catches up.
import { writeFileSync } from "node:fs";
import { connect } from "node:net";
import { setTimeout as pause } from "node:timers/promises";
import { Queue, Worker } from "bullmq";
import { AbstractConnector } from "ioredis";
import { HOST, Server, WORK, awaitReplicas, cli, ringkvCluster, until, valkeyServers } from "./servers.mjs";

const DATABASE = Number(process.env.DATABASE ?? 1);
const CONCURRENCY = 50;
const RETRY_MS = 50;
const DOWN_AFTER_MS = 500;
const [jobs = 100_000, kills = 5] = process.argv.slice(2, 4).map(Number);

async function ringkv() {
  const cluster = await ringkvCluster();
  let connections = 0;
  // Like a load balancer, it gives each connection the next node, which may be the one that is killed.
  class NextNode extends AbstractConnector {
    async connect() {
      this.connecting = true;
      return (this.stream = connect(cluster.nodes[connections++ % cluster.nodes.length].port, HOST));
    }
  }
  return {
    title: "RingKV, three nodes",
    servers: cluster.servers,
    connection: { Connector: NextNode },
    // The primary of database 15 is the transaction manager.
    primary: () => cluster.primaryOfDatabase(DATABASE || 15),
    async restart(node) {
      node.start();
      await cluster.awaitHealthy();
    },
  };
}

async function valkey() {
  const servers = await valkeyServers(3);
  const sentinels = servers.map(({ port }, i) => {
    const file = `${WORK}/sentinel${i}.conf`;
    const lines = [
      `bind ${HOST}`,
      `port ${port + 3}`,
      `sentinel monitor jobs ${HOST} ${servers[0].port} 2`,
      `sentinel down-after-milliseconds jobs ${DOWN_AFTER_MS}`,
      // An election without a winner is repeated after twice this time.
      "sentinel failover-timeout jobs 2000",
    ];
    writeFileSync(file, lines.join("\n"));
    return new Server(`sentinel${i}`, port + 3, ["valkey-server", file, "--sentinel"]);
  });
  const ask = async (sentinel, what) => JSON.parse(await cli(sentinel.port, "--json", "SENTINEL", what, "jobs"));
  async function primary() {
    const [, port] = await ask(sentinels[0], "GET-MASTER-ADDR-BY-NAME");
    return servers.find((server) => server.port === Number(port));
  }
  async function awaitSentinels() {
    for (const sentinel of sentinels) {
      await until(`${sentinel.name} knows all servers`, async () => {
        const known = await ask(sentinel, "MASTER");
        const ready = (await ask(sentinel, "REPLICAS")).filter(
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
    connection: {
      name: "jobs",
      sentinels: sentinels.map(({ port }) => ({ host: HOST, port })),
      sentinelRetryStrategy: () => RETRY_MS,
      failoverDetector: true,
    },
    primary,
    async restart(server) {
      await until("the failover has ended", async () => (await primary()) !== server);
      const current = await primary();
      server.start("--replicaof", HOST, current.port);
      await awaitReplicas(servers.filter((each) => each !== current));
      await awaitSentinels();
    },
  };
}

async function measure(system) {
  const connection = { ...system.connection, db: DATABASE, maxRetriesPerRequest: null, retryStrategy: () => RETRY_MS };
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
    lockDuration: 5000,
    stalledInterval: 5000,
    maxStalledCount: 100,
  }).on("error", note);
  await Promise.all([queue.waitUntilReady(), worker.waitUntilReady()]);

  let [next, acknowledged, failedAdds, elapsed, longestGap] = [0, 0, 0, 0, 0];
  for (let batch = 1; batch <= Math.max(kills, 1); batch++) {
    const end = Math.round((jobs * batch) / Math.max(kills, 1));
    const killAt = kills > 0 ? Math.ceil((next + end) / 2) : -1;
    let killed;
    const began = performance.now();
    let lastAcknowledged = began;
    async function add(number) {
      while (!(await queue.add("job", { number }).catch(note))) {
        failedAdds++;
        await pause(RETRY_MS);
      }
      longestGap = Math.max(longestGap, performance.now() - lastAcknowledged);
      lastAcknowledged = performance.now();
      if (++acknowledged === killAt) {
        killed = await system.primary();
        await killed.kill9();
      }
    }
    await Promise.all(
      Array.from({ length: CONCURRENCY }, async () => {
        while (next < end) await add(next++);
      }),
    );
    await until("the batch has left the queue", async () => (await queue.getWaitingCount()) === 0);
    elapsed += performance.now() - began;
    if (kills > 0) await system.restart(killed);
    console.error(`${system.title}: ${end} jobs in ${(elapsed / 1000).toFixed(1)} s`);
    // A job that was being fetched or finished at the kill runs once its lock has expired.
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

const rows = [];
const names = process.argv.length > 4 ? process.argv.slice(4) : ["ringkv", "valkey"];
for (const name of names) rows.push(await measure(await { ringkv, valkey }[name]()));
console.log(`| ${jobs} jobs, ${kills} kills | jobs/s | acknowledged and lost | ran twice | adds repeated after an error | longest pause of adds |`);
console.log(["|---|---|---|---|---|---|", ...rows].join("\n"));
process.exit();
