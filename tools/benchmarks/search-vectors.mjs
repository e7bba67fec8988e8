// The workloads of search.sh that use vectors.
import assert from "node:assert/strict";
import { setTimeout as pause } from "node:timers/promises";
import Redis from "ioredis";
import { HOST, peer, ringkvStandalone } from "./servers.mjs";

const DIMENSIONS = 384;
const LATENT_DIMENSIONS = 24;
const NEIGHBORS = 10;
const QUERIES = 200;
const RECALL = 0.98;

let state = 1;
const random = () => (state = (state * 48271) % 2147483647) / 2147483647 - 0.5;
const axes = Array.from({ length: LATENT_DIMENSIONS }, () => Float32Array.from({ length: DIMENSIONS }, random));

/** Like embeddings, the vectors lie near a space of few dimensions. */
function newVector() {
  const vector = Float32Array.from({ length: DIMENSIONS }, () => random() / 4);
  for (const axis of axes) {
    const weight = random();
    for (let i = 0; i < DIMENSIONS; i++) vector[i] += weight * axis[i];
  }
  return Buffer.from(vector.buffer);
}
const newVectors = (length) => Array.from({ length }, newVector);

async function ringkv(algorithm) {
  const server = await ringkvStandalone();
  const redis = new Redis(server.port, HOST, { protocol: 2 });
  await redis.call("FT.CREATE", ...`vectors SCHEMA v VECTOR ${algorithm} 6 TYPE FLOAT32 DIM ${DIMENSIONS} DISTANCE_METRIC COSINE`.split(" "));
  async function search(vector, effort) {
    const query = `*=>[KNN ${NEIGHBORS} @v $v${effort ? ` EF_RUNTIME ${effort}` : ""}]`;
    return (await redis.call("FT.SEARCH", "vectors", query, "NOCONTENT", "PARAMS", 2, "v", vector, "DIALECT", 2)).slice(1);
  }
  return { server, search, add: (key, vector) => redis.hset(key, "v", vector) };
}

async function vectorSet() {
  const server = await peer("redis-server", "--save", "");
  const redis = new Redis(server.port, HOST, { protocol: 2 });
  const similar = (vector, ...options) => redis.call("VSIM", "vectors", "FP32", vector, "COUNT", NEIGHBORS, ...options);
  return {
    server,
    search: (vector, effort) => similar(vector, "EF", effort),
    truth: (vector) => similar(vector, "TRUTH"),
    add: (key, vector) => redis.call("VADD", "vectors", "FP32", vector, key, "NOQUANT"),
  };
}

async function add(store, vectors) {
  for (let first = 0; first < vectors.length; first += 500) {
    await Promise.all(vectors.slice(first, first + 500).map((vector, i) => store.add(`v${first + i}`, vector)));
  }
}

/** Waits until background work has ended. */
async function settle({ server }) {
  for (let before = -Infinity; server.cpu() - before > 600_000; await pause(12_000)) before = server.cpu();
}

/** Returns the server's CPU per query in µs, in the last of several rounds. */
async function time(store, queries, effort, rounds) {
  let before;
  for (let round = 0; round < rounds; round++) {
    before = store.server.cpu();
    for (let i = 0; i < 10; i++) await Promise.all(queries.map((query) => store.search(query, effort)));
  }
  return Math.round((store.server.cpu() - before) / queries.length / 10);
}

export async function exact(count = 20_000) {
  const store = await ringkv("FLAT");
  const vectors = newVectors(count);
  await add(store, vectors);
  assert.equal((await store.search(vectors[7]))[0], "v7");
  console.log(`${await time(store, newVectors(QUERIES), 0, 3)} µs of CPU per query`);
}

async function timeAtRecall(store, queries, truths) {
  for (let effort = NEIGHBORS; ; effort = Math.ceil(effort * 1.25)) {
    const results = await Promise.all(queries.map((query) => store.search(query, effort)));
    const recall = results.flatMap((keys, i) => keys.filter((key) => truths[i].includes(key))).length / queries.length / NEIGHBORS;
    if (recall >= RECALL) return `${await time(store, queries, effort, 3)} (effort ${effort}, recall ${recall.toFixed(3)})`;
  }
}

export async function graphs(count = 200_000) {
  const [vectors, queries] = [newVectors(count), newVectors(QUERIES)];
  const row = (name, cpu) => console.log(`| ${name} | ${cpu} |`);
  console.log("| | CPU, µs |\n|---|---|");

  const set = await vectorSet();
  await add(set, vectors);
  row("`VADD`", Math.round(set.server.cpu() / count));
  const truths = await Promise.all(queries.map(set.truth));
  row("`VSIM`", await timeAtRecall(set, queries, truths));

  const index = await ringkv("HNSW");
  const start = index.server.cpu();
  await add(index, vectors);
  await settle(index);
  row("`HSET`, until all merges have ended", Math.round((index.server.cpu() - start) / count));
  row("`FT.SEARCH`, merged", await timeAtRecall(index, queries, truths));

  // Writing the same vectors again keeps the true neighbors. A steady load leaves up to this many outside the graphs.
  await add(index, vectors.slice(0, 3_900));
  const trickle = setInterval(() => index.add("v0", vectors[0]), 10);
  row("`FT.SEARCH`, under writes", await timeAtRecall(index, queries, truths));
  clearInterval(trickle);
}
