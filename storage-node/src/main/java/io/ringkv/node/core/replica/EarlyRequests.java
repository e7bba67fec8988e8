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
    private static final long QUESTION_BYTES = 256;

    /** A request and its time of arrival. */
    record Question(long at, InboundPeer from, long sequence, Request request) {
        private Place place() {
            return new Place(from.connection(), request.verb());
        }

        private long bytes() {
            byte[] block = request.value();
            return QUESTION_BYTES + (block == null ? 0 : block.length);
        }
    }

    private record Place(long connection, Verb verb) {}

    private final Map<Place, Question> waiting = new LinkedHashMap<>();
    private long bytes;

    /**
     * Defers a request. Returns the requests to reply to now: the one that it replaces, and the request itself if the
     * buffer is full.
     */
    List<Question> keep(Question question) {
        List<Question> due = new ArrayList<>(2);
        Question before = takeReplaced(question);
        if (before != null) {
            due.add(before);
        }
        if (bytes + question.bytes() > BYTES_MAX) {
            due.add(question);
        } else {
            bytes += question.bytes();
            waiting.put(question.place(), question);
        }
        return due;
    }

    /** Removes and returns the waiting request that this one replaces. */
    @Nullable
    Question takeReplaced(Question question) {
        Question before = waiting.remove(question.place());
        bytes -= before == null ? 0 : before.bytes();
        return before;
    }

    List<Question> takeAll() {
        List<Question> all = List.copyOf(waiting.values());
        waiting.clear();
        bytes = 0;
        return all;
    }

    long bytes() {
        return bytes;
    }

    void forget(long connection) {
        waiting.values().removeIf(question -> {
            boolean gone = question.from().connection() == connection;
            bytes -= gone ? question.bytes() : 0;
            return gone;
        });
    }
}
