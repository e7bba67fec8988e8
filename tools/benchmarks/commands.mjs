// See commands.sh.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { HOST, ringkvQuickstart, ringkvStandalone, valkeyServers } from "./servers.mjs";

const [SMALL, LARGE] = [10, 20_000];
const EVERYDAY = "everyday";
const DEPTH = 8;
const SLOWEST_ROWS = 20;
const COMPILER_SHARE_MAX = 0.05;
const COMPILING_RUNS_MAX = 15;
const { values: options } = parseArgs({
  options: {
    nodes: { type: "boolean", default: false },
    sections: { type: "string", default: "" },
    workloads: { type: "string", default: "" },
    pairs: { type: "string", default: "3" },
    seconds: { type: "string", default: "0.3" },
  },
});

function readSections() {
  const sections = [];
  for (const line of readFileSync("redis/commands/src/test/resources/workloads.txt", "utf8").split(/\r?\n/)) {
    const [, kind, text] = line.match(/^([^#[ ]+) (.*)/) ?? [];
    if (line.startsWith("[")) sections.push({ name: line.slice(1, -1), lines: [] });
    if (kind) sections.at(-1).lines.push({ kind, text, isSetup: kind === "once" || kind === "each" });
  }
  return sections;
}

const padded = (number, digits) => String(Math.floor(number)).padStart(digits, "0");

/** Without a number for $R, the random numbers are left to valkey-benchmark. */
function wordsOf(text, size, number) {
  const values = {
    $R: () => (number === undefined ? "__rand_1st__" : padded(number, 12)),
    $Q: () => (number === undefined ? "__rand_int__" : padded(Math.random() * size, 12)),
    $F: () => padded(Math.random() * 10_000, 4),
    $H: () => size / 2,
    $V: () => "v".repeat(100),
    $L: () => "v".repeat(12_000),
    $S: () => "1234,".repeat(size),
    $_: () => " ",
  };
  return text.split(" ").map((word) => word.replace(/\$[RQFHVLS_]/g, (name) => values[name]()));
}

/** RingKV or Valkey: the port for clients, and all processes. */
class Target {
  constructor(port, servers) {
    Object.assign(this, { port, servers });
  }

  tool(program, words, input) {
    return execFileSync(program, ["-h", HOST, "-p", this.port, ...words].map(String), { input, stdio: "pipe", maxBuffer: Infinity });
  }

  /** Keeps the last string of the reply for $P. BF.SCANDUMP puts a number before it. */
  call(words) {
    const reply = this.tool("valkey-cli", ["-e", "--raw", ...words]).toString("latin1");
    this.payload = Buffer.from(reply.replace(/^\d+\n/, "").slice(0, -1), "latin1");
  }

  setUp({ kind }, commands) {
    if (kind === "once") return commands.forEach((words) => this.call(words));
    const encode = (words) => `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join("")}`;
    this.tool("valkey-cli", ["--pipe"], commands.map(encode).join(""));
  }

  cpu() {
    return this.servers.reduce((sum, server) => sum + server.cpu(), 0);
  }

  /** Sends whole pipelines, and at least this many commands. */
  run({ kind, text }, size, wanted) {
    const clients = kind.endsWith("*") ? 1 : 20;
    const round = clients * DEPTH * text.split(" ; ").length;
    const count = Math.ceil(wanted / round) * round;
    const input = text.endsWith(" $P") ? this.payload : undefined;
    const flags = ["-c", clients, "-P", DEPTH, "-r", size, "-n", count, "--csv", ...(input ? ["-x"] : [])];
    const before = this.cpu();
    const csv = this.tool("valkey-benchmark", [...flags, "--", ...wordsOf(text.replace(" $P", ""), size)], input);
    // Its clock has a resolution of a millisecond, so the rate of a very short run is "inf".
    const rate = Number(String(csv).split('","').at(-7).replace("inf", count * 1000));
    return { count, rate, cpu: (this.cpu() - before) / count };
  }

  /** Returns the number of commands for one run. */
  warmUp(line, size, runs) {
    let wanted = 1;
    for (let spent = 0; spent < runs * options.seconds; ) {
      const { count, rate } = this.run(line, size, wanted);
      spent += count / rate;
      wanted = rate * options.seconds;
    }
    return wanted;
  }

  /** Continues the warm-up while the JIT compilers are busy, since they take cores from the requests. */
  awaitCompilers(line, size, wanted) {
    const compilerCpu = () => this.servers.reduce((sum, server) => sum + server.compilerCpu(), 0);
    for (let runs = 0; runs < COMPILING_RUNS_MAX; runs++) {
      const before = compilerCpu();
      const { count, cpu } = this.run(line, size, wanted);
      if (compilerCpu() - before <= COMPILER_SHARE_MAX * count * cpu) return;
    }
  }
}

/** Valkey has no JSON, no Bloom filters, and not all commands of Redis 8. */
function unlessUnsupported(action) {
  try {
    return action();
  } catch (error) {
    if (!/ERR (unknown command|syntax error)/.test(`${error.stdout}${error.stderr}`)) throw error;
  }
}

const median = (numbers) => numbers.toSorted((a, b) => a - b)[numbers.length >> 1];

function measure(ringkv, valkey, line, size) {
  const counts = [ringkv.warmUp(line, size, 4), unlessUnsupported(() => valkey.warmUp(line, size, 0.25))];
  ringkv.awaitCompilers(line, size, counts[0]);
  const targets = counts[1] ? [ringkv, valkey] : [ringkv];
  const pairs = Array.from({ length: options.pairs }, () => targets.map((target, i) => target.run(line, size, counts[i])));
  const medians = (field) => targets.map((_, i) => median(pairs.map((pair) => pair[i][field])));
  return { rates: medians("rate"), cpus: medians("cpu"), ratio: counts[1] && median(pairs.map(([a, b]) => a.rate / b.rate)) };
}

function printHeader() {
  console.log("| section | N | workload | commands/s of each | CPU of each, µs | ratio |\n|---|---|---|---|---|---|");
}

function print({ name, size, text, rates, cpus, ratio }) {
  const both = (numbers, digits) => numbers.map((each) => each.toLocaleString("en-US", { maximumFractionDigits: digits })).join(" / ");
  console.log(`| ${[name, size, `\`${text.slice(0, 60)}\``, both(rates, 0), both(cpus, 1), ratio?.toPrecision(2) ?? ""].join(" | ")} |`);
}

const servers = options.nodes ? await ringkvQuickstart() : [await ringkvStandalone()];
const ringkv = new Target(servers.at(-1).port, servers);
const peers = await valkeyServers(options.nodes ? 3 : 1);
const valkey = new Target(peers[0].port, peers);
const isSelected = (line) => !line.isSetup && line.text.match(options.workloads);
const rows = [];
printHeader();
for (const { name, lines } of readSections().filter((each) => each.name.match(options.sections) && each.lines.some(isSelected))) {
  for (const size of name === EVERYDAY ? [LARGE] : [SMALL, LARGE]) {
    [ringkv, valkey].forEach((target) => target.call(["FLUSHALL"]));
    for (const line of lines) {
      if (line.isSetup) {
        const numbers = [...Array(line.kind === "each" ? size : 1).keys()];
        const commands = numbers.flatMap((number) => line.text.split(" ; ").map((text) => wordsOf(text, size, number)));
        ringkv.setUp(line, commands);
        unlessUnsupported(() => valkey.setUp(line, commands));
      } else if (isSelected(line)) {
        // The first rows would otherwise be measured while the JVM still compiles what all commands share.
        if (rows.length === 0 && name === EVERYDAY) lines.filter(isSelected).forEach((each) => ringkv.warmUp(each, size, 2));
        rows.push({ name, size, text: line.text, ...measure(ringkv, valkey, line, size) });
        print(rows.at(-1));
      }
    }
  }
}

const compared = rows.filter((row) => row.ratio).sort((a, b) => a.ratio - b.ratio);
const everyday = compared.filter((row) => row.name === EVERYDAY);
if (everyday.length > 0) {
  const mean = Math.exp(everyday.reduce((sum, row) => sum + Math.log(row.ratio), 0) / everyday.length);
  console.log(`\nThe geometric mean of ${everyday.length} everyday commands is ${mean.toFixed(2)}.`);
}
console.log("\nThe slowest rows:\n");
printHeader();
compared.slice(0, SLOWEST_ROWS).forEach(print);
process.exit();
