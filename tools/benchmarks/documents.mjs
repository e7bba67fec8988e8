// See documents.sh.
import { execFileSync } from "node:child_process";
import { HOST, ringkvStandalone } from "./servers.mjs";

const WRITE = "JSON.SET k $";
const WORKLOADS = [WRITE, "JSON.GET k", "JSON.GET k $.items[3].name", "JSON.NUMINCRBY k $.items[3].n 1", "JSON.ARRAPPEND k $.items 1 ; JSON.ARRPOP k $.items"];
const ROUND = 40;
const RUN_MS = 400;
const item = (n) => ({ n, name: `item ${n}`, tags: ["red", "green", "blue"], price: 19.5, text: "x".repeat(120) });
const documents = [5, 250, 5_000].map((length) => JSON.stringify({ items: Array.from({ length }, (_, n) => item(n)) }));
const server = await ringkvStandalone();

function send(workload, count, document) {
  const input = workload === WRITE ? document : undefined;
  const words = ["-h", HOST, "-p", server.port, "-c", 20, "-n", count, "-q", ...(input ? ["-x"] : []), "--", ...workload.split(" ")];
  execFileSync("valkey-benchmark", words.map(String), { input, stdio: "pipe" });
}

function measure(workload, document) {
  send(WRITE, 1, document);
  const cpus = [];
  for (let count = ROUND; cpus.length < 7; ) {
    const [cpu, time] = [server.cpu(), Date.now()];
    send(workload, count, document);
    cpus.push((server.cpu() - cpu) / count);
    count = ROUND * Math.ceil((count * RUN_MS) / (Date.now() - time) / ROUND);
  }
  return Math.round(cpus.slice(-3).sort((a, b) => a - b)[1]);
}

WORKLOADS.forEach((workload) => measure(workload, documents[0]));
console.log(`| CPU, µs | ${documents.map((text) => `${Math.round(text.length / 1000)} kB`).join(" | ")} |\n|---|---|---|---|`);
for (const workload of WORKLOADS) {
  console.log(`| \`${workload}\` | ${documents.map((text) => measure(workload, text)).join(" | ")} |`);
}
process.exit();
