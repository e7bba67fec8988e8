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
// then they say so: a PUBLISH fails, or subscribers are disconnected.
let disturbed = false;
function disturb(reason) {
  console.error(reason);
  disturbed = true;
}
process.on("unhandledRejection", (error) => {
  if (!/^(TRYAGAIN|CLUSTERDOWN|UNKNOWN) /.test(error.message)) throw error;
  disturb(error);
});

async function serve(port) {
  const publisher = new Redis({ host: "127.0.0.1", port: Number(port), db: 1 });
  const subscriber = publisher.duplicate().on("close", () => disturb("a subscriber was disconnected"));
  const http = createServer().listen(0, "127.0.0.1");
  const io = new Server(http, { adapter: createAdapter(publisher, subscriber), pingTimeout: TIMEOUT_MS });
  await once(http, "listening");
  // Its reply follows those of the subscriptions.
  const subscribed = () => subscriber.ping();
  await subscribed();
  return { io, subscribed, url: `http://127.0.0.1:${http.address().port}` };
}

const [sender, receiver] = await Promise.all(ports.map(serve));
receiver.io.on("connection", (socket) => socket.join("news"));
const client = connect(receiver.url, { transports: ["websocket"], timeout: TIMEOUT_MS });
await once(client, "connect");

let sent = 0;
let received = 0;
let mayBeLost = 0;
client.on("number", (number) => {
  const mayFollowGap = disturbed || number - 1 <= mayBeLost;
  assert(mayFollowGap ? number > received : number === received + 1, `${number} after ${received}`);
  received = number;
});

while (!existsSync(stop)) {
  for (let i = 0; i < BROADCASTS_PER_ROUND; i++) sender.io.to("news").emit("number", ++sent);
  do await pause(20);
  while (received < sent && !disturbed);
  if (disturbed) {
    mayBeLost = sent;
    disturbed = false;
    await receiver.subscribed();
  } else {
    console.log(sent);
  }
}
process.exit();
