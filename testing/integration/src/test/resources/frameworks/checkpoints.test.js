// LangGraph's own validation suite for checkpointers.
import { RedisSaver } from "@langchain/langgraph-checkpoint-redis";
import { validate } from "@langchain/langgraph-checkpoint-validation";
import { connectToEmptyServer, url } from "./server.js";

validate({
  checkpointerName: "@langchain/langgraph-checkpoint-redis",
  async createCheckpointer() {
    await (await connectToEmptyServer()).quit();
    return RedisSaver.fromUrl(url);
  },
  destroyCheckpointer: (checkpointer) => checkpointer.end(),
});
