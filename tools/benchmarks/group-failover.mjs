// See group-failover.sh.
import { once } from "node:events";
import { connect } from "node:net";
import { setTimeout as pause } from "node:timers/promises";
import { HOST, Server, cli, ringkvServers, run } from "./servers.mjs";

const PHASE_MS = 6000;
const LAG_MS = 300;
const [keys, rounds] = process.argv.slice(2).map(Number);

const sets = (port, range, count) => ["valkey-benchmark", "-h", HOST, "-p", port, "-t", "set", "-P", 16, "-r", range, "-n", count, "--csv"];

/** Increments a new key, one request at a time, and returns the longest wait in milliseconds. */
async function longestWait(port, key) {
  const socket = connect(port, HOST);
  let longest = 0;
  for (let count = 1, end = performance.now() + PHASE_MS; performance.now() < end; count++) {
    const sentAt = performance.now();
    socket.write(`*2\r\n$4\r\nINCR\r\n$${key.length}\r\n${key}\r\n`);
    const reply = String(await once(socket, "data"));
    if (reply !== `:${count}\r\n`) throw new Error(`increment ${count} got ${reply}`);
    longest = Math.max(longest, performance.now() - sentAt);
  }
  socket.destroy();
  return longest;
}

const cluster = await ringkvServers();
const { port } = await cluster.primaryOfDatabase(0);
await run(...sets(port, 2e9, keys));
console.log(`${await cli(port, "DBSIZE")} keys\n`);
console.log("| a replica lags | the primary leads the coordinators | longest wait, ms |\n|---|---|---|");
for (let round = 0; round < rounds; round++) {
  await cluster.awaitHealthy();
  const primary = await cluster.primaryOfDatabase(0);
  const [entry, replica] = cluster.nodes.filter((node) => node !== primary);
  const leads = new RegExp(`\\b${primary.name}\\b.*leader`, "i").test(await cluster.ask("LIST_COORDINATORS"));
  const lags = round % 2 === 1;
  const load = new Server("load", 0, sets(entry.port, 1e6, 1e9));
  await pause(PHASE_MS);
  const wait = longestWait(entry.port, `counter${round}`);
  if (lags) replica.child.kill("SIGSTOP");
  await pause(LAG_MS);
  const killed = primary.kill9();
  replica.child.kill("SIGCONT");
  console.log(`| ${lags ? "yes" : "no"} | ${leads ? "yes" : "no"} | ${Math.round(await wait)} |`);
  await Promise.all([killed, load.kill9()]);
  primary.start();
}
process.exit();
