package io.ringkv.node.core.replication.replica;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.node.core.cluster.peer.InboundPeer;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Requests from other nodes that refer to a view which has not arrived here yet. For each connection and verb only the
 * newest request waits, because it supersedes the earlier ones.
 */
final class EarlyRequests {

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
    private final Reservation memory;

    EarlyRequests(MemoryAccount account) {
        this.memory = account.reservation(Purpose.REPLICATION);
    }

    /**
     * Defers a request. Returns the requests to reply to now: the one that it replaces, and the request itself if the
     * waiting ones would exceed the reserve of the memory budget.
     */
    List<EarlyRequest> defer(EarlyRequest early) {
        List<EarlyRequest> due = new ArrayList<>(2);
        EarlyRequest before = takeReplaced(early);
        if (before != null) {
            due.add(before);
        }
        if (memory.bytes() + early.bytes() > memory.budget().reserveBytes()) {
            due.add(early);
        } else {
            memory.add(early.bytes());
            waiting.put(early.key(), early);
        }
        return due;
    }

    /** Removes and returns the waiting request that this one replaces. */
    @Nullable
    EarlyRequest takeReplaced(EarlyRequest early) {
        EarlyRequest before = waiting.remove(early.key());
        memory.release(before == null ? 0 : before.bytes());
        return before;
    }

    List<EarlyRequest> takeAll() {
        List<EarlyRequest> all = List.copyOf(waiting.values());
        waiting.clear();
        memory.releaseAll();
        return all;
    }

    void forget(long connection) {
        waiting.values().removeIf(early -> {
            boolean closed = early.from().connection() == connection;
            memory.release(closed ? early.bytes() : 0);
            return closed;
        });
    }
}
