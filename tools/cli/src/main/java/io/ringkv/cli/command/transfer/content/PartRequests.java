package io.ringkv.cli.command.transfer.content;

import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.legacy.HalfSurrogates;
import io.ringkv.model.record.PageKeys;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.call.ClientCall;
import io.ringkv.redis.rdb.Payload;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Translates the parts of a collection into requests. */
public final class PartRequests {
    private PartRequests() {}

    /**
     * Returns the batch that writes a part atomically. The first part deletes the key, so writing all parts again gives
     * the same content. The last item of the reply has the key's version.
     */
    public static Request write(CollectionPart part) {
        return write(part, expiryOf(part));
    }

    /** @param expire the request that sets the expiry; null for none */
    public static Request write(CollectionPart part, @Nullable Request expire) {
        List<Request> requests = changes(part, expire);
        requests.add(Request.of(Verb.EXISTS, part.key(), null));
        return Request.builder(Verb.BATCH).parts(requests).build();
    }

    /** Returns the writes of a part, for a batch that has other keys too. */
    public static List<Request> changes(CollectionPart part) {
        return changes(part, expiryOf(part));
    }

    private static List<Request> changes(CollectionPart part, @Nullable Request expire) {
        List<Request> requests = new ArrayList<>();
        if (part.isFirst()) {
            requests.add(Request.of(Verb.DELETE, part.key(), null));
        }
        commands(part).forEach(words -> requests.add(ClientCall.request(words)));
        if (expire != null) {
            requests.add(expire);
        }
        return requests;
    }

    /** Returns the commands of a part as a server takes them. */
    public static List<List<byte[]>> commands(CollectionPart part) {
        return part.commandsWithKey().stream()
                .map(words -> part.type() == ValueType.JSON ? restorable(words) : words)
                .toList();
    }

    /** {@code JSON.SET} refuses some documents that release 0.4.0 has stored, but {@code RESTORE} takes them. */
    private static List<byte[]> restorable(List<byte[]> set) {
        boolean isRefused = set.size() == 4
                && Arrays.equals(set.get(2), new byte[] {'$'})
                && HalfSurrogates.areIn(set.get(3));
        return isRefused
                ? KeyCalls.words(
                        "RESTORE", set.get(1), 0, Payload.ofDocument(set.get(3)), "REPLACE")
                : set;
    }

    private static @Nullable Request expiryOf(CollectionPart part) {
        return part.setsExpiry()
                ? Request.builder(Verb.EXPIRE)
                        .argument(part.key())
                        .option(Option.UNTIL, part.expiryMs())
                        .build()
                : null;
    }

    /** Returns why RingKV cannot store a key of this name; empty if it can. */
    public static String keyProblem(byte[] key) {
        if (key.length > Limits.DEFAULT.keyBytesMax()) {
            return "key longer than " + Limits.DEFAULT.keyBytesMax() + " bytes";
        }
        return PageKeys.isReserved(key) ? PageKeys.RESERVED : "";
    }
}
