package io.ringkv.node.core.replica;

import io.ringkv.node.core.cluster.InboundPeer;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Requests from other nodes that refer to a view which has not arrived here yet. For each connection and verb only the
 * newest request waits, because it supersedes the earlier ones. The total size is bounded.
 */
final class EarlyRequests {
    static final long BYTES_MAX = NodeBounds.EARLY_REQUEST_BYTES;

    /** The estimated size of a request besides its block. */
    private static final long REQUEST_OVERHEAD_BYTES = 256;

    /** A request and its time of arrival. */
    record EarlyRequest(long at, InboundPeer from, long sequence, Request request) {
        private RequestKey key() {
            return new RequestKey(from.connection(), request.verb());
        }

        private long bytes() {
            byte[] block = request.value();
            return REQUEST_OVERHEAD_BYTES + (block == null ? 0 : block.length);
        }
    }

    private record RequestKey(long connection, Verb verb) {}

    private final Map<RequestKey, EarlyRequest> waiting = new LinkedHashMap<>();
    private long bytes;

    /**
     * Defers a request. Returns the requests to reply to now: the one that it replaces, and the request itself if the
     * buffer is full.
     */
    List<EarlyRequest> defer(EarlyRequest early) {
        List<EarlyRequest> due = new ArrayList<>(2);
        EarlyRequest before = takeReplaced(early);
        if (before != null) {
            due.add(before);
        }
        if (bytes + early.bytes() > BYTES_MAX) {
            due.add(early);
        } else {
            bytes += early.bytes();
            waiting.put(early.key(), early);
        }
        return due;
    }

    /** Removes and returns the waiting request that this one replaces. */
    @Nullable
    EarlyRequest takeReplaced(EarlyRequest early) {
        EarlyRequest before = waiting.remove(early.key());
        bytes -= before == null ? 0 : before.bytes();
        return before;
    }

    List<EarlyRequest> takeAll() {
        List<EarlyRequest> all = List.copyOf(waiting.values());
        waiting.clear();
        bytes = 0;
        return all;
    }

    long bytes() {
        return bytes;
    }

    void forget(long connection) {
        waiting.values().removeIf(early -> {
            boolean closed = early.from().connection() == connection;
            bytes -= closed ? early.bytes() : 0;
            return closed;
        });
    }
}
