import { createClient } from "redis";

export const url = `redis://127.0.0.1:${process.env.RINGKV_PORT}`;

export async function connectToEmptyServer() {
  const client = await createClient({ url }).connect();
  await client.flushAll();
  return client;
}
