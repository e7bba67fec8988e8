package io.ringkv.redis.collection;

import io.ringkv.protocol.record.Bytes;
import io.ringkv.redis.tree.Entry;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.tree.PageId;
import io.ringkv.redis.tree.Steps;
import io.ringkv.redis.tree.Tree;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A sorted set: a tree whose keys are {@code score 8 | member}, and a {@link HashIndex} from members to scores. The
 * index is built when the first tree outgrows its root. Ranges of ranks exclude their end.
 */
public final class SortedSetValue {
    private static final int SCORE_BYTES = Long.BYTES;

    /** Up to this size, one row without an index is faster than pages with one. */
    private static final int SMALL_PAGES_MAX = 4;

    @FunctionalInterface
    public interface NewScore {
        /** Gets null for a missing member, and returns null to change nothing. */
        @Nullable
        Double after(@Nullable Double old);
    }

    private final Tree byScore;
    private final HashIndex byMember;

    public SortedSetValue(Head head) {
        byScore = head.tree(0).pagedAbove(SMALL_PAGES_MAX);
        byMember = new HashIndex(head.tree(1));
    }

    public long size() {
        return byScore.size();
    }

    private boolean isIndexed() {
        return byMember.tree().size() > 0;
    }

    public @Nullable Double score(byte[] member) {
        if (isIndexed()) {
            return decodeIfPresent(byMember.get(member));
        }
        int rank = byScore.findInRoot(SCORE_BYTES, member);
        return rank < 0 ? null : at(rank).score();
    }

    /** Adds a member or changes its score, and returns the previous one. */
    public @Nullable Double update(byte[] member, NewScore newScore) {
        if (isIndexed()) {
            return decodeIfPresent(
                    byMember.update(member, old -> move(member, decodeIfPresent(old), newScore)));
        }
        Double old = score(member);
        if (move(member, old, newScore) != null) {
            indexIfPaged();
        }
        return old;
    }

    /** Returns the member's new value in the index; null if its score stays. */
    private byte @Nullable [] move(byte[] member, @Nullable Double old, NewScore newScore) {
        Double score = newScore.after(old);
        if (score == null || old != null && old.doubleValue() == score.doubleValue()) {
            return null;
        }
        if (old != null) {
            byScore.remove(key(old, member));
        }
        byScore.put(key(score, member), Entry.empty());
        return key(score, Entry.empty());
    }

    /** Fills an empty set. */
    void load(Collection<ScoredMember> elements) {
        loadOrder(elements);
        indexIfPaged();
    }

    /** Like {@link #load}, for a set that is afterwards only read by rank. */
    void loadOrder(Collection<ScoredMember> elements) {
        List<Entry> entries = new ArrayList<>(elements.size());
        elements.forEach(
                each -> entries.add(new Entry(key(each.score(), each.member()), Entry.empty())));
        byScore.load(entries);
    }

    private void indexIfPaged() {
        if (isIndexed() || !byScore.isPaged()) {
            return;
        }
        byMember.load(Iterables.map(
                range(0, size(), false),
                each -> new Entry(each.member(), key(each.score(), Entry.empty()))));
    }

    /** Returns whether the member existed. */
    public boolean remove(byte[] member) {
        Double score = isIndexed() ? decodeIfPresent(byMember.remove(member)) : score(member);
        if (score != null) {
            byScore.remove(key(score, member));
            indexIfPaged();
        }
        return score != null;
    }

    public void removeRange(long from, long to) {
        if (to - from == size()) {
            byMember.tree().removeRange(0, byMember.tree().size());
        } else if (isIndexed()) {
            range(from, to, false).forEach(each -> byMember.remove(each.member()));
        }
        byScore.removeRange(from, to);
        indexIfPaged();
    }

    /** Returns the number of elements before this one, which need not exist. */
    public long rank(double score, byte[] member) {
        return byScore.rank(key(score, member));
    }

    /** Returns the number of elements with a lower score, or with a score that is not higher. */
    public long countBelow(double score, boolean orEqual) {
        byte[] key = key(score, Entry.empty());
        if (orEqual) {
            Bytes.putLong(key, 0, Bytes.getLong(key, 0) + 1);
        }
        return byScore.rank(key);
    }

    /** Returns the number of members that sort before this name. As in Redis, names must ascend with the scores. */
    public long countNamesBelow(byte[] name) {
        double lowest = at(0).score();
        if (lowest == at(size() - 1).score()) {
            return rank(lowest, name);
        }
        long low = 0;
        long high = size();
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (Arrays.compareUnsigned(at(middle).member(), name) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    public ScoredMember at(long rank) {
        return byScore.at(rank, SortedSetValue::decode);
    }

    public Iterable<ScoredMember> range(long from, long to, boolean backwards) {
        return byScore.range(from, to, backwards, SortedSetValue::decode);
    }

    /** Passes on about {@code count} elements, or all of a small set. Returns the next cursor; 0 at the end. */
    public long scan(long cursor, long count, Consumer<ScoredMember> visitor) {
        if (isIndexed()) {
            return byMember.scan(
                    cursor,
                    count,
                    entry -> visitor.accept(
                            new ScoredMember(entry.key(), decodeScore(entry.value(), 0))));
        }
        range(0, size(), false).forEach(visitor);
        return 0;
    }

    /** Passes on each member that differs from an older version, with its score or null. Both versions must have pages. */
    Steps changesSince(
            SortedSetValue older,
            Predicate<PageId> isUnchanged,
            BiConsumer<byte[], @Nullable Double> listener) {
        return byMember.changesSince(
                older.byMember,
                isUnchanged,
                (member, old, score) -> listener.accept(member, decodeIfPresent(score)));
    }

    /** Encodes the score so that the order of the bytes is that of the numbers. Adding 0.0 turns -0.0 into 0.0. */
    private static byte[] key(double score, byte[] member) {
        long bits = Double.doubleToLongBits(score + 0.0);
        byte[] key = new byte[SCORE_BYTES + member.length];
        Bytes.putLong(key, 0, bits < 0 ? ~bits : bits | Long.MIN_VALUE);
        System.arraycopy(member, 0, key, SCORE_BYTES, member.length);
        return key;
    }

    private static @Nullable Double decodeIfPresent(byte @Nullable [] score) {
        return score == null ? null : decodeScore(score, 0);
    }

    private static double decodeScore(byte[] bytes, int at) {
        long bits = Bytes.getLong(bytes, at);
        return Double.longBitsToDouble(bits < 0 ? bits & Long.MAX_VALUE : ~bits);
    }

    private static ScoredMember decode(
            byte[] page, int keyFrom, int keyTo, int valueFrom, int valueTo) {
        return new ScoredMember(
                Arrays.copyOfRange(page, keyFrom + SCORE_BYTES, keyTo), decodeScore(page, keyFrom));
    }
}
