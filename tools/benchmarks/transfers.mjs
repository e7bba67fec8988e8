// See transfers.sh. On RingKV a transfer is a script. On etcd it is a transaction that reads both accounts, and one that
// writes them if they are unchanged, and otherwise returns them for the next attempt.
import { connect } from "node:http2";
import Redis from "ioredis";
import { HOST, Server, WORK, ringkvCluster, until } from "./servers.mjs";

const CLIENTS = 50;
const ETCD_PORT = Number(process.env.ETCD_PORT ?? 6490);
const WARM_UP_SECONDS = 60;
const [runs = 3, seconds = 5] = process.argv.slice(2).map(Number);

function ringkv({ nodes, servers }, db) {
  const lua = "redis.call('DECR', KEYS[1]) return redis.call('INCR', KEYS[2])";
  const scripts = { transfer: { numberOfKeys: 2, lua } };
  const clients = Array.from({ length: CLIENTS }, (_, i) => new Redis({ host: HOST, port: nodes[i % 3].port, db, scripts }));
  return {
    title: `RingKV, database ${db}`,
    servers,
    transfer: (client, from, to) => clients[client].transfer(from, to),
    balances: async (keys) => (await clients[0].mget(keys)).map(Number),
  };
}

// The little that etcd's Txn needs of protocol buffers. A gRPC library would take CPU from the servers.
const varint = (n) => (n < 128 ? [n] : [(n & 127) | 128, ...varint(n >>> 7)]);
const number = (tag, n) => [tag << 3, ...varint(n)];
const bytes = (tag, content) => [(tag << 3) | 2, ...varint(content.length), ...Buffer.from(content)];

function fields(message, wanted) {
  let at = 0;
  function readVarint() {
    const byte = message[at++];
    return byte < 128 ? byte : byte - 128 + 128 * readVarint();
  }
  const found = [];
  while (at < message.length) {
    const [head, n] = [readVarint(), readVarint()];
    const value = (head & 7) === 0 ? n : message.subarray(at, (at += n));
    if (head >> 3 === wanted) found.push(value);
  }
  return found;
}

async function etcd() {
  const url = (i) => `http://${HOST}:${ETCD_PORT + i}`;
  const members = [0, 1, 2].map((i) => `etcd${i}=${url(i + 3)}`).join();
  const servers = [0, 1, 2].map(
    (i) =>
      new Server(`etcd${i}`, ETCD_PORT + i, [
        ...["etcd", "--name", `etcd${i}`, "--data-dir", `${WORK}/etcd${i}`, "--initial-cluster", members],
        ...["--listen-client-urls", url(i), "--advertise-client-urls", url(i)],
        ...["--listen-peer-urls", url(i + 3), "--initial-advertise-peer-urls", url(i + 3)],
      ]),
  );
  for (const i of [0, 1, 2]) await until(`etcd${i} serves`, async () => (await fetch(`${url(i)}/health`)).ok);
  const sessions = Array.from({ length: CLIENTS }, (_, i) => connect(url(i % 3)));

  const txn = (client, message) =>
    new Promise((resolve, reject) => {
      const chunks = [];
      sessions[client]
        .request({ ":method": "POST", ":path": "/etcdserverpb.KV/Txn", "content-type": "application/grpc", te: "trailers" })
        .on("data", (chunk) => chunks.push(chunk))
        .on("error", reject)
        .on("end", () => (chunks.length > 0 ? resolve(Buffer.concat(chunks).subarray(5)) : reject(new Error("Txn failed"))))
        .end(Buffer.from([0, 0, 0, message.length >> 8, message.length & 255, ...message]));
    });
  const [THEN, ELSE, MOD_REVISION] = [2, 3, 2];
  const gets = (branch, keys) => keys.flatMap((key) => bytes(branch, bytes(1, bytes(1, key))));
  const accountsIn = (reply) =>
    fields(reply, 3).map((response) => {
      const [stored = []] = fields(fields(response, 1)[0], 2);
      return { revision: fields(stored, 3)[0] ?? 0, balance: Number(fields(stored, 5)[0] ?? 0) };
    });
  return {
    title: "etcd",
    servers,
    async transfer(client, ...keys) {
      let reply = await txn(client, gets(THEN, keys));
      do {
        const steps = accountsIn(reply).flatMap(({ revision, balance }, i) => [
          ...bytes(1, [...number(2, MOD_REVISION), ...bytes(3, keys[i]), ...number(6, revision)]),
          ...bytes(THEN, bytes(2, [...bytes(1, keys[i]), ...bytes(2, String(balance + 2 * i - 1))])),
        ]);
        reply = await txn(client, [...steps, ...gets(ELSE, keys)]);
      } while (fields(reply, 2)[0] !== 1);
    },
    balances: async (keys) => accountsIn(await txn(0, gets(THEN, keys))).map(({ balance }) => balance),
  };
}

async function measure(system, accounts, duration) {
  const cpu = () => system.servers.reduce((sum, server) => sum + server.cpu(), 0);
  const random = (bound) => Math.floor(Math.random() * bound);
  const [began, cpuBefore] = [performance.now(), cpu()];
  let transfers = 0;
  await Promise.all(
    Array.from({ length: CLIENTS }, async (_, client) => {
      for (; performance.now() - began < duration * 1000; transfers++) {
        const from = random(accounts);
        await system.transfer(client, `${accounts}:${from}`, `${accounts}:${(from + 1 + random(accounts - 1)) % accounts}`);
      }
    }),
  );
  return { rate: (transfers * 1000) / (performance.now() - began), cpu: (cpu() - cpuBefore) / transfers };
}

const cluster = await ringkvCluster();
const systems = [ringkv(cluster, 0), ringkv(cluster, 1), await etcd()];
await measure(systems[0], 100_000, WARM_UP_SECONDS);
const rows = systems.map(({ title }) => [title]);
for (const accounts of [100_000, 5]) {
  const results = systems.map(() => []);
  for (let run = 0; run < runs; run++) {
    for (const [i, system] of systems.entries()) results[i].push(await measure(system, accounts, seconds));
  }
  results.forEach((each, i) => {
    const { rate, cpu } = each.sort((a, b) => a.rate - b.rate)[runs >> 1];
    rows[i].push(`${Math.round(rate)}, ${Math.round(cpu)} µs`);
  });
}
for (const system of systems) {
  const balances = await system.balances([0, 1, 2, 3, 4].map((account) => `5:${account}`));
  if (balances.reduce((a, b) => a + b) !== 0) throw new Error(`${system.title} has the balances ${balances}`);
}
console.log("| transfers/s, CPU | 100,000 accounts | five accounts |\n|---|---|---|");
for (const row of rows) console.log(`| ${row.join(" | ")} |`);
process.exit();
