package io.ringkv.node.core.request.retry;

import io.ringkv.model.memory.Reservation;
import io.ringkv.model.record.CachedReply;
import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The cached replies to the requests of one session, in the order in which they were added. Nearly all are released without
 * having been needed, so they are indexed only when a retry arrives.
 */
final class SessionReplies {

    /** The objects of an entry, without the blocks of its reply. */
    private static final int ENTRY_BYTES = 128;

    /**
     * @param state identifies the slot and its content; see {@link ReplyCache}
     * @param logged the bytes of its {@link CachedReply}, if it has been replicated with an entry of the slot's log
     * @param unlogged otherwise, the reply to a request that has written nothing
     */
    record Entry(
            long number,
            long client,
            long state,
            boolean isPipelined,
            byte @Nullable [] logged,
            @Nullable Reply unlogged,
            long bytes) {}

    private record Pipeline(long client, long state) {}

    final long id;

    /** Whether the session has been used since the last tick. */
    boolean isUsed = true;

    private final Reservation memory;
    private final Map<Pipeline, NavigableMap<Long, byte[]>> index = new LinkedHashMap<>();
    private List<Entry> entries = new ArrayList<>();
    private int indexed;
    private long lastUsedAt;
    private long bytes;
    private Released released;

    SessionReplies(long id, Reservation memory) {
        this.id = id;
        this.memory = memory;
        this.released = Released.allThrough(id, 0);
    }

    List<Entry> entries() {
        return entries;
    }

    long bytes() {
        return bytes;
    }

    Released released() {
        return released;
    }

    /** Call this in every tick. */
    long idleNanos(long now) {
        lastUsedAt = isUsed ? now : lastUsedAt;
        isUsed = false;
        return now - lastUsedAt;
    }

    void addLogged(CachedReply cached, long state) {
        add(new Entry(
                cached.number(),
                cached.client(),
                state,
                false,
                cached.bytes(),
                null,
                ENTRY_BYTES + (long) cached.bytes().length));
    }

    void addUnlogged(Attempt attempt, long state, Reply reply) {
        long size = ENTRY_BYTES + reply.blockBytes();
        if (memory.admits(size)) {
            add(new Entry(
                    attempt.number(),
                    attempt.client(),
                    state,
                    attempt.isPipelined(),
                    null,
                    reply,
                    size));
        }
    }

    private void add(Entry entry) {
        if (!released.contains(entry.number)) {
            entries.add(entry);
            bytes += entry.bytes;
            memory.add(entry.bytes);
        }
    }

    /** Returns the entries between a write and the previous write of its pipeline, newest first. */
    List<Entry> unloggedBefore(Attempt write, long state, boolean inAnySlot) {
        List<Entry> found = new ArrayList<>();
        long before = write.number();
        boolean hasPredecessor = write.isPipelined();
        for (int i = entries.size() - 1; i >= 0 && hasPredecessor; i--) {
            Entry entry = entries.get(i);
            if ((inAnySlot || entry.state == state)
                    && entry.client == write.client()
                    && entry.number < before) {
                before = entry.number;
                hasPredecessor = entry.isPipelined;
                if (entry.unlogged != null) {
                    found.add(entry);
                }
            }
        }
        return found;
    }

    /** Returns the number of the client's request that was executed last; 0 if none has an entry. */
    long lastExecutedOf(long client) {
        for (int i = entries.size() - 1; i >= 0; i--) {
            if (entries.get(i).client == client) {
                return entries.get(i).number;
            }
        }
        return 0;
    }

    /** Returns the logged reply to this request, or else to the next one of its pipeline that has one, by number. */
    Map.@Nullable Entry<Long, byte[]> firstLoggedFrom(Attempt retry, long state) {
        for (; indexed < entries.size(); indexed++) {
            Entry entry = entries.get(indexed);
            byte[] reply = entry.logged;
            if (reply != null) {
                index.computeIfAbsent(
                                new Pipeline(entry.client, entry.state), any -> new TreeMap<>())
                        .put(entry.number, reply);
            }
        }
        NavigableMap<Long, byte[]> pipeline = index.get(new Pipeline(retry.client(), state));
        return pipeline == null ? null : pipeline.ceilingEntry(retry.number());
    }

    void release(Released more) {
        released = released.union(more);
        removeIf(entry -> released.contains(entry.number));
    }

    void releaseAll() {
        release(Released.allThrough(
                id, entries.stream().mapToLong(Entry::number).max().orElse(0)));
    }

    void removeIf(Predicate<Entry> condition) {
        List<Entry> kept = new ArrayList<>(entries.size());
        long keptBytes = 0;
        for (Entry entry : entries) {
            if (!condition.test(entry)) {
                kept.add(entry);
                keptBytes += entry.bytes;
            }
        }
        memory.release(bytes - keptBytes);
        entries = kept;
        bytes = keptBytes;
        index.clear();
        indexed = 0;
    }
}
