package io.ringkv.client.command.redis.copy;

import io.ringkv.client.command.content.CollectionReader;
import io.ringkv.client.command.content.CommandServer;
import io.ringkv.client.command.content.ContentDigest;
import io.ringkv.protocol.keys.CollectionPart;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.ValueType;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** What a load needs to know about a collection without holding it: a digest to compare, and its longest element. */
final class CollectionSummary {
    private final ContentDigest digest = new ContentDigest();
    private long longestElement;

    private CollectionSummary() {}

    /** Reads the whole collection, and blocks meanwhile. */
    static CollectionSummary read(CommandServer server, byte[] key, ValueType type) {
        CollectionSummary summary = new CollectionSummary();
        new CollectionReader(server, key, type).read(Row.NEVER, summary::add);
        return summary;
    }

    private void add(CollectionPart part) {
        for (List<byte[]> command : part.commands()) {
            command.forEach(word -> longestElement = Math.max(longestElement, word.length));
        }
        digest.add(new CollectionPart(
                part.key(),
                part.type(),
                part.expiryMs(),
                part.number(),
                part.more(),
                part.commands().stream().map(CollectionSummary::comparable).toList()));
    }

    /**
     * Removes what two servers report differently for the same stream: the time of a delivery, and the counters that
     * Redis before 7.0 lacks.
     */
    private static List<byte[]> comparable(List<byte[]> command) {
        int words = switch (CollectionPart.name(command)) {
            case "XSETID" -> 2;
            case "XGROUP" -> 4;
            case "XCLAIM" -> command.size() - 2;
            default -> command.size();
        };
        return command.subList(0, words);
    }

    /** Whether the key was gone, or had another type. */
    boolean isGone() {
        return digest.keys() == 0;
    }

    byte[] digest() {
        return digest.toString().getBytes(StandardCharsets.US_ASCII);
    }

    long longestElement() {
        return longestElement;
    }
}
