package io.ringkv.node.core.execution.buffer;

import io.ringkv.protocol.keys.KeyRange;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/** Lists stored keys together with those that are written but not stored yet. */
public final class KeyMerge {
    private KeyMerge() {}

    /**
     * Passes on each key of the range once, in order, until the action returns false.
     *
     * @param storedFrom see {@link NewestRows#keysFrom}
     */
    public static void forEach(
            KeyRange range,
            Collection<byte[]> written,
            Function<byte[], List<byte[]>> storedFrom,
            Predicate<byte[]> action) {
        NavigableSet<byte[]> queue = new TreeSet<>(Arrays::compareUnsigned);
        written.stream().filter(range::contains).forEach(queue::add);
        byte[] next = range.from();
        boolean hasMore = true;
        while (hasMore) {
            List<byte[]> stored = storedFrom.apply(next);
            stored.stream().filter(range::contains).forEach(queue::add);
            byte[] last = stored.isEmpty() ? next : stored.get(stored.size() - 1);
            hasMore = !stored.isEmpty() && range.contains(last);
            NavigableSet<byte[]> complete = hasMore ? queue.headSet(last, true) : queue;
            for (byte[] key : complete) {
                if (!action.test(key)) {
                    return;
                }
            }
            complete.clear();
            next = Arrays.copyOf(last, last.length + 1);
        }
    }
}
