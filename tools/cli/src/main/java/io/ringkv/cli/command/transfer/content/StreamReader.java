package io.ringkv.cli.command.transfer.content;

import static io.ringkv.cli.command.transfer.content.KeyCalls.words;

import io.ringkv.model.keys.CollectionPart;
import io.ringkv.redis.collection.StreamId;
import io.ringkv.redis.wire.RespValue;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Reads a stream with its groups, consumers and pending entries, as the commands that rebuild it. */
final class StreamReader {
    private static final String NO_ID = "0-0";

    /** The entries of this many pending ids are looked up together. */
    private static final int LOOKUPS_MAX = 32;

    private final KeyCalls calls;
    private final byte[] key;
    private final Consumer<List<byte[]>> commands;

    /** @param commands receives each command without the key */
    StreamReader(KeyCalls calls, byte[] key, Consumer<List<byte[]>> commands) {
        this.calls = calls;
        this.key = key;
        this.commands = commands;
    }

    /** @param info the reply to XINFO STREAM; entries that were added since are left out */
    void read(List<RespValue> info) {
        if (info.isEmpty()) {
            return;
        }
        byte[] lastId = required(info, "last-generated-id");
        long entries = forEachPage(
                (from, count) -> calls.send("XRANGE", key, from, lastId, "COUNT", count),
                page -> page.forEach(this::addEntry));
        if (entries == 0) {
            commands.accept(CollectionPart.emptyStream());
        }
        List<byte[]> setId = words("XSETID", lastId);
        addOption(setId, "ENTRIESADDED", field(info, "entries-added"));
        byte[] maxDeletedId = field(info, "max-deleted-entry-id");
        // XSETID of Redis 7.0 can lower the last id below a deleted one, which later versions
        // forbid.
        addOption(
                setId,
                "MAXDELETEDID",
                maxDeletedId != null && StreamId.of(maxDeletedId).isAfter(StreamId.of(lastId))
                        ? lastId
                        : maxDeletedId);
        commands.accept(setId);
        for (RespValue group : calls.await(calls.send("XINFO", "GROUPS", key))) {
            readGroup(calls.elements(group, 0), lastId, field(info, "entries-added"));
        }
    }

    private void addEntry(RespValue entry) {
        List<RespValue> idAndFields = calls.elements(entry, 2);
        List<byte[]> add = words("XADD", idAndFields.get(0).bytes());
        calls.elements(idAndFields.get(1), 0).forEach(word -> add.add(word.bytes()));
        commands.accept(add);
    }

    /** A group that has read entries which were added meanwhile is put at the end of those that were copied. */
    private void readGroup(List<RespValue> info, byte[] lastId, byte @Nullable [] entriesAdded) {
        byte[] group = required(info, "name");
        byte[] entriesRead = field(info, "entries-read");
        // The counters alone prove nothing, because XSETID can lower one of them.
        boolean isAhead = entriesRead != null
                && entriesAdded != null
                && number(entriesRead) > number(entriesAdded)
                && hasGrownSince(entriesAdded);
        byte[] delivered = required(info, "last-delivered-id");
        boolean isBeyondCopy = isAhead && StreamId.of(delivered).isAfter(StreamId.of(lastId));
        List<byte[]> create = words("XGROUP", "CREATE", group, isBeyondCopy ? lastId : delivered);
        addOption(create, "ENTRIESREAD", isAhead ? entriesAdded : entriesRead);
        commands.accept(create);
        for (RespValue consumer : calls.await(calls.send("XINFO", "CONSUMERS", key, group))) {
            commands.accept(words(
                    "XGROUP",
                    "CREATECONSUMER",
                    group,
                    required(calls.elements(consumer, 0), "name")));
        }
        long unused = forEachPage(
                (from, count) -> calls.send("XPENDING", key, group, from, "+", count), page -> {
                    long nowMs = System.currentTimeMillis();
                    for (int i = 0; i < page.size(); i += LOOKUPS_MAX) {
                        addPending(
                                group,
                                StreamId.of(lastId),
                                page.subList(i, Math.min(page.size(), i + LOOKUPS_MAX)),
                                nowMs);
                    }
                });
    }

    private boolean hasGrownSince(byte[] entriesAdded) {
        byte[] now = field(calls.await(calls.send("XINFO", "STREAM", key)), "entries-added");
        return now == null || number(now) > number(entriesAdded);
    }

    /** Only the ids whose entries were deleted get the option {@code DELETED}, which Redis lacks. */
    private void addPending(byte[] group, StreamId lastId, List<RespValue> page, long nowMs) {
        List<KeyCalls.Call> lookups = new ArrayList<>();
        for (RespValue pending : page) {
            byte[] id = calls.elements(pending, 4).get(0).bytes();
            lookups.add(calls.send("XRANGE", key, id, id));
        }
        for (int i = 0; i < page.size(); i++) {
            List<RespValue> pending = page.get(i).elements();
            List<byte[]> claim = words(
                    "XCLAIM", group, pending.get(1).bytes(), 0, pending.get(0).bytes());
            claim.addAll(words("RETRYCOUNT", pending.get(3).bytes(), "JUSTID", "FORCE"));
            if (calls.await(lookups.get(i)).isEmpty()) {
                claim.addAll(words("DELETED"));
            } else if (StreamId.of(pending.get(0).bytes()).isAfter(lastId)) {
                // Its entry was added meanwhile, and is not copied.
                continue;
            }
            claim.addAll(words("TIME", nowMs - Long.parseLong(pending.get(2).text())));
            commands.accept(claim);
        }
    }

    /** Reads pages of arrays that each start with an id, and returns the number of arrays. */
    private long forEachPage(
            BiFunction<String, Integer, KeyCalls.Call> request,
            Consumer<List<RespValue>> consumer) {
        long total = 0;
        String next = NO_ID;
        while (next != null) {
            String from = next;
            List<RespValue> page = calls.awaitPage(
                    request.apply(from, calls.count()), count -> request.apply(from, count));
            total += page.size();
            next = page.isEmpty()
                    ? null
                    : after(calls.elements(page.get(page.size() - 1), 1).get(0).bytes());
            consumer.accept(page);
        }
        return total;
    }

    /** Returns the next id; null after the highest. Redis before 6.2 has no exclusive ranges. */
    private static @Nullable String after(byte[] text) {
        StreamId id = StreamId.of(text);
        return id.equals(StreamId.MAX) ? null : id.next().toString();
    }

    /** Returns a field of an XINFO reply; null if it is nil, or if the server is too old to have it. */
    private static byte @Nullable [] field(List<RespValue> info, String name) {
        for (int i = 0; i + 1 < info.size(); i += 2) {
            if (info.get(i).text().equals(name) && info.get(i + 1).type() != RespValue.Type.NIL) {
                return info.get(i + 1).bytes();
            }
        }
        return null;
    }

    private byte[] required(List<RespValue> info, String name) {
        byte[] value = field(info, name);
        if (value == null) {
            throw calls.failure(RespValue.NIL);
        }
        return value;
    }

    private static long number(byte[] digits) {
        return Long.parseLong(new String(digits, StandardCharsets.US_ASCII));
    }

    private static void addOption(List<byte[]> command, String name, byte @Nullable [] value) {
        if (value != null) {
            command.addAll(words(name, value));
        }
    }
}
