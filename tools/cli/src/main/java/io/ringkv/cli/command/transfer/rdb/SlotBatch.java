package io.ringkv.cli.command.transfer.rdb;

import io.ringkv.cli.command.transfer.content.KeyCalls;
import io.ringkv.cli.command.transfer.content.PartRequests;
import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.call.ClientCall;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Small keys of one slot that are written together. They share a request id, a log entry and a reply. */
final class SlotBatch {
    /** A node executes a batch of this size within one turn of its event loop. */
    private static final int KEYS_MAX = 200;

    private static final int BYTES_MAX = 64 << 10;
    /** The memory of a key or an element, besides its bytes. */
    private static final int WORD_BYTES = 48;

    /** A whole value: either a string or a collection. */
    record Value(
            SnapshotKey key,
            byte @Nullable [] string,
            @Nullable CollectionPart collection) {
        long bytes() {
            long bytes =
                    2L * WORD_BYTES + key.bytes().length + (string == null ? 0 : string.length);
            if (collection != null) {
                for (List<byte[]> command : collection.commands()) {
                    for (byte[] word : command) {
                        bytes += WORD_BYTES + word.length;
                    }
                }
            }
            return bytes;
        }

        Request request() {
            return string != null
                    ? key.put(string)
                    : PartRequests.write(Objects.requireNonNull(collection));
        }
    }

    private final List<Value> values = new ArrayList<>();
    private long bytes;

    /** A larger value gains little from a batch. */
    static boolean accepts(Value value) {
        return value.bytes() <= BYTES_MAX / 8;
    }

    /** Returns the memory that the value takes. */
    long add(Value value) {
        long added = value.bytes();
        values.add(value);
        bytes += added;
        return added;
    }

    boolean isFull() {
        return values.size() >= KEYS_MAX || bytes >= BYTES_MAX;
    }

    long bytes() {
        return bytes;
    }

    List<Value> values() {
        return values;
    }

    Request request() {
        List<Request> parts = new ArrayList<>();
        List<byte[]> mset = KeyCalls.words("MSET");
        for (Value value : values) {
            if (value.collection != null) {
                parts.addAll(PartRequests.changes(value.collection));
            } else if (value.string != null && value.key.expiryMs() == Row.NEVER) {
                mset.add(value.key.bytes());
                mset.add(value.string);
            } else {
                parts.add(value.request());
            }
        }
        if (mset.size() > 1) {
            parts.add(ClientCall.request(mset));
        }
        return Request.builder(Verb.BATCH).parts(parts).build();
    }

    @Override
    public String toString() {
        return values.get(0).key + " and " + (values.size() - 1) + " other keys";
    }
}
