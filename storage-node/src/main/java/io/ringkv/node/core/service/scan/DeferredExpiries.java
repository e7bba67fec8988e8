package io.ringkv.node.core.service.scan;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.execution.serving.DataRequests;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Status;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Origin;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.VerbAction;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/**
 * Holds back the reply to a scan that has left out expired keys of locked slots (rule D3). Deleting
 * such a key at once would restart the operation that has the lock. So a read of the key waits for
 * the slot, and deletes it then.
 */
final class DeferredExpiries {
    private static final Reply NOT_DELETED = Reply.error(
            ErrorCode.UNAVAILABLE,
            "a long command or a transaction uses a slot with expired keys; try again");

    private final DataRequests requests;
    private final Consumer<Reply> onReply;
    private final boolean waits;
    private int pendingReads;
    private boolean allDeleted = true;
    private @Nullable Reply page;

    /** @param waits false for the scan of a transaction, whose own locks hold up the reads until it has ended */
    DeferredExpiries(DataRequests requests, boolean waits, Consumer<Reply> onReply) {
        this.waits = waits;
        this.requests = requests;
        this.onReply = onReply;
    }

    void add(long now, int slot, byte[] key) {
        DataRequest read = new DataRequest(
                VerbAction.exists(key), Route.in(Slots.databaseOf(slot)), Origin.DEFAULT);
        if (!waits) {
            requests.enqueue(now, read, ignored -> {});
            return;
        }
        pendingReads++;
        requests.enqueue(now, read, reply -> {
            // An operation that began before the expiry may have extended the key's TTL.
            allDeleted &= reply.status() == Status.NOT_FOUND;
            pendingReads--;
            replyIfDone();
        });
    }

    /** Sends the reply once all keys are deleted. */
    void complete(Reply reply) {
        page = reply;
        replyIfDone();
    }

    private void replyIfDone() {
        if (page != null && pendingReads == 0) {
            onReply.accept(allDeleted ? page : NOT_DELETED);
        }
    }
}
