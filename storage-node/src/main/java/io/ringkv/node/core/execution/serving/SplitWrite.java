package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Origin;
import io.ringkv.redis.request.Route;

import org.jspecify.annotations.Nullable;

/** An {@code MSET}, {@code DEL} or {@code UNLINK} with one part for each of its slots. */
record SplitWrite(Operation whole, SplitCommand bySlot, PartReplies replies) {

    int slotOf(int part) {
        return bySlot.destinationOf(part);
    }

    Key firstKeyOf(int part) {
        return new Key(slotOf(part), bySlot.firstKeyOf(part));
    }

    DataRequest requestOf(int part) {
        return new DataRequest(
                new CommandAction(bySlot.commandOf(part), false), Route.DEFAULT, Origin.DEFAULT);
    }

    /** @param header null on the client's node */
    Operation operationOf(int part, @Nullable Forwarded header) {
        return whole.part(requestOf(part), header, replies.receiver(part));
    }
}
