// A web application that keeps its sessions in the cluster. It prints its own port once it serves.
import { randomUUID } from "node:crypto";
import { RedisStore } from "connect-redis";
import express from "express";
import session from "express-session";
import { createCluster } from "redis";

const rootNodes = process.argv.slice(2).map((port) => ({ url: `redis://127.0.0.1:${port}` }));
const client = await createCluster({ rootNodes }).on("error", () => {}).connect();

const application = express();
application.use(
  session({
    store: new RedisStore({ client }),
    secret: randomUUID(),
    resave: false,
    saveUninitialized: false,
  }),
);
application.get("/", (request, response) => response.send(request.session.user ?? "nobody"));
application.post("/login/:user", (request, response) => {
  request.session.user = request.params.user;
  response.end();
});
application.post("/logout", (request, response, next) => {
  request.session.destroy((error) => (error ? next(error) : response.end()));
});
const server = application.listen(0, "127.0.0.1", () => console.log(server.address().port));
