// See messages.sh. In a cluster, senders connect to one node and receivers to another.
import { once } from "node:events";
import { connect } from "node:net";
import { HOST, cli, ringkvCluster, ringkvStandalone, run, until, valkeyServers } from "./servers.mjs";

const [setup, runs = 3, scale = 1] = process.argv.slice(2);
const scaled = (count) => Math.ceil(count * scale);
const MESSAGE = "m".repeat(64);
const PIPELINE = 16;
const IDLE_CLIENTS = scaled(10_000);

const bulk = (word) => `$${word.length}\r\n${word}\r\n`;
const array = (...words) => `*${words.length}\r\n${words.map(bulk).join("")}`;

/** All replies are known in advance, so a connection only counts their bytes, which keeps the client cheap. */
class Connection {
  missing = 0;

  static async open(port) {
    const connection = new Connection();
    connection.socket = connect({ host: HOST, port, noDelay: true }).on("data", (bytes) => connection.receive(bytes));
    connection.socket.on("end", () => connection.fail("the server closed a connection"));
    await once(connection.socket, "connect");
    return connection;
  }

  receive(bytes) {
    if (bytes.includes("-")) this.fail(`an error reply: ${bytes}`);
    this.missing -= bytes.length;
    if (this.missing === 0) this.complete();
  }

  fail(why) {
    throw new Error(why);
  }

  /** Resolves to the time at which this reply has arrived that many times. */
  expect(reply, times = 1) {
    this.missing += reply.length * times;
    return new Promise((resolve) => (this.complete = () => resolve(performance.now())));
  }

  call(command, reply, times = 1) {
    this.socket.write(command.repeat(times));
    return this.expect(reply, times);
  }

  close() {
    this.socket.destroy();
  }
}

async function openMany(port, count, prepare) {
  const all = [];
  while (all.length < count) all.push(await Connection.open(port));
  await Promise.all(all.map(prepare));
  return all;
}

const percentile = (values, share) => values.toSorted((a, b) => a - b)[Math.floor((values.length - 1) * share)];
const cpu = (system) => system.servers.reduce((sum, server) => sum + server.cpu(), 0);

async function wakeUp(system) {
  const [pusher, waiter] = await Promise.all([system.senders, system.receivers].map(Connection.open));
  const delays = [];
  for (let i = 0; i < scaled(3000); i++) {
    // With a hundred keys, every node of a cluster is the primary of some.
    const key = `queue${i % 100}`;
    const woken = waiter.call(array("BLPOP", key, "0"), array(key, MESSAGE));
    await new Promise((resolve) => setTimeout(resolve, 2));
    const began = performance.now();
    const [at] = await Promise.all([woken, pusher.call(array("RPUSH", key, MESSAGE), ":1\r\n")]);
    delays.push((at - began) * 1000);
  }
  [pusher, waiter].forEach((connection) => connection.close());
  return {
    "from `RPUSH` to the reply of `BLPOP`, median, µs": percentile(delays, 0.5),
    "from `RPUSH` to the reply of `BLPOP`, p99, µs": percentile(delays, 0.99),
  };
}

let channels = 0;
async function publish(system, subscriberCount, messages) {
  const channel = `news${channels++}`;
  const subscribed = `*3\r\n${bulk("subscribe")}${bulk(channel)}:1\r\n`;
  const subscribers = await openMany(system.receivers, subscriberCount, (subscriber) =>
    subscriber.call(array("SUBSCRIBE", channel), subscribed),
  );
  const publisher = await Connection.open(system.senders);
  const batches = Math.ceil(scaled(messages) / PIPELINE);
  const [began, cpuBefore] = [performance.now(), cpu(system)];
  const delivered = subscribers.map((each) => each.expect(array("message", channel, MESSAGE), batches * PIPELINE));
  for (let i = 0; i < batches; i++) {
    await publisher.call(array("PUBLISH", channel, MESSAGE), `:${subscriberCount}\r\n`, PIPELINE);
  }
  await Promise.all(delivered);
  const deliveries = batches * PIPELINE * subscriberCount;
  const result = {
    [`\`PUBLISH\` to ${subscriberCount}, deliveries/s`]: (deliveries * 1000) / (performance.now() - began),
    [`\`PUBLISH\` to ${subscriberCount}, CPU per delivery, µs`]: (cpu(system) - cpuBefore) / deliveries,
  };
  [publisher, ...subscribers].forEach((connection) => connection.close());
  return result;
}

async function setAndGet(system, idleClients) {
  const awaitBlocked = (count) =>
    until(`${count} clients are blocked`, async () =>
      (await cli(system.receivers, "INFO", "clients")).match(/blocked_clients:(\d+)/)[1] === String(count),
    );
  const idle = await openMany(system.receivers, idleClients, (client, i) =>
    client.socket.write(array("BLPOP", `idle${i}`, "0")),
  );
  await awaitBlocked(idleClients);
  const result = {};
  for (const command of ["SET", "GET"]) {
    const options = ["-h", HOST, "-p", system.receivers, "-n", scaled(500_000), "-P", PIPELINE, "-r", 100_000];
    const csv = await run("valkey-benchmark", ...options, "-t", command, "--csv");
    result[`\`${command}\` beside ${idleClients} blocked clients, ops/s`] = Number(csv.split("\n").pop().split('"')[3]);
  }
  idle.forEach((connection) => connection.close());
  await awaitBlocked(0);
  return result;
}

async function ringkv() {
  if (setup === "standalone") {
    const server = await ringkvStandalone();
    return { servers: [server], senders: server.port, receivers: server.port };
  }
  const { servers, nodes } = await ringkvCluster();
  return { servers, senders: nodes[0].port, receivers: nodes[1].port };
}

async function valkey() {
  const servers = await valkeyServers(setup === "standalone" ? 1 : 3, "--maxclients", IDLE_CLIENTS + 2000);
  return { servers, senders: servers[0].port, receivers: servers[0].port };
}

const systems = [await ringkv(), await valkey()];
const measurements = [
  wakeUp,
  (system) => publish(system, 1, 200_000),
  (system) => publish(system, 1000, 3000),
  (system) => setAndGet(system, 0),
  (system) => setAndGet(system, IDLE_CLIENTS),
];
const rows = {};
// The first run is for the optimizing compiler, and does not count.
for (let turn = 0; turn <= runs; turn++) {
  for (const measure of measurements) {
    for (const [column, system] of systems.entries()) {
      const result = await measure(system);
      for (const title of turn > 0 ? Object.keys(result) : []) (rows[title] ??= [[], []])[column].push(result[title]);
    }
  }
}
console.log("| | RingKV | Valkey |\n|---|---|---|");
for (const [title, columns] of Object.entries(rows)) {
  const medians = columns.map((values) => percentile(values, 0.5)).map((value) => value.toFixed(value < 100 ? 2 : 0));
  console.log(`| ${title} | ${medians.join(" | ")} |`);
}
process.exit();
