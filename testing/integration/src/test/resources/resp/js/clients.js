// The same few commands through each client of JavaScript.
import assert from "node:assert/strict";
import { Cluster, Redis } from "ioredis";
import { createClient, createCluster } from "redis";
import { openGrpc } from "./grpc.js";

// A connection that breaks fails the commands on it, which is enough to know.
const ignore = () => {};

export async function openIoredis(port) {
  const client = new Redis({ port, lazyConnect: true, retryStrategy: null }).on("error", ignore);
  await client.connect();
  return client;
}

const ofIoredis = (client) => ({
  lock: (key) => client.set(key, "me", "PX", 600000, "NX"),
  setAll: (values) => client.mset(values),
  getAll: (keys) => client.mget(keys),
  set: (key, value) => client.set(key, value, "EX", 5000),
  get: (key) => client.get(key),
  remove: (key) => client.del(key),
  close: () => client.disconnect(),
});

const ofNodeRedis = (client) => ({
  lock: (key) => client.set(key, "me", { expiration: { type: "PX", value: 600000 }, condition: "NX" }),
  setAll: (values) => client.mSet(values),
  getAll: (keys) => client.mGet(keys),
  set: (key, value) => client.set(key, value, { expiration: { type: "EX", value: 5000 } }),
  get: (key) => client.get(key),
  remove: (key) => client.del(key),
  close: () => client.destroy(),
});

/** A client in cluster mode may repeat a command whose connection broke, so it takes no lock. */
const rounds = (client, isCluster = false) => ({
  async round(id) {
    if (!isCluster) {
      assert.equal(await client.lock(`lock:${id}`), "OK");
      assert.equal(await client.lock(`lock:${id}`), null);
      assert.equal(await client.remove(`lock:${id}`), 1);
    }
    const [a, b] = [`a{${id}}`, `b{${id}}`];
    assert.equal(await client.setAll({ [a]: "1", [b]: "2" }), "OK");
    assert.deepEqual(await client.getAll([a, `none{${id}}`, b]), ["1", null, "2"]);
    assert.equal(await client.set(id, id), "OK");
    assert.equal(await client.get(id), id);
  },
  check: async (id) => assert.equal(await client.get(id), id),
  close: client.close,
});

export const clients = {
  grpc: openGrpc,
  ioredis: async (port) => rounds(ofIoredis(await openIoredis(port))),
  async "ioredis-cluster"(port) {
    return rounds(ofIoredis(new Cluster([{ host: "127.0.0.1", port }]).on("error", ignore)), true);
  },
  async "node-redis"(port) {
    const client = createClient({ socket: { port, reconnectStrategy: false } }).on("error", ignore);
    return rounds(ofNodeRedis(await client.connect()));
  },
  async "node-redis-cluster"(...ports) {
    const rootNodes = ports.map((port) => ({ url: `redis://127.0.0.1:${port}` }));
    return rounds(ofNodeRedis(await createCluster({ rootNodes }).on("error", ignore).connect()), true);
  },
};
