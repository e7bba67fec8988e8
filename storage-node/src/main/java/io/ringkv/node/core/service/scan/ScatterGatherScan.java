package io.ringkv.node.core.service.scan;

import io.ringkv.model.request.ScanRequest;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.node.core.storage.rows.ScanCursor;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.command.KeyScan;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** Merges the primaries' keys into one sorted page, or deletes the keys of all pages. */
final class ScatterGatherScan extends ScatterGatherRequest {
    private static final long DEFAULT_LIMIT = 100;
    private static final long SPARE_KEYS = 10;

    /** A client that requests more keys than this wants all of them in one reply, or an error. */
    private static final long PAGE_KEYS_MAX = 10_000;

    private static final int PAGE_BYTES_MAX = 1 << 20;

    /** A Redis client expects a page soon, even an empty one, and many time out after a second. */
    private static final int REDIS_PAGE_ROUNDS = 8;

    /** The same limit for a page whose rounds are slow. Only a failover makes the client wait longer. */
    private static final long REDIS_PAGE_NANOS = 500_000_000L;

    /** The memory overhead of a key in the result. */
    private static final int KEY_OBJECT_BYTES = 64;

    private final CursorNumbers cursorNumbers;
    private final long memoryMax;
    private final long startedAt;
    private final long limit;
    private final long bytesMax;
    private final List<ListedKey> found = new ArrayList<>();
    private KeyQuery query;
    private byte @Nullable [] resumeKey;
    private long unresolvedCursor;
    private int pass;
    private long bytes;
    private long deleted;
    private boolean progressed;
    private long limitPerNode;

    /** Leaves out the rounds that long keys have cut short. */
    private int rounds;

    /**
     * A primary deletes before its replicas confirm, so a sub-request that fails or times out may have deleted keys.
     */
    private boolean mayHaveDeleted;

    ScatterGatherScan(
            Primaries primaries,
            CursorNumbers cursorNumbers,
            ScanRequest request,
            long now,
            long deadline,
            NodeBounds bounds) {
        super(primaries, request, deadline);
        this.memoryMax = bounds.scanBytes();
        this.startedAt = now;
        this.cursorNumbers = cursorNumbers;
        query = KeyQuery.of(request);
        limit = Math.max(1, request.page().limitOr(DEFAULT_LIMIT));
        long listBytes = query.values() ? Limits.OPERATION_BYTES_MAX : bounds.keyListBytes();
        bytesMax = limit > PAGE_KEYS_MAX ? listBytes : PAGE_BYTES_MAX;
        long number = CursorNumbers.numberIn(request);
        pass = ScanCursor.passOf(number);
        byte[] key = number == 0 ? KeyQuery.cursorOf(request) : cursorNumbers.keyOf(number);
        if (key != null) {
            resumeAfter(key);
        } else {
            unresolvedCursor = number;
        }
    }

    private void resumeAfter(byte[] key) {
        resumeKey = key;
        query = query.resumeAfter(key);
    }

    @Override
    List<String> targets() {
        if (unresolvedCursor != 0) {
            // The shard that issued the cursor knows its key even after a purge.
            boolean asksAll = resumeKey == null && !request.scope().onlyThisNode();

            return asksAll
                    ? primaries.all()
                    : primaries.of(ScanCursor.slotOf(unresolvedCursor, request.database()));
        }
        if (request.scope().onlyThisNode()) {
            return primaries.ofThisNode();
        }
        return query.slot() < 0 ? primaries.ofDatabase0() : primaries.of(query.slot());
    }

    @Override
    ScanRequest subRequest(ScanRequest forwarded, int nodes) {
        if (unresolvedCursor != 0) {
            return resumeKey == null
                    ? forwarded
                    : forwarded.withCursor(CursorNumbers.after(unresolvedCursor, resumeKey));
        }
        ScanRequest part = forwarded.withCursor(resumeKey == null ? "" : KeyText.of(resumeKey));
        if (query.deletes()) {
            mayHaveDeleted = true;
            return part;
        }
        // Each node has about an equal share of the keys. Requesting twice that makes another round
        // rare.
        limitPerNode =
                nodes == 1 ? limit - found.size() : 2 * (limit - found.size()) / nodes + SPARE_KEYS;
        return part.withLimit(limitPerNode);
    }

    @Override
    void recordPart(Reply part) {
        deleted += part.longField(PartialScan.DELETED, 0);
    }

    @Override
    @Nullable
    Reply merge(List<Reply> replies) {
        if (unresolvedCursor != 0) {
            return resolveCursor(replies);
        }
        progressed = true;
        List<PartialScan> parts = new ArrayList<>(replies.size());
        byte[] through = null;
        for (Reply reply : replies) {
            PartialScan part = PartialScan.of(reply);
            parts.add(part);
            byte[] end = part.lastScannedKey();
            if (end != null && (through == null || inOrder().compare(end, through) < 0)) {
                through = end;
            }
        }
        rounds += parts.stream().anyMatch(this::hasLongKeys) ? 0 : 1;
        byte[] last = add(parts, through);
        if (last != null) {
            resumeAfter(last);
        }
        return last == null || isFull() || hasExaminedEnough() ? page(last) : null;
    }

    private boolean hasLongKeys(PartialScan part) {
        return part.keys().stream().mapToLong(listed -> listed.key().length).sum()
                >= LocalKeyReader.keyBytesMax(Math.min(limitPerNode, LocalScanHandler.LIMIT_MAX));
    }

    /** As in Redis, {@code COUNT} is about the number of keys to examine, whether they match or not. */
    private boolean hasExaminedEnough() {
        return rounds >= REDIS_PAGE_ROUNDS
                && (long) rounds * LocalKeyReader.ROWS_MAX >= limit
                && isRedisPage();
    }

