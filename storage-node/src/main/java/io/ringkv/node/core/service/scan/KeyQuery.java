package io.ringkv.node.core.service.scan;

import io.ringkv.hashing.Slots;
import io.ringkv.model.keys.Glob;
import io.ringkv.model.keys.KeyRange;
import io.ringkv.model.request.ScanRequest;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.protocol.record.ValueType;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The keys that a request selects, and what to do with them.
 *
 * @param prefix the common prefix of these keys; may be empty
 * @param match null for every key of the range
 * @param type null for keys of any type
 * @param onlySlot the slot that the keys must be in, as for databases 1–15, which have one slot each; -1 for any
 * @param deletes whether the keys are deleted instead of listed
 */
record KeyQuery(
        KeyRange range,
        byte[] prefix,
        @Nullable Glob match,
        @Nullable ValueType type,
        int onlySlot,
        boolean backwards,
        boolean values,
        boolean deletes) {
    /** No key is longer, so a longer pattern is a mistake, and would take long for each key. */
    private static final int PATTERN_BYTES_MAX = Limits.DEFAULT.channelBytesMax();

    private static final byte[] NO_PREFIX = {};

    /** @throws IllegalArgumentException with the error message for the client */
    static KeyQuery of(ScanRequest request) {
        List<byte[]> arguments = request.filter().bounds();
        boolean isRange = request.filter().isRange();
        if (isRange != (arguments.size() == 2)) {
            throw new IllegalArgumentException(
                    isRange
                            ? "--range needs two keys: the first, and the one after the last"
                            : "two keys need --range; a prefix is one word");
        }
        Glob match = null;
        String pattern = request.filter().pattern();
        byte[] prefix = isRange || arguments.isEmpty() ? NO_PREFIX : arguments.get(0);
        if (pattern != null) {
            byte[] text = KeyText.parse(pattern);
            if (text.length > PATTERN_BYTES_MAX) {
                throw new IllegalArgumentException(
                        "a pattern has at most " + PATTERN_BYTES_MAX + " bytes");
            }
            match = new Glob(text);
            prefix = prefix.length == 0 && !isRange ? match.prefix() : prefix;
        }
        KeyRange range = isRange
                ? new KeyRange(
                        arguments.get(0), arguments.get(1).length == 0 ? null : arguments.get(1))
                : KeyRange.ofPrefix(prefix);
        KeyQuery query = new KeyQuery(
                range,
                prefix,
                match,
                typeOf(request),
                slotOf(request),
                request.page().backwards(),
                request.output().values(),
                request.verb() == Verb.DELETE_ALL);
        byte[] cursor = cursorOf(request);
        return cursor == null ? query : query.resumeAfter(cursor);
    }

    /** Returns the key after which the scan resumes; null at the start of a scan, and for a numeric cursor. */
    static byte @Nullable [] cursorOf(ScanRequest request) {
        String cursor = request.page().cursor();
        return cursor == null || cursor.isEmpty() || CursorNumbers.hasNumericCursor(request)
                ? null
                : KeyText.parse(cursor);
    }

    /** Returns this query restricted to the keys after the given one. */
    KeyQuery resumeAfter(byte[] key) {
        return new KeyQuery(
                range.beyond(key, backwards),
                prefix,
                match,
                type,
                onlySlot,
                backwards,
                values,
                deletes);
    }

    /**
     * Returns the one slot that has all these keys, for example because the prefix contains a complete hash tag; -1 if
     * there are several.
     */
    int slot() {
        return onlySlot < 0 && Slots.hasTag(prefix) ? Slots.of(prefix) : onlySlot;
    }

    /** Whether the query selects a key that is within its range. */
    boolean matches(int slotOfKey, byte[] key) {
        return (onlySlot < 0 || onlySlot == slotOfKey) && (match == null || match.matches(key));
    }

    /** Whether the query deletes every key of its slots. */
    boolean isFlush() {
        return deletes
                && range.from().length == 0
                && range.to() == null
                && match == null
                && type == null;
    }

    /** Whether the key list is not enough, so that the row of each key must be read. */
    boolean needsRows() {
        return values || deletes || type != null;
    }

    private static @Nullable ValueType typeOf(ScanRequest request) {
        String name = request.filter().type();
        return name == null ? null : ValueType.named(name);
    }

    long patternSteps() {
        return match == null ? 0 : match.steps();
    }

    int database() {
        return Slots.databaseOf(onlySlot);
    }

    /** Returns the slot that the request names, or that of its database; -1 for all slots of database 0. */
    static int slotOf(ScanRequest request) {
        if (request.database() > 0) {
            if (request.scope().hasSlot()) {
                throw new IllegalArgumentException("only database 0 has several slots");
            }
            return Slots.ofDatabase(request.database());
        }
        long slot = request.scope().slot();
        if (slot >= Slots.COUNT) {
            throw new IllegalArgumentException("slots are 0 to " + (Slots.COUNT - 1));
        }
        return (int) slot;
    }
}
