// A client of SentinelClientsTest.
import { setTimeout as pause } from "node:timers/promises";
import Redis from "ioredis";
import { createSentinel } from "redis";

const name = process.argv[2];
const sentinels = process.env.SENTINEL_HOSTS.split(",").map((host) => ({ host, port: 26379 }));
const note = (error) => console.log(`event: ${error.message}`);
const client =
  name === "ioredis"
    ? new Redis({ name: "mymaster", sentinels }).on("error", note)
    : await createSentinel({ name: "mymaster", sentinelRootNodes: sentinels }).on("error", note).connect();

for (let number = 1; ; await pause(100)) {
  try {
    await client.set(`${name}:${number}`, `${number}`);
    console.log(`done ${number++}`);
  } catch (error) {
    console.log(`failed: ${error.message}`);
  }
}
