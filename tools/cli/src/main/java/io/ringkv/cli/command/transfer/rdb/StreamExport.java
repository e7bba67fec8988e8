package io.ringkv.cli.command.transfer.rdb;

import io.ringkv.model.keys.CollectionPart;
import io.ringkv.redis.collection.ConsumerGroup;
import io.ringkv.redis.collection.StreamEntry;
import io.ringkv.redis.collection.StreamId;
import io.ringkv.redis.collection.StreamValue;
import io.ringkv.redis.rdb.ValueWriter;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Encodes the commands that rebuild one stream. A snapshot has a placeholder for each pending entry that was deleted, and deletes
 * it only at the end. So the entries wait in a spool.
 */
final class StreamExport {
    private final CommandSpool entries = new CommandSpool();

    /** At most the pending ids, which the encoder holds in memory anyway. */
    private final Set<StreamId> deleted = new HashSet<>();

    private StreamId trimmedBefore = StreamId.MIN;
    private List<byte[]> setId = List.of();

    void add(List<byte[]> words, ValueWriter value) {
        switch (CollectionPart.name(words)) {
            case "XADD" -> {
                if (!text(words, 1).equals("MAXLEN")) {
                    entries.add(words);
                }
            }
            case "XDEL" -> deleted.add(id(words, 1));
            case "XTRIM" -> trimmedBefore = Collections.max(List.of(trimmedBefore, id(words, 2)));
            case "XSETID" -> setId = words;
            case "XGROUP" -> {
                if (text(words, 1).equals("CREATE")) {
                    value.group(
                            words.get(2),
                            id(words, 3),
                            option(words, 4, "ENTRIESREAD", StreamValue.UNKNOWN));
                } else {
                    value.consumer(words.get(3), System.currentTimeMillis(), -1);
                }
            }
            default ->
                value.pending(new ConsumerGroup.Pending(
                        id(words, 4),
                        words.get(2),
                        option(words, 5, "TIME", 0),
                        option(words, 5, "RETRYCOUNT", 1)));
        }
    }

    void finish(ValueWriter value) {
        try (entries) {
            entries.forEach(words -> {
                StreamId id = id(words, 1);
                if (!trimmedBefore.isAfter(id) && !deleted.contains(id)) {
                    value.entry(new StreamEntry(id, words.subList(2, words.size())));
                }
            });
        }
        value.counters(id(setId, 1), id(setId, 5), number(setId, 3));
    }

    /** An export and a snapshot order the options differently. */
    private static long option(List<byte[]> words, int from, String name, long absent) {
        for (int i = from; i + 1 < words.size(); i++) {
            if (text(words, i).equals(name)) {
                return number(words, i + 1);
            }
        }
        return absent;
    }

    private static String text(List<byte[]> words, int i) {
        return new String(words.get(i), StandardCharsets.US_ASCII);
    }

    private static long number(List<byte[]> words, int i) {
        return Long.parseLong(text(words, i));
    }

    private static StreamId id(List<byte[]> words, int i) {
        return StreamId.of(words.get(i));
    }
}
