package io.ringkv.node.core.service.blocking;

import io.ringkv.model.memory.Reservation;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.collection.ListValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.wire.RespException;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers since which transaction the next elements of busy lists have been there. A pop that takes an old element sees
 * nothing of the transactions that have only pushed behind it, so they need not make its {@link RoundCheck round} fail.
 * The producers of a job queue would otherwise turn every pop into a transaction.
 */
final class ListFronts {
    private static final int ELEMENTS_MAX = 128;
    private static final int FRONT_BYTES = 64 * ELEMENTS_MAX;
    private static final int FRONTS_MAX = 128;
    private static final int READ_BYTES_MAX = 64 << 10;
    private static final long IDLE_NANOS = 5_000_000_000L;

    /** @param commit the slot's last transaction when the element was first seen */
    private record Element(long hash, Version commit) {}

    private static final class Front {
        final Deque<Element> elements = new ArrayDeque<>();
        long listSize;
        long usedAt;
    }

    private final Map<Key, Front> byKey = new LinkedHashMap<>();
    private final Reservation memory;

    ListFronts(Reservation memory) {
        this.memory = memory;
    }

    boolean has(Key key) {
        return byKey.containsKey(key);
    }

    /** Decides whether an attempt whose key has an element may take it. If the key {@link #has} a front, each must pass here. */
    boolean admit(long now, Operation attempt, PrimaryRole role, Keyspace keys)
            throws RespException {

        boolean isCurrent = RoundCheck.holds(attempt, role);
        Args args = attempt.command().args();
        boolean fromRight = args.name().equals("brpop");
        if (args.keys().size() > 1 || !fromRight && !args.name().equals("blpop")) {
            return isCurrent;
        }
        Front front = byKey.get(attempt.key());
        if (front == null) {
            // An attempt that names no transaction only probes the key.
            if (isCurrent
                    || attempt.waiter().since() == null
                    || byKey.size() == FRONTS_MAX
                    || !memory.tryAdd(FRONT_BYTES)) {
                return isCurrent;
            }
            front = new Front();
            byKey.put(attempt.key(), front);
        }
        front.usedAt = isCurrent ? front.usedAt : now;
        refresh(front, keys.openList(attempt.key().bytes()), fromRight, role.lastCommit());
        Version known = attempt.waiter().since();
        if (!isCurrent && (known == null || front.elements.element().commit.compareTo(known) > 0)) {
            return false;
        }
        front.elements.remove();
        front.listSize--;
        return true;
    }

    /** Afterwards the front starts with the list's next element. */
    private static void refresh(Front front, ListValue list, boolean fromRight, Version commit) {
        long size = list.size();
        Element next = front.elements.peek();
        if (next != null
                && (next.commit.term() != commit.term()
                        || next.hash != hashOf(list.get(fromRight ? size - 1 : 0)))) {
            front.elements.clear();
        }
        front.listSize = size;
        long bytes = 0;
        for (int i = front.elements.size();
                i < Math.min(size, ELEMENTS_MAX) && bytes < READ_BYTES_MAX;
                i++) {
            byte[] element = list.get(fromRight ? size - 1 - i : i);
            front.elements.add(new Element(hashOf(element), commit));
            bytes += element.length;
        }
    }

    private static long hashOf(byte[] element) {
        return new Key(0, element).hash();
    }

    /** Forgets the front of a list that something else has shortened, because an equal element may be pushed next. */
    void keyChanged(Key key, Row row) {
        Front front = byKey.isEmpty() ? null : byKey.get(key);
        if (front != null) {
            long size = row.type() == ValueType.LIST ? Head.sizeOf(row) : 0;
            if (size < front.listSize) {
                front.elements.clear();
            }
            front.listSize = size;
        }
    }

    void clear() {
        byKey.values().forEach(front -> front.elements.clear());
    }

    void tick(long now) {
        int before = byKey.size();
        byKey.values().removeIf(front -> now - front.usedAt > IDLE_NANOS);
        memory.release((long) FRONT_BYTES * (before - byKey.size()));
    }
}
