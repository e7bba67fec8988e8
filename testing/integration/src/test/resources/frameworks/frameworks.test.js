import { Annotation, END, START, StateGraph } from "@langchain/langgraph";
import { RedisSaver } from "@langchain/langgraph-checkpoint-redis";
import { ShallowRedisSaver } from "@langchain/langgraph-checkpoint-redis/shallow";
import { RedisStore } from "@langchain/langgraph-checkpoint-redis/store";
import { FluentRedisVectorStore, Num, RedisVectorStore, Tag } from "@langchain/redis";
import { EntityId, Repository, Schema } from "redis-om";
import { afterEach, beforeEach, expect, test } from "vitest";
import { connectToEmptyServer } from "./server.js";

const TOPICS = ["tea", "coffee", "water"];
const embed = (text) => TOPICS.map((topic) => (text.includes(topic) ? 1 : 0.01));
const embeddings = {
  embedQuery: async (text) => embed(text),
  embedDocuments: async (texts) => texts.map(embed),
};
const notes = [
  { pageContent: "green tea", metadata: { shop: "east", price: 4 } },
  { pageContent: "black coffee", metadata: { shop: "west", price: 3 } },
  { pageContent: "tea with water", metadata: { shop: "west", price: 2 } },
];
const contents = (documents) => documents.map((document) => document.pageContent);

let client;
beforeEach(async () => {
  client = await connectToEmptyServer();
});
afterEach(() => client.quit());

test.each([
  [RedisSaver, 6],
  [ShallowRedisSaver, 1],
])("a LangGraph thread continues from its checkpoint (%#)", async (Saver, checkpoints) => {
  const State = Annotation.Root({ total: Annotation({ reducer: (a, b) => a + b, default: () => 0 }) });
  const graph = new StateGraph(State)
    .addNode("add", () => ({ total: 1 }))
    .addEdge(START, "add")
    .addEdge("add", END)
    .compile({ checkpointer: new Saver(client) });
  const thread = { configurable: { thread_id: "thread-1" } };

  await graph.invoke({ total: 10 }, thread);
  expect(await graph.invoke({ total: 100 }, thread)).toEqual({ total: 112 });
  const history = [];
  for await (const state of graph.getStateHistory(thread)) history.push(state);
  expect(history).toHaveLength(checkpoints);
});

test("LangGraph's store reads its own writes, and searches by meaning", async () => {
  const store = new RedisStore(client, { index: { dims: TOPICS.length, embed: embeddings } });
  await store.setup();
  const namespace = ["users", "a-1"];
  for (let version = 0; version < 50; version++) {
    await store.put(namespace, "k.1", { text: "tea", version });
    expect((await store.get(namespace, "k.1")).value.version).toBe(version);
  }
  await store.put(namespace, "k.2", { text: "coffee", version: 0 });

  const keys = async (options) => (await store.search(["users"], options)).map((item) => item.key);
  expect(await keys({ query: "coffee", limit: 1 })).toEqual(["k.2"]);
  expect(await keys({ filter: { version: { $gt: 1 } } })).toEqual(["k.1"]);
  expect(await store.listNamespaces()).toEqual([namespace]);
  await store.delete(namespace, "k.1");
  expect(await store.get(namespace, "k.1")).toBeNull();
});

test("LangChain's vector store finds, filters and deletes", async () => {
  const store = new RedisVectorStore(embeddings, { redisClient: client, indexName: "notes" });
  await store.addDocuments(notes);

  expect(contents(await store.similaritySearch("tea", 2))).toEqual(["green tea", "tea with water"]);
  await store.addDocuments([{ pageContent: "water", metadata: { origin: "a mountain spring" } }]);
  expect(contents(await store.similaritySearch("tea", 1, ["mountain"]))).toEqual(["water"]);
  await store.delete({ deleteAll: true });
  expect(await store.checkIndexExists()).toBe(false);
  expect(await client.dbSize()).toBe(0);
});

test("LangChain's fluent vector store filters by fields", async () => {
  const customSchema = [
    { name: "shop", type: "tag" },
    { name: "price", type: "numeric" },
  ];
  const store = new FluentRedisVectorStore(embeddings, { redisClient: client, indexName: "notes", customSchema });
  await store.addDocuments(notes);

  const filter = Tag("shop").eq("west").and(Num("price").gt(2));
  expect(contents(await store.similaritySearch("tea", 3, filter))).toEqual(["black coffee"]);
});

test.each(["JSON", "HASH"])("Redis OM queries %s entities", async (dataStructure) => {
  const fields = {
    title: { type: "text" },
    artist: { type: "string" },
    genres: { type: "string[]" },
    year: { type: "number", sortable: true },
    isLive: { type: "boolean" },
    place: { type: "point" },
  };
  const albums = new Repository(new Schema("album", fields, { dataStructure }), client);
  await albums.createIndex();
  const zurich = { longitude: 8.54, latitude: 47.37 };
  const lima = { longitude: -77.04, latitude: -12.05 };
  await albums.save("a", { title: "Running Water", artist: "A & B", genres: ["jazz", "pop"], year: 1990, isLive: true, place: zurich });
  await albums.save("b", { title: "Still Water", artist: "C", genres: ["pop"], year: 2001, isLive: false, place: lima });
  const ids = async (search) => (await search.return.all()).map((album) => album[EntityId]);
  const where = (field) => albums.search().where(field);

  expect(await ids(where("title").matches("runs"))).toEqual(["a"]);
  expect(await ids(where("title").matches("stil", { fuzzyMatching: true }))).toEqual(["b"]);
  expect(await ids(where("title").matchesExactly("still water"))).toEqual(["b"]);
  expect(await ids(where("artist").equals("A & B").and("isLive").true())).toEqual(["a"]);
  expect(await ids(where("genres").does.not.contain("jazz"))).toEqual(["b"]);
  expect(await ids(where("place").inRadius((circle) => circle.origin(zurich).radius(5).kilometers))).toEqual(["a"]);
  expect(await ids(where("year").between(1980, 2010).sortDescending("year"))).toEqual(["b", "a"]);
  await albums.remove("a");
  expect(await albums.search().return.count()).toBe(1);
  await albums.dropIndex();
});
