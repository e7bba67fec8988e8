package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.model.HashedKeys;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Origin;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.VerbAction;
import io.ringkv.redis.request.VerbOptions;

import org.jspecify.annotations.Nullable;

/** An {@code MSET}, {@code DEL} or {@code UNLINK} with one part for each of its slots. */
record SplitWrite(Operation whole, SplitCommand bySlot, PartReplies replies) {

    int slotOf(int part) {
        return bySlot.destinationOf(part);
    }

    Key firstKeyOf(int part) {
        return new Key(slotOf(part), bySlot.firstKeyOf(part));
    }

    /** A single pair of {@code MSET} needs no evaluator. */
    DataRequest requestOf(int part) {
        Args args = bySlot.commandOf(part);
        Action action = args.name().equals("mset") && args.keys().size() == 1
                ? new VerbAction(Verb.PUT, args.bytes(1), args.bytes(2), VerbOptions.NONE)
                : new CommandAction(args, false);
        return new DataRequest(action, Route.DEFAULT, Origin.DEFAULT);
    }

    /** @param header null on the client's node */
    Operation operationOf(int part, @Nullable Forwarded header) {
        return new Operation(
                whole.connection(),
                whole.sequence(),
                requestOf(part),
                HashedKeys.of(slotOf(part), firstKeyOf(part)),
                whole.arrivedAt(),
                whole.deadline(),
                header,
                null,
                null,
                replies.receiver(part));
    }
}
