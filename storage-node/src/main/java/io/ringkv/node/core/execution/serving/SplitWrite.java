package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.request.codec.RequestParser;
import io.ringkv.node.core.request.model.Action;
import io.ringkv.node.core.request.model.DataRequest;
import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.model.Origin;
import io.ringkv.node.core.request.model.Route;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.session.SplitCommand;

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
        Request request = bySlot.requestOf(part, false);
        Action action = request.verb() == Verb.CALL
                ? RequestParser.commandOf(request)
                : RequestParser.verbOf(request);
        return new DataRequest(action, Route.DEFAULT, Origin.DEFAULT);
    }

    /** @param header null on the client's node */
    Operation operationOf(int part, @Nullable Forwarded header) {
        return new Operation(
                whole.connection(),
                whole.sequence(),
                requestOf(part),
                slotOf(part),
                firstKeyOf(part),
                whole.arrivedAt(),
                whole.deadline(),
                header,
                null,
                null,
                replies.receiver(part));
    }
}
