// A client of the gRPC service, made from its schema alone, and rounds through each of its methods.
import assert from "node:assert/strict";
import { credentials, loadPackageDefinition, status } from "@grpc/grpc-js";
import { loadSync } from "@grpc/proto-loader";
import { fileURLToPath } from "node:url";

const schema = new URL("../../../../server/grpc/src/main/protobuf/ringkv/v1/ringkv.proto", import.meta.url);
const { KeyValue } = loadPackageDefinition(loadSync(fileURLToPath(schema), { longs: Number })).ringkv.v1;

export async function openGrpc(port) {
  const service = new KeyValue(`127.0.0.1:${port}`, credentials.createInsecure());
  const call = (method, request) => new Promise((resolve, reject) => {
    const deadline = Date.now() + 10_000;
    service[method](request, { deadline }, (error, response) => (error ? reject(error) : resolve(response)));
  });
  // A try that a dying node never answered may still be under way, so the refusal of the next one is not the last word.
  const refused = async (request) => {
    const { code } = await call("put", request).then(() => ({ code: status.OK }), (error) => error);
    return code === status.DEADLINE_EXCEEDED ? refused(request) : assert.equal(code, status.ABORTED);
  };
  const text = async (key) => (await call("get", { key })).value?.data.toString();
  return {
    async round(id) {
      const [a, b] = [`${id}/a`, `${id}/b`].map(Buffer.from);
      const { version } = await call("put", { key: a, data: Buffer.from("1"), ifAbsent: true });
      await refused({ key: a, data: a, ifAbsent: true });
      await refused({ key: b, data: b, ifPresent: true });
      await call("put", { key: a, data: Buffer.from("2"), ifVersion: version, ttlMs: 5_000_000 });
      const { value } = await call("get", { key: a });
      assert.equal(value.data.toString(), "2");
      assert.ok(value.ttlMs > 4_000_000);
      await call("put", { key: b, data: Buffer.from(id) });

      const found = [];
      for await (const { key, value } of service.range({ prefix: `${id}/`, backwards: true })) {
        found.push(`${key} ${value.data}`);
      }
      assert.deepEqual(found, [`${b} ${id}`, `${a} 2`]);

      assert.deepEqual(await call("delete", { key: a }), { deleted: true });
      assert.equal(await text(a), undefined);
    },
    check: async (id) => assert.equal(await text(Buffer.from(`${id}/b`)), id),
    close: () => service.close(),
  };
}
