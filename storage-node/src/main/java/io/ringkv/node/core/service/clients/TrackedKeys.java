package io.ringkv.node.core.service.clients;

import io.ringkv.hashing.Slots;
import io.ringkv.model.actor.Network;
import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.node.core.execution.buffer.WatchPosition;
import io.ringkv.node.core.execution.script.ReadKeys;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.protocol.Push;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * The primary's side of client-side caching: which nodes have clients that cache a key. Each is told once, when the key
 * changes. A read that follows the invalidation waits for the commit, so the invalidation need not.
 */
public final class TrackedKeys {
    /** Enough short keys to make space for a long one. */
    static final int DROPS_PER_KEY = 8;

    static final String WRITER_FIELD = "writer";

    private static final int ENTRY_BYTES = 256;

    /** Beyond this, keys are invalidated unseen, because reading them would stall the event loop. */
    private static final int LOOKUPS_MAX = 256;

    private record Readers(int database, Set<Long> connections) {}

    private final Network network;
    private final RoleTable roles;
    private final Rows rows;
    private final Runnable onTracked;
    private final Reservation memory;
    private final Consumer<Push> invalidateLocal;
    private final Set<PrimaryRole> usedRoles = new LinkedHashSet<>();
    private final Set<Long> connections = new LinkedHashSet<>();
    private Map<Key, Readers> byKey = new LinkedHashMap<>();

    /** @param invalidateLocal takes the pushes for this node's own clients */
    TrackedKeys(
            Network network,
            RoleTable roles,
            Rows rows,
            MemoryAccount account,
            Consumer<Push> invalidateLocal,
            Runnable onTracked) {
        this.rows = rows;
        this.onTracked = onTracked;
        this.network = network;
        this.roles = roles;
        this.memory = account.reservation(Purpose.TRACKED_KEYS);
        this.invalidateLocal = invalidateLocal;
    }

    public void track(long connection, int database, byte[] name) {
        int slot = Slots.of(database, name);
        PrimaryRole role = roles.of(slot);
        if (role == null) {
            send(connection, invalidation(database, name));
            return;
        }
        onTracked.run();
        usedRoles.add(role);
        connections.add(connection);
        byKey.computeIfAbsent(new Key(slot, name), any -> {
                    memory.add(ENTRY_BYTES + name.length);
                    return new Readers(database, new LinkedHashSet<>(2));
                })
                .connections
                .add(connection);
        shrink(DROPS_PER_KEY);
    }

    /** Tracks keys that have been read already, or invalidates them if they may have changed since. */
    void trackAfterRead(long connection, int database, List<ReadKeys.Read> reads) {
        int lookups = 0;
        for (ReadKeys.Read read : reads) {
            int slot = Slots.of(database, read.key());
            PrimaryRole role = roles.of(slot);
            boolean isCurrent = role != null && role.term() == read.position().term();
            if (role != null
                    && isCurrent
                    && role.lastSequence() != read.position().sequence()) {
                isCurrent = ++lookups <= LOOKUPS_MAX
                        && WatchPosition.isUnchanged(
                                role.slot().watermarks().purged(),
                                rows.find(new Key(slot, read.key())),
                                read.position());
            }
            if (isCurrent) {
                track(connection, database, read.key());
            } else {
                send(connection, invalidation(database, read.key()));
            }
        }
    }

    /** Invalidates up to this many of the oldest keys, while the memory budget needs their memory. */
    void shrink(int keysMax) {
        for (int i = 0; i < keysMax && memory.mustShrink(); i++) {
            keyChanged(byKey.keySet().iterator().next(), 0);
        }
    }

    /** @param writer the id of a client that is not told, and so keeps the key tracked; 0 for none */
    public void keyChanged(Key key, long writer) {
        Readers readers = byKey.isEmpty() ? null : byKey.get(key);
        if (readers == null) {
            return;
        }
        if (writer == 0) {
            byKey.remove(key);
            memory.release(ENTRY_BYTES + key.bytes().length);
        }
        Push push = invalidation(readers.database, key.bytes());
        readers.connections.forEach(connection ->
                send(connection, writer == 0 ? push : push.with(WRITER_FIELD, writer)));
    }

    private static Push invalidation(int database, byte[] key) {
        return Push.of(Push.INVALIDATE).with("db", database).withBlock(key);
    }

    private void send(long connection, Push push) {
        if (connection == OperationReplies.LOCAL) {
            invalidateLocal.accept(push);
        } else {
            network.push(connection, push);
        }
    }

    /** The next primary of a slot knows no readers, so they must drop what they have cached (rule K5). */
    public void viewAdopted() {
        if (usedRoles.stream().anyMatch(PrimaryRole::hasEnded)) {
            invalidateAll();
        }
    }

    void invalidateAll() {
        connections.forEach(connection -> send(connection, Push.of(Push.INVALIDATE)));
        connections.clear();
        usedRoles.clear();
        byKey = new LinkedHashMap<>();
        memory.releaseAll();
    }

    void retainConnections(LongPredicate isOpen) {
        connections.removeIf(
                connection -> connection != OperationReplies.LOCAL && !isOpen.test(connection));
    }
}
