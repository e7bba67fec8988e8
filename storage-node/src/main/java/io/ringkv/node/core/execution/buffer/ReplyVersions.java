package io.ringkv.node.core.execution.buffer;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.command.Args;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** Corrects the versions that verbs have reported, if their rows are not appended right after the position that was read. */
public final class ReplyVersions {

    private ReplyVersions() {}

    /** Whether the reply may have the version of a row that the request writes. */
    public static boolean areReportedFor(Request request) {
        return switch (request.verb()) {
            case BATCH -> request.parts().stream().anyMatch(ReplyVersions::areReportedFor);
            case CALL, EVAL -> false;
            default -> request.writes();
        };
    }

    /** Whether the request may report or compare the version of a stored row. */
    public static boolean areUsedBy(Request request) {
        return switch (request.verb()) {
            case BATCH -> request.parts().stream().anyMatch(ReplyVersions::areUsedBy);
            case CALL, EVAL, WATCH -> false;
            default -> true;
        };
    }

    /** @param correction gets the slot of a key, and the version that was reported for that key */
    public static Reply correct(
            Request request, Reply reply, BiFunction<Integer, Version, Version> correction) {
        int database = request.database();
        if (request.parts().isEmpty() || request.has(Option.FLUSH)) {
            return correctPart(request, database, reply, correction);
        }
        long failedAt = reply.longField("at", 0);
        List<Item> items = new ArrayList<>(reply.items());
        for (int i = 0; i < request.parts().size(); i++) {
            Request part = request.parts().get(i);
            database = Args.databaseAfter(part, database);
            if (i + 1 == failedAt) {
                return correctPart(part, database, reply, correction);
            }
            if (reply.isOk() && part.verb() != Verb.CALL) {
                Reply ofPart = new Reply(null, List.of(), items.get(i).line());
                items.set(
                        i,
                        new Item(correctPart(part, database, ofPart, correction).line()));
            }
        }
        return reply.withItems(items);
    }

    private static Reply correctPart(
            Request part,
            int database,
            Reply reply,
            BiFunction<Integer, Version, Version> correction) {
        String text = reply.field("v");
        Version version = text == null ? null : Version.parse(text);
        if (version == null) {
            return reply;
        }
        byte[] key = part.verb().hasDestination() ? part.arguments().get(1) : part.key();
        return reply.with("v", correction.apply(Slots.of(database, key), version));
    }
}
