package io.ringkv.node.core.execution.buffer;

import io.ringkv.model.keys.KeyRange;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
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
        Queue<byte[]> pending = new PriorityQueue<>(Arrays::compareUnsigned);
        written.stream().filter(range::contains).forEach(pending::add);
        Iterator<byte[]> page = Collections.emptyIterator();
        for (byte[] next = range.from(); ; ) {
            page = page.hasNext() ? page : storedFrom.apply(next).iterator();
            byte[] stored = page.hasNext() ? page.next() : null;
            byte[] bound = stored != null && range.contains(stored) ? stored : null;
            while (!pending.isEmpty()
                    && (bound == null || Arrays.compareUnsigned(pending.element(), bound) <= 0)) {
                byte[] key = pending.remove();
                if (!Arrays.equals(key, bound) && !action.test(key)) {
                    return;
                }
            }
            if (bound == null || !action.test(bound)) {
                return;
            }
            next = page.hasNext() ? next : Arrays.copyOf(bound, bound.length + 1);
        }
    }
}
