// Starts and stops the servers of the benchmarks in JavaScript. Their data and logs go to the directory $WORK.
import { execFile, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, openSync, readdirSync, readFileSync } from "node:fs";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout as pause } from "node:timers/promises";
import { promisify } from "node:util";

export const WORK = process.env.WORK;
export const HOST = "127.0.0.1";
const RINGKV_PORT = Number(process.env.BASE_PORT ?? 5700);
const VALKEY_PORT = Number(process.env.REDIS_PORT ?? 6390);
export const PORTS = [RINGKV_PORT, VALKEY_PORT].flatMap((first) => Array.from({ length: 6 }, (_, i) => first + i));
const KV = `${process.env.RINGKV_HOME ?? "."}/bin/kv`;
const WAIT_MS = 300_000;
const APPENDFSYNC = (process.env.KV_DURABILITY ?? "fsync") === "fsync" ? "always" : "everysec";

const running = new Set();
process.on("exit", () => running.forEach((child) => child.kill("SIGKILL")));
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));

export async function run(program, ...words) {
  return (await promisify(execFile)(program, words.map(String))).stdout.trim();
}
export const cli = (port, ...words) => run("valkey-cli", "-h", HOST, "-p", port, ...words);

/** Polls until the condition holds. An exception counts as false, unless a program is not installed. */
export async function until(what, condition) {
  let last;
  for (const deadline = Date.now() + WAIT_MS; Date.now() < deadline; await pause(100)) {
    if (await condition().catch((error) => void (last = error))) return;
    if (last?.syscall?.startsWith("spawn")) throw last;
  }
  throw new Error(`not within ${WAIT_MS / 1000} s: ${what}`, { cause: last });
}

export class Server {
  constructor(name, port, command) {
    Object.assign(this, { name, port, command, log: `${WORK}/${name}.log` });
    this.start();
  }

  start(...more) {
    const log = openSync(this.log, "a");
    const [program, ...words] = [...this.command, ...more].map(String);
    const gid = process.env.FAULT === "partition" ? this.port : undefined; // See partition.mjs.
    const child = spawn(program, words, { stdio: ["ignore", log, log], gid }).on("exit", (code) => {
      if (running.delete(child)) throw new Error(`${this.name} exited with ${code}:\n${readFileSync(this.log)}`);
    });
    running.add((this.child = child));
  }

  kill9() {
    return this.kill("SIGKILL");
  }

  async kill(signal) {
    running.delete(this.child);
    this.child.kill(signal);
    await once(this.child, "exit");
  }

  cpu() {
    return cpuOf(this.child.pid);
  }

  compilerCpu() {
    return compilerCpuOf(this.child.pid);
  }
}

/** The time that the threads of a process have run, in microseconds, with a resolution of 10 ms. */
function cpuOf(pid) {
  const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ").pop().split(" ");
  return (Number(fields[11]) + Number(fields[12])) * 10_000;
}

/** The part of that which a JVM's compiler threads have taken. */
function compilerCpuOf(pid) {
  const ofThread = (thread) => {
    try {
      return readFileSync(`/proc/${thread}/comm`, "utf8").includes("Compiler") ? cpuOf(thread) : 0;
    } catch (error) {
      if (error.code !== "ENOENT" && error.code !== "ESRCH") throw error;
      return 0; // The thread has ended.
    }
  };
  return readdirSync(`/proc/${pid}/task`).reduce((sum, id) => sum + ofThread(`${pid}/task/${id}`), 0);
}

function kv(role, name, port, ...more) {
  return new Server(name, port, [KV, role, "--port", port, "--data-dir", `${WORK}/${name}`, ...more]);
}

/** Sends a line of the text protocol, by default to the coordinator of the cluster. */
export const ask = (line, port = RINGKV_PORT) => text(connect(port, HOST).end(`${line}\n`));

const serves = (server) => cli(server.port, "-n", 1, "SET", "ready", "yes").then((reply) => reply === "OK");

