package io.ringkv.node.core.transaction;

import io.ringkv.node.core.request.Operation;
import io.ringkv.node.core.request.RequestIds;
import io.ringkv.node.core.rows.Key;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.redis.command.ScriptCall;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** A request in the manager's queue. It stays there until it has its reply, through any number of batches. */
final class Transaction {
    /** The transactions of one client connection, which take effect in order. */
    record Stream(long connection, @Nullable String client) {}

    final Request request;
    final int firstSlot;
    final Key firstKey;
    final @Nullable RequestId id;
    final Stream stream;
    final long arrivedAt;
    final long deadline;
    final long seed;
    final Consumer<Reply> respond;

    /** Set while a slot that the transaction needs is unavailable. */
    long notBefore;

    /** Whether it gets the next batch to itself, because the rows of several transactions have exceeded the limits. */
    boolean runsAlone;

    boolean isInBatch;

    /** What it needed when it last ran out of memory. */
    long wantedBytes;

    /** The stored result of an earlier attempt, or the error for the request id; null if the transaction is new. */
    @Nullable
    Reply earlierReply;

    /** The result in the current batch, which counts only if that commits. */
    @Nullable
    Reply reply;

    /** The slots that this result depends on. */
    Set<Integer> slots = new LinkedHashSet<>();

    /** @param connection that of the sending node */
    Transaction(long connection, Operation operation, Consumer<Reply> respond) {
        this.request = operation.request();
        this.firstSlot = operation.slot();
        this.firstKey = operation.key();
        this.id = RequestIds.of(request);
        this.stream = new Stream(connection, request.option(Option.CROSS_SLOT));
        this.arrivedAt = operation.arrivedAt();
        this.deadline = operation.deadline();
        this.seed = operation.seed();
        this.respond = respond;
    }

    /** Returns the epoch of the sender's view. */
    long epoch() {
        return request.longOption(Option.EPOCH, 0);
    }

    boolean hasScript() {
        return request.verb() == Verb.EVAL
                || request.parts().stream().anyMatch(part -> part.verb() == Verb.EVAL);
    }

    /** Returns the keys that the request names. It may use others. */
    List<byte[]> declaredKeys() {
        List<byte[]> keys = new ArrayList<>(request.keys());
        for (Request part : request.parts().isEmpty() ? List.of(request) : request.parts()) {
            if (part.verb() == Verb.EVAL) {
                keys.addAll(ScriptCall.decode(part.requiredValue()).keys());
            }
        }
        return keys;
    }

    /** Whether the request id is stored even if nothing else is written. For the ids of a node, the sender decides. */
    boolean mustStoreId() {
        return id != null && (!request.has(Option.ID_OF_NODE) || request.has(Option.STORE_ID));
    }
}
