package io.ringkv.cli.command.transfer.content;

import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.keys.ExpiringField;
import io.ringkv.model.keys.PartBuilder;
import io.ringkv.model.value.Extent;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.collection.bloom.ClassicHeader;
import io.ringkv.redis.collection.bloom.FilterChunk;
import io.ringkv.redis.wire.RespValue;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads one collection or long string page by page with ordinary Redis commands, in constant memory. This is no snapshot: elements
 * that change meanwhile may be missing, and in a list so may those that move.
 */
public final class CollectionReader {
    private static final String FIRST_CURSOR = "0";
    private static final int RANGE_BYTES = 256 << 10;
    private static final long NO_DEADLINE = -1;

    private final KeyCalls calls;
    private final byte[] key;
    private final ValueType type;
    private final KeyCalls.Call first;

    /** The encoding of a hash, on a server whose fields may have deadlines; otherwise null. */
    private final KeyCalls.@Nullable Call encoding;

    /** Sends the first command, so that several readers can wait for their replies together. */
    public CollectionReader(CommandServer server, byte[] key, ValueType type) {
        this.calls = new KeyCalls(server);
        this.key = key;
        this.type = type;
        first = switch (type) {
            case STREAM -> calls.send("XINFO", "STREAM", key);
            case STRING -> calls.send("STRLEN", key);
            case JSON -> calls.send("JSON.GET", key);
            case BLOOM -> calls.send("BF.SCANDUMP", key, FIRST_CURSOR);
            default -> requestPage(FIRST_CURSOR, KeyCalls.FIRST_COUNT);
        };
        encoding = type == ValueType.HASH && server.hasFieldExpiry(key)
                ? calls.send("OBJECT", "ENCODING", key)
                : null;
    }

    /** @param cursor the cursor of a scan, or an index in a list */
    private KeyCalls.Call requestPage(String cursor, int count) {
        return switch (type) {
            case LIST -> calls.send("LRANGE", key, cursor, Long.parseLong(cursor) + count - 1);
            case HASH -> calls.send("HSCAN", key, cursor, "COUNT", count);
            case SET -> calls.send("SSCAN", key, cursor, "COUNT", count);
            case ZSET -> calls.send("ZSCAN", key, cursor, "COUNT", count);
            case STRING, STREAM, JSON, BLOOM ->
                throw new IllegalArgumentException(type + " has no such pages");
        };
    }

    /**
     * Passes all parts to the consumer; none if the key is gone.
     *
     * @param expiryMs the expiry that the parts carry
     */
    public void read(long expiryMs, Consumer<CollectionPart> consumer) {
        PartBuilder parts = new PartBuilder(key, type, expiryMs);
        Consumer<List<byte[]>> commands = command -> {
            if (parts.isFull()) {
                consumer.accept(parts.build(true));
            }
            parts.add(command);
        };
        if (type == ValueType.STREAM) {
            new StreamReader(calls, key, commands).read(calls.await(first));
        } else if (type == ValueType.STRING) {
            readExtents(extent -> commands.accept(extent.toCommand()));
        } else if (type == ValueType.JSON) {
            byte[] text = calls.awaitBytes(first);
            if (text.length > 0) {
                commands.accept(CollectionPart.document(text));
            }
        } else if (type == ValueType.BLOOM) {
            readChunks(chunk -> commands.accept(chunk.toCommand()));
        } else {
            readElements(commands);
        }
        if (!parts.isEmpty()) {
            consumer.accept(parts.build(false));
        }
    }

    /** The chunks of Redis are split into those of RingKV, so that they are cheap to write and can be compared. */
    private void readChunks(Consumer<FilterChunk> chunks) {
        ClassicHeader header = null;
        List<RespValue> reply = calls.await(first);
        while (reply.size() == 2 && !reply.get(0).text().equals(FIRST_CURSOR)) {
            FilterChunk chunk = new FilterChunk(
                    WholeNumber.parse(reply.get(0).bytes()), reply.get(1).bytes());
            if (header == null) {
                header = chunk.isHeader() ? ClassicHeader.decode(chunk.bytes()) : null;
                chunks.accept(chunk);
            } else {
                header.split(chunk, chunks);
            }
            reply = calls.await(calls.send("BF.SCANDUMP", key, chunk.cursor()));
        }
    }