/** Starts the quickstart's coordinator and three nodes, which have JVM options of their own, and returns them in that order. */
export async function ringkvQuickstart() {
  const dir = `${WORK}/quickstart`;
  process.on("exit", () => execFileSync(KV, ["quickstart", "stop", "--dir", dir]));
  await run(KV, "quickstart", "start", "--dir", dir, "--base-port", RINGKV_PORT);
  const files = readdirSync(dir).sort().map((name) => `${dir}/${name}/process`).filter(existsSync);
  const pids = files.map((file) => readFileSync(file, "utf8").match(/^pid=(\d+)/m)[1]);
  return pids.map((pid, i) => ({ port: RINGKV_PORT + i, cpu: () => cpuOf(pid), compilerCpu: () => compilerCpuOf(pid) }));
}

export async function ringkvStandalone(...options) {
  const server = kv("server", "s1", RINGKV_PORT, ...options);
  await until("RingKV serves", () => serves(server));
  return server;
}

/** @param optionsOf returns further options for the node with a port */
export async function ringkvCluster(optionsOf = () => []) {
  const coordinator = kv("coordinator", "c1", RINGKV_PORT);
  const address = `${HOST}:${RINGKV_PORT}`;
  const nodes = [1, 2, 3].map((i) =>
    kv("node", `n${i}`, RINGKV_PORT + i, "--id", `n${i}`, "--coordinator", address, ...optionsOf(RINGKV_PORT + i)),
  );
  return clusterOf([coordinator, ...nodes], nodes, RINGKV_PORT);
}

async function clusterOf(servers, nodes, coordinatorPort) {
  const cluster = {
    servers,
    ask: (line) => ask(line, coordinatorPort),
    nodes,
    async primaryOfDatabase(database) {
      const [name] = (await ask(`GET_NODES_FOR_KEY --db=${database} key`)).match(/\b[ns]\d\b/);
      return nodes.find((node) => node.name === name);
    },
    async awaitHealthy() {
      for (const node of nodes) await until(`${node.name} serves`, () => serves(node));
      // A node that has returned gets its slots back after some seconds, which changes the epoch in the status.
      await until("RingKV is healthy and at rest", async () => {
        const status = await cluster.ask("STATUS");
        return status.includes("health=HEALTHY") && status === (await pause(5000).then(() => cluster.ask("STATUS")));
      });
    },
  };
  await cluster.awaitHealthy();
  return cluster;
}

/** Three `kv server`s. Each has a node, a coordinator and its log on consecutive ports. */
export async function ringkvServers() {
  const ports = [0, 3, 6].map((offset) => RINGKV_PORT + offset);
  const peers = ports.map((port, i) => `s${i + 1}=${HOST}:${port}/${port + 1}/${port + 2}`).join();
  const nodes = ports.map((port, i) => kv("server", `s${i + 1}`, port, "--id", `s${i + 1}`, "--peers", peers, "--form-after=60s"));
  return clusterOf(nodes, nodes, RINGKV_PORT + 1);
}

/** Another server that takes the options of Redis. */
export async function peer(program, ...options) {
  const dir = `${WORK}/${program}`;
  mkdirSync(dir);
  const server = new Server(program, VALKEY_PORT, [program, "--bind", HOST, "--port", VALKEY_PORT, "--dir", dir, ...options]);
  await until(`${program} serves`, async () => (await cli(server.port, "PING")) === "PONG");
  return server;
}

/** A primary and its replicas, which sync their append-only files as RingKV does. */
export async function valkeyServers(count, ...options) {
  const servers = Array.from({ length: count }, (_, i) => {
    const dir = `${WORK}/valkey${i}`;
    mkdirSync(dir);
    return new Server(`valkey${i}`, VALKEY_PORT + i, [
      ...["valkey-server", "--bind", HOST, "--port", VALKEY_PORT + i, "--dir", dir, "--save", ""],
      ...["--appendonly", "yes", "--appendfsync", APPENDFSYNC, "--repl-diskless-sync-delay", 0, ...options],
    ]);
  });
  for (const server of servers) await until(`${server.name} serves`, () => serves(server));
  for (const replica of servers.slice(1)) await cli(replica.port, "REPLICAOF", HOST, VALKEY_PORT);
  await awaitReplicas(servers.slice(1));
  return servers;
}

export async function awaitReplicas(replicas) {
  for (const { name, port } of replicas) {
    await until(`${name} replicates`, async () => /master_link_status:up/.test(await cli(port, "INFO", "replication")));
  }
}
