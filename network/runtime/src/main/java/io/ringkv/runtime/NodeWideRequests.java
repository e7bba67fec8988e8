package io.ringkv.runtime;

import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import java.util.concurrent.CompletableFuture;

/** Answers the client requests that concern all shards of a process, such as {@code STATS}. Any thread may call it. */
public interface NodeWideRequests {
    boolean covers(Request request);

    /** Executes a request that has been authorized. The future completes normally, and within a bounded time. */
    CompletableFuture<Reply> execute(Request request);
}
