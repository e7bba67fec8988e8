// Usage: node older-clients.js PACKAGE PORT SENTINEL_PORT. Prints what OlderClientsTest expects of every client.
import assert from "node:assert/strict";

const [name, port, sentinelPort] = process.argv.slice(2);
const library = await import(name);
const host = "127.0.0.1";

/** Counts repetitions too, and gives up on a scan that does not end. */
async function count(pages, wordsPerItem = 1) {
  let words = 0;
  for await (const page of pages) {
    words += Array.isArray(page) ? page.length : 1;
    assert(words < 100_000, "the scan does not end");
  }
  return words / wordsPerItem;
}

async function nodeRedis() {
  const client = await library.createClient({ socket: { host, port }, name: "older" }).connect();
  assert((await client.clientList()).some((each) => each.name === "older"));
  const info = await client.clientInfo();
  assert([info.fd, info.multi, info.qbuf, info.omem, info.totMem].every(Number.isInteger), JSON.stringify(info));
  if (library.createSentinel) {
    const sentinelRootNodes = [{ host, port: Number(sentinelPort) }];
    const replicas = await library.createSentinel({ name: "mymaster", sentinelRootNodes, replicaPoolSize: 1 }).connect();
    assert.equal(await replicas.get("key:1"), "1");
  }
  return [
    await count(client.scanIterator({ MATCH: "key:*" })),
    await count(client.hScanIterator("hash")),
    await count(client.sScanIterator("set")),
    await count(client.zScanIterator("zset")),
    (await client.info()).match(/^redis_mode:(\w+)/m)[1],
    info.name,
  ];
}

async function ioredis() {
  const client = new library.default({ host, port, connectionName: "older" });
  assert.match(await client.client("list"), / name=older /);
  const replica = new library.default({ name: "mymaster", sentinels: [{ host, port: sentinelPort }], role: "slave" });
  assert.equal(await replica.get("key:1"), "1");
  return [
    await count(client.scanStream({ match: "key:*" })),
    await count(client.hscanStream("hash"), 2),
    await count(client.sscanStream("set")),
    await count(client.zscanStream("zset"), 2),
    (await client.info()).match(/^redis_mode:(\w+)/m)[1],
    await client.client("getname"),
  ];
}

console.log((await (name.startsWith("io") ? ioredis() : nodeRedis())).join(" "));
process.exit(0);
