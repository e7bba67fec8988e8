package io.ringkv.http;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Serves the key paths on a coordinator, with an error that refers to the nodes. */
public final class NoKeysEndpoint implements Endpoint {
    @Override
    public boolean serves(String path) {
        return KeyRequests.isKeyPath(path) || path.equals(FollowEndpoint.PATH);
    }

    @Override
    public CompletionStage<HttpReply> handle(HttpCall httpRequest) {
        return CompletableFuture.completedStage(HttpReply.text(
                404,
                "a coordinator holds no keys; nothing was applied. Use a node's HTTP port, by default"
                        + " 2000 above its port in /v1/nodes, such as 7001"));
    }
}
