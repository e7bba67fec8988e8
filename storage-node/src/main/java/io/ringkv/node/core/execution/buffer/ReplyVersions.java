package io.ringkv.node.core.execution.buffer;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.BatchAction;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.VerbAction;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** Corrects the versions that verbs have reported, if their rows are not appended right after the position that was read. */
public final class ReplyVersions {

    private ReplyVersions() {}

    /** Whether the reply may have the version of a row that the request writes. */
    public static boolean areReportedFor(Action action) {
        return action instanceof BatchAction batch
                ? batch.anyPart(ReplyVersions::areReportedFor)
                : action instanceof VerbAction && action.writes();
    }

    /** @param correction gets the slot of a key, and the version that was reported for that key */
    public static Reply correct(
            DataRequest request, Reply reply, BiFunction<Integer, Version, Version> correction) {
        int database = request.database();
        if (!(request.action() instanceof BatchAction batch) || batch.isFlush()) {
            return correctPart(request.action(), database, reply, correction);
        }
        long failedAt = reply.longField("at", 0);
        List<Item> items = new ArrayList<>(reply.items());
        for (int i = 0; i < batch.parts().size(); i++) {
            Action part = batch.parts().get(i);
            database = part.databaseAfter(database);
            if (i + 1 == failedAt) {
                return correctPart(part, database, reply, correction);
            }
            if (reply.isOk() && !(part instanceof CommandAction)) {
                Reply ofPart = new Reply(null, List.of(), items.get(i).line());
                items.set(
                        i,
                        new Item(correctPart(part, database, ofPart, correction).line()));
            }
        }
        return reply.withItems(items);
    }

    private static Reply correctPart(
            Action part,
            int database,
            Reply reply,
            BiFunction<Integer, Version, Version> correction) {
        String text = reply.field("v");
        Version version = text == null ? null : Version.parse(text);
        if (version == null) {
            return reply;
        }
        byte[] key = part instanceof VerbAction verb ? verb.target() : part.key();
        return reply.with("v", correction.apply(Slots.of(database, key), version));
    }
}
