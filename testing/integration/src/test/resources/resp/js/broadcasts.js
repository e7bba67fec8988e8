// Rounds through two Socket.IO servers until a file appears, one line for each. The first server broadcasts numbers, and
// a client of the second must receive all of them in order.
import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { createServer } from "node:http";
import { setTimeout as pause } from "node:timers/promises";
import { createAdapter } from "@socket.io/redis-adapter";
import { Redis } from "ioredis";
import { Server } from "socket.io";
import { io as connect } from "socket.io-client";

const BROADCASTS_PER_ROUND = 10;
const [stop, ...ports] = process.argv.slice(2);

async function serve(port) {
  const publisher = new Redis({ host: "127.0.0.1", port: Number(port) });
  const subscriber = publisher.duplicate().on("close", () => assert.fail("a subscriber was disconnected"));
  const http = createServer().listen(0, "127.0.0.1");
  const io = new Server(http, { adapter: createAdapter(publisher, subscriber) });
  io.on("connection", (socket) => socket.join("news"));
  await once(http, "listening");
  // Its reply follows those of the subscriptions.
  await subscriber.ping();
  return { io, url: `http://127.0.0.1:${http.address().port}` };
}

// The death of another node disturbs neither server.
const [sender, receiver] = await Promise.all(ports.map(serve));
const client = connect(receiver.url, { transports: ["websocket"] });
await once(client, "connect");
const received = [];
client.on("number", (number) => received.push(number));

for (let next = 0; !existsSync(stop); ) {
  const sent = Array.from({ length: BROADCASTS_PER_ROUND }, () => next++);
  sent.forEach((number) => sender.io.to("news").emit("number", number));
  do await pause(20);
  while (received.length < sent.length);
  assert.deepEqual(received.splice(0), sent);
  console.log(next);
}
process.exit();
