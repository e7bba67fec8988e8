// Programs that limit and lock by scripts and transactions, each through two nodes at once.
import assert from "node:assert/strict";
import { once } from "node:events";
import { setTimeout as pause } from "node:timers/promises";
import express from "express";
import { rateLimit } from "express-rate-limit";
import { RedisStore } from "rate-limit-redis";
import { RateLimiterRedis } from "rate-limiter-flexible";
import Redlock from "redlock";
import { openIoredis } from "./clients.js";

const LIMIT = 5;
const WINDOW_SECONDS = 600;
const LEASE_MILLIS = 5000;

/** What the limits did to each visitor. A request without an answer may have counted. */
const visitors = {};

/** Asks more often than the visitor may. */
async function visit(id, admits) {
  const visitor = (visitors[id] ??= { admitted: 0, unanswered: 0 });
  const requests = Array.from({ length: LIMIT + 3 }, (_, i) => admits[i % admits.length](id));
  const answers = await Promise.allSettled(requests);
  const failures = answers.filter((answer) => answer.status === "rejected");
  visitor.admitted += answers.filter((answer) => answer.value).length;
  visitor.unanswered += failures.length;
  assert.ok(visitor.admitted <= LIMIT, `${id} was admitted ${visitor.admitted} times`);
  if (failures.length > 0) throw failures[0].reason;
  assert.ok(visitor.admitted + visitor.unanswered >= LIMIT, `${id} was refused too early`);
}

async function serve(redis) {
  const application = express();
  application.use(
    rateLimit({
      limit: LIMIT,
      windowMs: WINDOW_SECONDS * 1000,
      keyGenerator: (request) => request.path,
      store: new RedisStore({ sendCommand: (...command) => redis.call(...command) }),
    }),
  );
  application.use((request, response) => response.end());
  application.use((error, request, response, next) => response.status(500).send(error.message));
  const server = application.listen(0, "127.0.0.1");
  await once(server, "listening");
  return server;
}

async function isServed(server, id) {
  const response = await fetch(`http://127.0.0.1:${server.address().port}/${id}`);
  const text = await response.text();
  if (response.status === 500) throw new Error(text);
  return response.status === 200;
}

/** Counts the owners of the lock, so that one that has it can see that no other got it. */
let owners = 0;

async function work(redlock, redis, id) {
  const lock = await redlock.lock("job", LEASE_MILLIS);
  const own = ++owners;
  const isAlone = () => owners === own || lock.expiration < Date.now();
  await redis.set(id, id);
  await pause(5);
  assert.ok(isAlone(), "the lock has two owners");
  await lock.extend(LEASE_MILLIS);
  assert.ok(isAlone(), "the extended lock has two owners");
  await lock.unlock();
}

/** If the second node is down, the first connection is closed: it would keep the process from exiting. */
async function openTwo(ports) {
  const first = await openIoredis(ports[0]);
  try {
    return [first, await openIoredis(ports[1])];
  } catch (error) {
    first.disconnect();
    throw error;
  }
}

export const programs = {
  async "express-rate-limit"(...ports) {
    const nodes = await openTwo(ports);
    const servers = await Promise.all(nodes.map(serve));
    const admits = servers.map((server) => (id) => isServed(server, id));
    return {
      round: (id) => visit(id, admits),
      check: async (id) => assert.equal(await admits[0](id), false),
      close() {
        servers.forEach((server) => server.close());
        nodes.forEach((node) => node.disconnect());
      },
    };
  },

  async "rate-limiter-flexible"(...ports) {
    const nodes = await openTwo(ports);
    const limiters = nodes.map(
      (storeClient) => new RateLimiterRedis({ storeClient, points: LIMIT, duration: WINDOW_SECONDS }),
    );
    const admits = limiters.map((limiter) => async (id) => {
      try {
        await limiter.consume(id);
        return true;
      } catch (refusal) {
        if (refusal instanceof Error) throw refusal;
        return false;
      }
    });
    return {
      async round(id) {
        await visit(id, admits);
        assert.equal((await limiters[0].get(id)).remainingPoints, 0);
        await limiters[1].block(id, WINDOW_SECONDS);
      },
      check: async (id) => assert.equal(await admits[0](id), false),
      close: () => nodes.forEach((node) => node.disconnect()),
    };
  },

  async redlock(...ports) {
    const nodes = await openTwo(ports);
    const options = { retryCount: 300, retryDelay: 20, retryJitter: 10, driftFactor: 0.04 };
    return {
      async round(id) {
        const works = nodes.map((node) => work(new Redlock([node], options), node, id));
        const failure = (await Promise.allSettled(works)).find(({ status }) => status === "rejected");
        if (failure) throw failure.reason;
      },
      check: async (id) => assert.equal(await nodes[0].get(id), id),
      close: () => nodes.forEach((node) => node.disconnect()),
    };
  },
};