    /** Returns the error that ends the scan; null if it goes on. */
    private @Nullable Reply resolveCursor(List<Reply> replies) {
        resumeKey = null;
        for (Reply reply : replies) {
            String searchedUpTo = reply.field(LocalKeyReader.LAST_SCANNED_FIELD);
            byte[] key = searchedUpTo == null ? PartialScan.of(reply).lastScannedKey() : null;
            if (key != null) {
                unresolvedCursor = 0;
                resumeAfter(key);
                return null;
            }
            resumeKey = searchedUpTo == null ? resumeKey : KeyText.parse(searchedUpTo);
        }
        if (resumeKey != null) {
            return null;
        }
        if (!ScanCursor.mayStartAgain(unresolvedCursor)) {
            return Reply.error(ErrorCode.BAD_ARGUMENT, KeyScan.POSITION_LOST);
        }
        // Starting again returns keys twice, but skips none.
        unresolvedCursor = 0;
        pass++;
        return null;
    }

    private boolean isFull() {
        return found.size() >= limit || bytes >= bytesMax || foundBytes() >= memoryMax;
    }

    @Override
    long foundBytes() {
        return bytes + (long) KEY_OBJECT_BYTES * found.size();
    }

    @Override
    long partBytes() {
        if (query.deletes() || query.values()) {
            return query.values() ? PAGE_BYTES_MAX : 0;
        }
        long keys = Math.min(limit + SPARE_KEYS, LocalScanHandler.LIMIT_MAX);
        int longestKey = Limits.DEFAULT.keyBytesMax();
        return LocalKeyReader.keyBytesMax(keys) + longestKey;
    }

    private Comparator<byte[]> inOrder() {
        return query.backwards() ? (a, b) -> Arrays.compareUnsigned(b, a) : Arrays::compareUnsigned;
    }

    /**
     * Adds the keys that fit into the page.
     *
     * @param through the last key up to which all parts are complete; null if they are complete to the end
     * @return the key after which the next round or page resumes; null at the end
     */
    private byte @Nullable [] add(List<PartialScan> parts, byte @Nullable [] through) {
        Comparator<byte[]> order = inOrder();
        List<ListedKey> all = new ArrayList<>();
        for (PartialScan part : parts) {
            for (ListedKey key : part.keys()) {
                if (through == null || order.compare(key.key(), through) <= 0) {
                    all.add(key);
                }
            }
        }
        all.sort((a, b) -> order.compare(a.key(), b.key()));
        for (int i = 0; i < all.size(); i++) {
            if (isFull()) {
                return all.get(i - 1).key();
            }
            found.add(all.get(i));
            bytes += all.get(i).bytes();
        }
        return through;
    }

    private Reply page(byte @Nullable [] end) {
        if (query.deletes()) {
            return Reply.ok().with("deleted", deleted);
        }
        // A client that names no type expects a value for each key, and would take a collection for
        // an empty string.
        for (ListedKey listed : request.filter().type() != null ? List.<ListedKey>of() : found) {
            ValueType type = listed.collectionType();
            if (type == ValueType.STRING) {
                return Reply.error(
                        ErrorCode.TOO_LARGE,
                        KeyText.of(listed.key())
                                + " is longer than --max-value-bytes; scan for the type any, and read it with GETRANGE");
            }
            if (type != null) {
                return Reply.error(
                        ErrorCode.WRONG_TYPE,
                        KeyText.of(listed.key()) + " is a " + type.typeName()
                                + ", which has no string value; scan for the type string or any, or export"
                                + " with the version of kv that the servers run");
            }
        }
        Reply page = KeyPage.reply(found, request.output().packed());
        if (end == null) {
            return page;
        }
        return page.with(
                "cursor",
                CursorNumbers.hasNumericCursor(request)
                        ? KeyText.NUMERIC_CURSOR_PREFIX
                                + Long.toString(
                                        cursorNumbers.numberOf(request.database(), end, pass))
                        : KeyText.of(end));
    }

    @Override
    boolean endsEarly(long now) {
        return progressed && now - startedAt >= REDIS_PAGE_NANOS && isRedisPage();
    }

    private boolean isRedisPage() {
        return CursorNumbers.hasNumericCursor(request)
                && !request.header().hasTimeout()
                && !query.deletes()
                && limit <= PAGE_KEYS_MAX;
    }

    /** A page that times out has the keys found so far, maybe none, unless the client wants all keys at once. */
    @Override
    @Nullable
    Reply resultOnTimeout() {
        if (query.deletes()) {
            return mayHaveDeleted ? partlyDeleted(deleted) : null;
        }
        return progressed && limit <= PAGE_KEYS_MAX ? page(resumeKey) : null;
    }

    /** Returns the reply for several deletes. A refusal promises that nothing was deleted, so it must hold for all. */
    static Reply sumOfDeletes(List<Reply> replies) {
        long deleted = replies.stream()
                .mapToLong(reply -> reply.longField("deleted", 0))
                .sum();
        List<Reply> errors = replies.stream().filter(Reply::isError).toList();
        if (errors.isEmpty()) {
            return Reply.ok().with("deleted", deleted);
        }
        boolean isPartial = deleted > 0
                || errors.stream().anyMatch(error -> error.errorClass() == ErrorClass.UNKNOWN);
        return isPartial ? partlyDeleted(deleted) : errors.get(0);
    }

    private static Reply partlyDeleted(long deleted) {
        return Reply.error(
                        ErrorCode.TIMEOUT,
                        "timed out before all keys were deleted; some "
                                + (deleted == 0 ? "may be" : "are")
                                + " deleted. See the nodes with kv status, and repeat the request with a longer --timeout")
                .with("deleted", deleted);
    }
}
