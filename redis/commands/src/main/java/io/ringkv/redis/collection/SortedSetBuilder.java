package io.ringkv.redis.collection;

import io.ringkv.redis.tree.Head;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;

/** Fills a new sorted set. The first elements are sorted in memory and stored a page at a time, which is several times as fast. */
public final class SortedSetBuilder {
    private static final int BUFFERED_BYTES_MAX = 4 << 20;
    private static final int ELEMENT_BYTES = 160;

    private final Head head;
    private final SortedSetValue set;
    private final Map<ByteString, ScoredMember> buffered = new LinkedHashMap<>();
    private long bufferedBytes;

    public SortedSetBuilder(Head empty) {
        this.head = empty;
        this.set = new SortedSetValue(empty);
    }

    public void add(byte[] member, double score) {
        add(member, score, (old, next) -> next);
    }

    /** @param aggregate combines an earlier score of the member with this one */
    public void add(byte[] member, double score, DoubleBinaryOperator aggregate) {
        if (set.size() > 0) {
            set.update(member, old -> old == null ? score : aggregate.applyAsDouble(old, score));
            return;
        }
        long bytes = ELEMENT_BYTES + 2L * member.length;
        head.reserve(bytes);
        buffered.merge(
                new ByteString(member),
                new ScoredMember(member, score),
                (old, next) ->
                        new ScoredMember(member, aggregate.applyAsDouble(old.score(), score)));
        bufferedBytes += bytes;
        if (bufferedBytes > BUFFERED_BYTES_MAX) {
            store();
        }
    }

    private void store() {
        if (!buffered.isEmpty()) {
            set.load(buffered.values());
            buffered.clear();
        }
    }

    public SortedSetValue build() {
        store();
        return set;
    }

    /** Like {@link #build}, for a temporary set that is only read by rank, and so needs no index of its members. */
    public SortedSetValue buildForRanges() {
        if (!buffered.isEmpty()) {
            set.loadOrder(buffered.values());
        }
        return set;
    }
}
