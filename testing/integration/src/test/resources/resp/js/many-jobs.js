// The BullMQ calls that handle all jobs of a queue in one script or transaction.
import assert from "node:assert/strict";
import { once } from "node:events";
import { FlowProducer, Queue, Worker } from "bullmq";

const [port, db, count] = process.argv.slice(2).map(Number);
const connection = { host: "127.0.0.1", port, db };
const queue = new Queue("many", { connection });
const jobs = Array.from({ length: count }, (_, data) => ({ name: "job", queueName: queue.name, data }));

async function timed(name, action) {
  console.time(name);
  const result = await action();
  console.timeEnd(name);
  return result;
}

async function complete(remaining) {
  const worker = new Worker(queue.name, async () => {}, { connection, concurrency: 200 });
  worker.on("failed", (_, error) => assert.fail(error));
  worker.on("completed", () => --remaining === 0 && worker.emit("done"));
  await once(worker, "done");
  await worker.close();
}

await timed("addBulk", () => queue.addBulk(jobs));
await timed("work", () => complete(count));
await queue.add("last", 0, { removeOnComplete: 100 });
await timed("removeOnComplete", () => complete(1));
assert.deepEqual(await queue.getJobCounts("completed", "failed"), { completed: 100, failed: 0 });

const flows = new FlowProducer({ connection });
await timed("flow", () => flows.add({ name: "parent", queueName: "parents", children: jobs }));
assert.equal(await queue.getWaitingCount(), count);
assert.equal((await timed("clean", () => queue.clean(0, 0, "wait"))).length, count);

await queue.addBulk(jobs);
await timed("drain", () => queue.drain());
assert.equal(await queue.getWaitingCount(), 0);
await Promise.all([queue.close(), flows.close()]);
