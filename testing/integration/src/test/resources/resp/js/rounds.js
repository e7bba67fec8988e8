// Rounds through one client or program until a file appears, one line for each. What lost its connection goes on
// through the next ports. A client in cluster mode finds the other nodes itself.
// Ends with 0 if everything that was acknowledged is there.
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import { clients } from "./clients.js";
import { programs } from "./programs.js";

const [name, stop, ...ports] = process.argv.slice(2);
const isCluster = name.endsWith("-cluster");
const connect = clients[name] ?? programs[name];

/** An error that a client waits out: not an answer, or one that says that the cluster cannot answer at this moment. */
function isInterruption(error) {
  const isAnswer = /^[A-Z]+ /.test(error.message);
  return !(error instanceof assert.AssertionError)
    && (!isAnswer || /^(TRYAGAIN|CLUSTERDOWN|UNKNOWN) /.test(error.message));
}

const done = [];
let client = null;
for (let begun = 0; !existsSync(stop); ) {
  const id = `${name}:${begun}`;
  try {
    client ??= await connect(...ports.map(Number));
    await client.round(id);
    done.push(id);
    console.log(id);
    begun++;
  } catch (error) {
    if (!isInterruption(error) || !existsSync(`${stop}.fault`)) throw error;
    if (name in clients) begun++; // Only programs go on with what was interrupted.
    if (!isCluster) {
      client?.close();
      client = null;
      ports.push(ports.shift());
    }
  }
  await pause(100);
}

for (const id of done) await client.check(id);
client.close();
