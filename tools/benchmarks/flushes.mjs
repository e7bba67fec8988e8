// See flushes.sh.
import { HOST, ringkvStandalone, run, valkeyServers } from "./servers.mjs";

const PAIRS = 5;
const LOOP = `
import redis, sys, time
client = redis.Redis(sys.argv[1], int(sys.argv[2]))
client.flushdb()
loops, end = 0, time.monotonic() + float(sys.argv[3])
while time.monotonic() < end:
    client.flushdb()
    client.set("a", 1)
    client.set("b", 1)
    assert sorted(client.keys()) == [b"a", b"b"]
    loops += 1
print(loops)`;
const servers = [await ringkvStandalone(), ...(await valkeyServers(1))];
const loop = async ({ port }, seconds) => (await run(process.env.PYTHON ?? "python3", "-I", "-c", LOOP, HOST, port, seconds)) / seconds;
const median = (numbers) => numbers.toSorted((a, b) => a - b)[numbers.length >> 1];

await loop(servers[0], 10);
console.log("| keys flushed before | RingKV, loops/s | Valkey, loops/s | ratio |\n|---|---|---|---|");
for (const keys of [1, 500_000]) {
  const rates = servers.map(() => []);
  for (let pair = 0; pair < PAIRS; pair++) {
    for (const [i, server] of servers.entries()) {
      await run("valkey-benchmark", "-h", HOST, "-p", server.port, "-t", "set", "-n", keys, "-r", 1e9, "-P", 16, "-q");
      rates[i].push(await loop(server, 1));
    }
  }
  const [ringkv, valkey] = rates.map(median);
  console.log(`| ${keys} | ${ringkv} | ${valkey} | ${(ringkv / valkey).toFixed(2)} |`);
}
process.exit();
