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
const TIMEOUT_MS = 600_000;
const [stop, ...ports] = process.argv.slice(2);

// The death of another node disturbs neither server. On an overloaded machine their own nodes can lose contact, and
// then they say so: a command fails, or subscribers are disconnected. The rounds then go on with new servers.
let disturbances = 0;
function disturb(reason) {
  console.error(reason);
  disturbances++;
}
process.on("unhandledRejection", (error) => {
  if (!/^(TRYAGAIN|CLUSTERDOWN|UNKNOWN) /.test(error.message)) throw error;
  disturb(error);
});

async function serve(port, key) {
  const publisher = new Redis({ host: "127.0.0.1", port: Number(port) });
  const subscriber = publisher.duplicate().on("close", () => disturb("a subscriber was disconnected"));
  const http = createServer().listen(0, "127.0.0.1");
  const io = new Server(http, { adapter: createAdapter(publisher, subscriber, { key }), pingTimeout: TIMEOUT_MS });
  io.on("connection", (socket) => socket.join("news"));
  await once(http, "listening");
  // Its reply follows those of the subscriptions.
  await subscriber.ping();
  return { io, url: `http://127.0.0.1:${http.address().port}` };
}

while (!existsSync(stop)) {
  const before = disturbances;
  const isUndisturbed = () => disturbances === before;
  const [sender, receiver] = await Promise.all(ports.map((port) => serve(port, `servers${before}`)));
  const client = connect(receiver.url, { transports: ["websocket"], timeout: TIMEOUT_MS });
  await once(client, "connect");
  const received = [];
  client.on("number", (number) => received.push(number));

  for (let next = 0; isUndisturbed() && !existsSync(stop); ) {
    const sent = Array.from({ length: BROADCASTS_PER_ROUND }, () => next++);
    sent.forEach((number) => sender.io.to("news").emit("number", number));
    do await pause(20);
    while (received.length < sent.length && isUndisturbed());
    if (isUndisturbed()) {
      assert.deepEqual(received.splice(0), sent);
      console.log(next);
    }
  }
}
process.exit();
