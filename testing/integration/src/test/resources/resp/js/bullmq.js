// Rounds through BullMQ until a file appears, one line for each. A round adds jobs through one port, and ends once a
// worker on the other port has run those that were acknowledged.
import { existsSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import { Queue, Worker } from "bullmq";

const JOBS_PER_ROUND = 3;
const [stop, producerPort, workerPort] = process.argv.slice(2);
const at = (port) => ({ host: "127.0.0.1", port: Number(port) });

function fail(error) {
  console.error(error);
  process.exit(1);
}

const ran = new Set();
const queue = new Queue("mail", { connection: at(producerPort) });
new Worker("mail", async (job) => ran.add(await pause(20, job.data)), {
  connection: at(workerPort),
  concurrency: 2,
}).on("error", fail);

for (let begun = 0; !existsSync(stop); ) {
  const acknowledged = [];
  while (acknowledged.length < JOBS_PER_ROUND) {
    await queue.add("send", ++begun, { delay: acknowledged.length === 0 ? 50 : 0, removeOnComplete: 10 });
    acknowledged.push(begun);
  }
  while (!acknowledged.every((job) => ran.has(job))) await pause(20);
  console.log(acknowledged.join(" "));
}
process.exit();
