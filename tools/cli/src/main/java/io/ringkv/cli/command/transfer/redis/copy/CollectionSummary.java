package io.ringkv.cli.command.transfer.redis.copy;

import io.ringkv.cli.command.transfer.content.CollectionReader;
import io.ringkv.cli.command.transfer.content.CommandServer;
import io.ringkv.cli.command.transfer.content.ContentDigest;
import io.ringkv.cli.command.transfer.redis.source.RedisKeyInfo;
import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.bloom.ClassicHeader;
import io.ringkv.redis.collection.bloom.FilterChunk;
import io.ringkv.redis.json.ForeignDocument;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** What a load needs to know about a collection without holding it: a digest to compare, and whether RingKV can store it. */
final class CollectionSummary {
    private final ContentDigest digest = new ContentDigest();
    private final byte[] key;
    private final ValueType type;
    private long longestElement;
    private String problem = "";
    private String rounding = "";

    private CollectionSummary(byte[] key, ValueType type) {
        this.key = key;
        this.type = type;
    }

    /** Reads the whole collection, and blocks meanwhile. */
    static CollectionSummary read(CommandServer server, byte[] key, ValueType type) {
        CollectionSummary summary = new CollectionSummary(key, type);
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
                part.commands().stream().map(this::comparable).toList()));
    }

    private List<byte[]> comparable(List<byte[]> command) {
        return switch (type) {
            case STREAM -> comparableOfStream(command);
            case JSON -> comparableDocument(command.get(2));
            case BLOOM -> comparableChunk(FilterChunk.ofCommand(command)).toCommand();
            default -> command;
        };
    }

    private List<byte[]> comparableDocument(byte[] text) {
        ForeignDocument document = new ForeignDocument(text);
        problem = document.problem();
        rounding = document.rounding();
        return CollectionPart.document(document.comparable());
    }

    private static FilterChunk comparableChunk(FilterChunk chunk) {
        ClassicHeader header = chunk.isHeader() ? ClassicHeader.decode(chunk.bytes()) : null;
        return header == null
                ? chunk
                : new FilterChunk(chunk.cursor(), header.encodeForComparison());
    }

    /**
     * Removes what two servers report differently for the same stream: the time of a delivery, and the counters that
     * Redis before 7.0 lacks.
     */
    private static List<byte[]> comparableOfStream(List<byte[]> command) {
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

    /** Returns why RingKV cannot store the collection; empty if it can. */
    String unsupportedReason(long valueBytesMax) {
        return problem.isEmpty()
                ? new RedisKeyInfo(type.typeName(), longestElement)
                        .unsupportedReason(key, valueBytesMax)
                : problem;
    }

    /** See {@link ForeignDocument#rounding}. */
    String rounding() {
        return rounding;
    }
}
