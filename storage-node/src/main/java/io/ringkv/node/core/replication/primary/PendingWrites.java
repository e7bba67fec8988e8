package io.ringkv.node.core.replication.primary;

import io.ringkv.redis.request.Level;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The writes of one role that have versions and wait for replicas: a queue for one consistency level, in sequence
 * order, chained to the queues of other levels. A node has thousands of roles, so each further object per role would
 * cost a write a cache miss. Most roles never see a second level.
 */
final class PendingWrites {
    private static final class Link {
        final PendingWrite write;

        @Nullable
        Link next;

        Link(PendingWrite write) {
            this.write = write;
        }
    }

    private final Level level;
    private @Nullable Link first;
    private @Nullable Link last;
    private @Nullable PendingWrites nextLevel;

    PendingWrites(Level level) {
        this.level = level;
    }

    Level level() {
        return level;
    }

    /** Returns the next queue in the chain; null if no other level was ever used. */
    @Nullable
    PendingWrites nextLevel() {
        return nextLevel;
    }

    boolean isEmpty() {
        return first == null && (nextLevel == null || nextLevel.isEmpty());
    }

    /** Returns {@link Long#MAX_VALUE} if no write has that level. */
    long firstSequenceAt(Level wanted) {
        if (wanted != level) {
            return nextLevel == null ? Long.MAX_VALUE : nextLevel.firstSequenceAt(wanted);
        }
        // The row of a write may be followed by further records of its entry.
        return first == null
                ? Long.MAX_VALUE
                : Math.min(first.write.sequence(), first.write.version().sequence());
    }

    /** Adds a write of any level. A retried write may be older than others in the queue. */
    void add(PendingWrite write) {
        if (write.operation().level() != level) {
            nextLevel =
                    nextLevel == null ? new PendingWrites(write.operation().level()) : nextLevel;
            nextLevel.add(write);
            return;
        }
        Link link = new Link(write);
        Link before = lastThrough(write.sequence());
        if (before == null) {
            link.next = first;
            first = link;
        } else {
            link.next = before.next;
            before.next = link;
        }
        if (link.next == null) {
            last = link;
        }
    }

    private @Nullable Link lastThrough(long sequence) {
        if (last == null || last.write.sequence() <= sequence) {
            return last;
        }
        Link found = null;
        for (Link at = first; at != null && at.write.sequence() <= sequence; at = at.next) {
            found = at;
        }
        return found;
    }

    /** Removes the oldest write of this queue's level, unless it comes after this sequence. */
    @Nullable
    PendingWrite poll(long sequence) {
        Link oldest = first;
        if (oldest == null || oldest.write.sequence() > sequence) {
            return null;
        }
        first = oldest.next;
        if (first == null) {
            last = null;
        }
        return oldest.write;
    }

    void removeIf(Predicate<PendingWrite> condition) {
        for (PendingWrite write : removeAll()) {
            if (!condition.test(write)) {
                add(write);
            }
        }
    }

    List<PendingWrite> removeAll() {
        List<PendingWrite> all = new ArrayList<>();
        for (PendingWrites queue = this; queue != null; queue = queue.nextLevel) {
            for (Link at = queue.first; at != null; at = at.next) {
                all.add(at.write);
            }
            queue.first = null;
            queue.last = null;
        }
        return all;
    }
}