    private void readExtents(Consumer<Extent> extents) {
        int length = (int) calls.awaitNumber(first);
        if (length <= 0) {
            return;
        }
        extents.accept(Extent.lastZero(length));
        int to = 0;
        while (to < length) {
            long bit = calls.awaitNumber(calls.send("BITPOS", key, 1, to, length - 1));
            if (bit < 0) {
                return;
            }
            int from = (int) (bit / Byte.SIZE);
            to = Math.min(length, from - from % RANGE_BYTES + RANGE_BYTES);
            new Extent(from, calls.awaitBytes(calls.send("GETRANGE", key, from, to - 1)))
                    .split(PartBuilder.HOLE_BYTES_MIN, PartBuilder.BYTES, extents);
        }
    }

    private void readElements(Consumer<List<byte[]>> commands) {
        String cursor = FIRST_CURSOR;
        KeyCalls.Call call = first;
        while (true) {
            String position = cursor;
            int asked = calls.count();
            List<RespValue> page = calls.awaitPage(call, count -> requestPage(position, count));
            if (page.isEmpty()) {
                return;
            }
            if (type == ValueType.LIST) {
                addCommands(page, commands);
                cursor = Long.toString(Long.parseLong(cursor) + page.size());
            } else {
                addCommands(
                        withoutExpiring(calls.elements(page.get(page.size() - 1), 0), commands),
                        commands);
                cursor = page.get(0).text();
            }
            // A page of one element may be the retry of a larger one.
            if (type == ValueType.LIST
                    ? page.size() > 1 && page.size() < asked
                    : cursor.equals(FIRST_CURSOR)) {
                return;
            }
            call = requestPage(cursor, calls.count());
        }
    }

    /** Passes on the fields that have a deadline, and returns the other words of the page. */
    private List<RespValue> withoutExpiring(List<RespValue> page, Consumer<List<byte[]>> commands) {
        // Most hashes are small, and their encoding saves the round trip.
        if (encoding == null
                || page.size() < 2
                || calls.awaitAny(encoding).text().equals("listpack")) {
            return page;
        }
        List<Object> command =
                new ArrayList<>(List.of("HPEXPIRETIME", key, "FIELDS", page.size() / 2));
        for (int i = 0; i + 1 < page.size(); i += 2) {
            command.add(page.get(i).bytes());
        }
        List<RespValue> deadlines = calls.await(calls.send(command.toArray()));
        List<RespValue> others = new ArrayList<>();
        for (int i = 0; i < Math.min(deadlines.size(), page.size() / 2); i++) {
            long deadlineMs = WholeNumber.parse(deadlines.get(i).bytes());
            if (deadlineMs == NO_DEADLINE) {
                others.addAll(page.subList(2 * i, 2 * i + 2));
            } else if (deadlineMs > 0) {
                commands.accept(ExpiringField.toCommand(
                        page.get(2 * i).bytes(), page.get(2 * i + 1).bytes(), deadlineMs));
            }
        }
        return others;
    }

    private void addCommands(List<RespValue> words, Consumer<List<byte[]>> commands) {
        int width = type == ValueType.HASH || type == ValueType.ZSET ? 2 : 1;
        for (int i = 0; i + width <= words.size(); ) {
            List<byte[]> command =
                    KeyCalls.words(CollectionPart.commandNames(type).get(0));
            for (long bytes = 0;
                    bytes < PartBuilder.BYTES && i + width <= words.size();
                    i += width) {
                for (int j = 0; j < width; j++) {
                    // ZSCAN has the member first, and ZADD the score.
                    byte[] word =
                            words.get(i + (type == ValueType.ZSET ? 1 - j : j)).bytes();
                    command.add(word);
                    bytes += PartBuilder.WORD_BYTES + word.length;
                }
            }
            commands.accept(command);
        }
    }
}
