package io.ringkv.node.core.service.blocking;

import io.ringkv.hashing.Slots;
import io.ringkv.model.actor.Network;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.RowKeyStore;
import io.ringkv.node.core.execution.serving.RequestPath;
import io.ringkv.node.core.execution.write.WaitedKeys;
import io.ringkv.node.core.execution.write.WaiterGate;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.request.model.LastCommits;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Blocking;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.tree.DamagedCollectionException;
import io.ringkv.redis.wire.RespException;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * The primary's side of blocking commands: the clients of all nodes that wait for its keys, oldest first. For each element,
 * it wakes one client and reserves the element against younger ones. It never pops by itself (rule K1). A client leaves the
 * queues only by its own attempt or cancellation, with a wake-up, or with its node's connection (rule K2).
 */
public final class WaitQueues implements WaiterGate {
    /** A node that has not used a reservation after this time loses all its places, so that it delays the others only once. */
    private static final long RESERVATION_NANOS = 500_000_000L;

    private static final long POLL_NANOS = 100_000_000L;

    private record WaiterId(long connection, long id) {}

    private static final class Entry {
        final WaiterId waiter;
        final long ticket;
        final long bytes;
        final List<Queue> queues = new ArrayList<>(1);

        @Nullable
        Queue reservedIn;

        long reservedUntil;

        Entry(WaiterId waiter, long ticket, long bytes) {
            this.waiter = waiter;
            this.ticket = ticket;
            this.bytes = bytes;
        }
    }

    private static final Comparator<Entry> OLDEST_FIRST = Comparator.<Entry>comparingLong(
                    entry -> entry.ticket)
            .thenComparingLong(entry -> entry.waiter.connection)
            .thenComparingLong(entry -> entry.waiter.id);

    /** The clients that need the same from one key. */
    private static final class Queue {
        final Key key;
        final Blocking.Need need;
        final PrimaryRole role;
        final NavigableSet<Entry> sleeping = new TreeSet<>(OLDEST_FIRST);
        int reserved;

        Queue(Key key, Blocking.Need need, PrimaryRole role) {
            this.key = key;
            this.need = need;
            this.role = role;
        }
    }

    private final NodeConfig config;
    private final Reservation memory;
    private final ListFronts fronts;
    private final Network network;
    private final RoleTable roles;
    private final RequestPath requests;
    private final OperationReplies replies;
    private final ClusterClock clock;
    private final LongPredicate isOpen;
    private final Consumer<Push> wakeLocal;
    private final Map<Key, Map<Blocking.Need, Queue>> byKey = new LinkedHashMap<>();
    private final Map<WaiterId, Entry> entries = new LinkedHashMap<>();
    private final Set<Entry> reservations = new LinkedHashSet<>();
    private final Set<Key> changed = new LinkedHashSet<>();

    /** The keys for which some need {@linkplain Blocking.Need#dependsOnTime depends on time}. */
    private final Set<Key> polled = new LinkedHashSet<>();

    private long polledAt;
    private long lastTicket;

    /**
     * @param isOpen whether a connection is another node's current one
     * @param wakeLocal wakes a waiter of this node
     */
    public WaitQueues(
            NodeConfig config,
            NodePorts ports,
            RoleTable roles,
            RequestPath requests,
            OperationReplies replies,
            ClusterClock clock,
            LongPredicate isOpen,
            Consumer<Push> wakeLocal) {
        this.config = config;
        this.network = ports.network();
        this.memory = ports.memory().reservation(Purpose.BLOCKED_CLIENTS);
        this.fronts = new ListFronts(memory);
        this.roles = roles;
        this.requests = requests;
        this.replies = replies;
        this.clock = clock;
        this.isOpen = isOpen;
        this.wakeLocal = wakeLocal;
    }

    /** Admits the attempt if a key has something that is not reserved for older clients, or else queues it, in one step. */
    @Override
    public Admission admit(long now, Operation attempt, PrimaryRole role) {
        WaiterId waiter = new WaiterId(attempt.connection(), attempt.waiter().id());
        if (!isReachable(waiter)) {
            replies.unavailable(
                    attempt, "the connection of the client's node has closed; nothing was applied");
            return Admission.ANSWERED;
        }
        if (waiter.id == 0) {
            return runUnlessTorn(attempt, role);
        }
        Args args = attempt.command().args();
        List<Queue> wanted = new ArrayList<>(1);
        WaitedKeys read;
        Args resolved;
        try {
            read = requests.writes.evaluations.waitedKeys(now, attempt, role);
            Keyspace keys = read.keys();
            Blocking blocking = Objects.requireNonNull(args.command().blocking());
            resolved = blocking.resolve(args, keys);
            List<byte[]> waited = blocking.waitedKeys(resolved);
            for (int i = 0; i < waited.size(); i++) {
                int slot = Slots.of(attempt.request().database(), waited.get(i));
                PrimaryRole ofKey = roles.of(slot);
                if (ofKey == null) {
                    return Admission.CONFLICT;
                }
                wanted.add(
                        new Queue(new Key(slot, waited.get(i)), blocking.need(resolved, i), ofKey));
            }
            boolean mayTake = mayTake(now, waiter, wanted, keys);
            if (mayTake && !fronts.admit(now, attempt, role, keys)) {
                // The client keeps its reservation while it checks its other keys again.
                requests.reads.add(attempt, role, 0, Reply.conflict());
                return Admission.ANSWERED;
            }
            cancel(waiter.connection, waiter.id);
            if (mayTake) {
                return Admission.RUN;
            }
        } catch (RespException | DamagedCollectionException e) {
            // The command itself reports the error.
            cancel(waiter.connection, waiter.id);
            return runUnlessTorn(attempt, role);
        } catch (StoppedException e) {
            return Admission.CONFLICT;
        }
        if (!memory.admits(Waiter.bytesOf(args))) {
            replies.complete(attempt, memory.refuse());
            return Admission.ANSWERED;
        }
        Reply queued = Reply.notFound().with("ticket", enqueue(now, waiter, attempt, wanted));
        read.reply(
                attempt,
                role,
                resolved.equals(args)
                        ? queued
                        : queued.withBlock(RespArray.encode(resolved.words())));
        return Admission.ANSWERED;
    }

    @Override
    public boolean isUncontended(Operation attempt) {
        for (byte[] key : byKey.isEmpty() ? List.<byte[]>of() : attempt.action().keys()) {
            if (byKey.containsKey(new Key(attempt.slot(), key))) {
                return false;
            }
        }
        return !attempt.request().route().reportsLastCommit()
                && !fronts.has(attempt.key())
                && isReachable(
                        new WaiterId(attempt.connection(), attempt.waiter().id()));
    }

    private static Admission runUnlessTorn(Operation attempt, PrimaryRole role) {
        return RoundCheck.holds(attempt, role) ? Admission.RUN : Admission.CONFLICT;
    }

    private static Keyspace keyspace(OperationRows rows) {
        return new Keyspace(new RowKeyStore(rows, () -> false, 0));
    }

    private boolean mayTake(long now, WaiterId waiter, List<Queue> wanted, Keyspace keys)
            throws RespException {
        // Older clients get the elements of this turn first.
        wanted.stream()
                .map(queue -> queue.key)
                .filter(changed::remove)
                .toList()
                .forEach(key -> reserve(now, key));
        Entry earlier = entries.get(waiter);
        Queue reservedIn = earlier == null ? null : earlier.reservedIn;
        for (Queue each : wanted) {
            Queue existing =
                    byKey.getOrDefault(each.key, Collections.emptyMap()).get(each.need);
            int reservedForOthers =
                    existing == null || existing.equals(reservedIn) ? 0 : existing.reserved;
            if (each.need.available(keys, each.key.bytes()) > reservedForOthers) {
                return true;
            }
        }
        return false;
    }

    /** Returns the ticket. It is derived from the clock, so that it keeps the client's place at the next primary. */
    private long enqueue(long now, WaiterId waiter, Operation attempt, List<Queue> wanted) {
        long ticket = attempt.waiter().ticket();
        if (ticket == 0) {
            lastTicket = Math.max(lastTicket + 1, clock.millis(now) * 1_000);
            ticket = lastTicket;
        }
        Entry entry = new Entry(waiter, ticket, Waiter.bytesOf(attempt.command().args()));
        for (Queue each : wanted) {
            Queue queue = byKey.computeIfAbsent(each.key, any -> new LinkedHashMap<>(2))
                    .computeIfAbsent(each.need, any -> each);
            if (queue.sleeping.add(entry)) {
                entry.queues.add(queue);
            }
            if (each.need.dependsOnTime()) {
                polledAt = polled.isEmpty() ? now : polledAt;
                polled.add(each.key);
            }
        }
        entries.put(waiter, entry);
        memory.add(entry.bytes);
        return ticket;
    }

    int keyCount() {
        return byKey.size();
    }

    public void cancel(long connection, long id) {
        Entry entry = entries.remove(new WaiterId(connection, id));
        if (entry == null) {
            return;
        }
        memory.release(entry.bytes);
        if (entry.reservedIn != null) {
            reservations.remove(entry);
            entry.reservedIn.reserved--;
            changed.add(entry.reservedIn.key);
        }
        for (Queue queue : entry.queues) {
            queue.sleeping.remove(entry);
            Map<Blocking.Need, Queue> queues = byKey.get(queue.key);
            if (queues != null
                    && queue.sleeping.isEmpty()
                    && queue.reserved == 0
                    && queues.remove(queue.need, queue)
                    && queues.isEmpty()) {
                byKey.remove(queue.key);
                polled.remove(queue.key);
            }
        }
    }

    public void keyChanged(Key key, Row row) {
        fronts.keyChanged(key, row);
        if (!byKey.isEmpty() && byKey.containsKey(key)) {
            changed.add(key);
        }
    }

    public void allKeysChanged() {
        fronts.clear();
        changed.addAll(byKey.keySet());
    }

    public boolean hasPendingWork() {
        return !changed.isEmpty();
    }

    /** Wakes clients for the keys that have changed. Their pops follow the change in the log, so it need not be committed. */
    public void wakeForChanges(long now) {
        while (!changed.isEmpty()) {
            Key key = changed.iterator().next();
            changed.remove(key);
            reserve(now, key);
        }
    }

    private void reserve(long now, Key key) {
        for (Queue queue :
                List.copyOf(byKey.getOrDefault(key, Collections.emptyMap()).values())) {
            long available = queue.sleeping.isEmpty() ? 0 : available(now, queue);
            while (queue.reserved < available && !queue.sleeping.isEmpty()) {
                Entry oldest = queue.sleeping.first();
                oldest.queues.forEach(each -> each.sleeping.remove(oldest));
                oldest.reservedIn = queue;
                oldest.reservedUntil = now + RESERVATION_NANOS;
                queue.reserved++;
                reservations.add(oldest);
                wake(oldest);
            }
        }
    }

    private long available(long now, Queue queue) {
        try {
            return queue.need.available(
                    keyspace(requests.writes.evaluations.peek(now, queue.role)), queue.key.bytes());
        } catch (RespException e) {
            return queue.need.failsWaiters() ? Long.MAX_VALUE : 0;
        } catch (DamagedCollectionException e) {
            // The attempts of the clients report it.
            return Long.MAX_VALUE;
        }
    }

    /** Names the slot's last transaction, which may be the cause, so that the next attempt does not conflict with it. */
    private void wake(Entry entry) {
        Push wake = Push.of(Push.WAKE)
                .with("id", entry.waiter.id)
                .with(LastCommits.FIELD, entry.queues.get(0).role.lastCommit().toString());
        if (entry.waiter.connection == OperationReplies.LOCAL) {
            wakeLocal.accept(wake);
        } else {
            network.push(entry.waiter.connection, wake);
        }
    }

    private void dropWithWake(Predicate<Entry> condition) {
        for (Entry entry : entries.values().stream().filter(condition).toList()) {
            cancel(entry.waiter.connection, entry.waiter.id);
            wake(entry);
        }
    }

    public void tick(long now) {
        fronts.tick(now);
        if (!polled.isEmpty() && now - polledAt >= POLL_NANOS) {
            polledAt = now;
            changed.addAll(polled);
        }
        while (!reservations.isEmpty() && reservations.iterator().next().reservedUntil <= now) {
            Entry late = reservations.iterator().next();
            boolean isLocal = late.waiter.connection == OperationReplies.LOCAL;
            if (isLocal) {
                cancel(late.waiter.connection, late.waiter.id);
            } else {
                dropWithWake(entry -> entry.waiter.connection == late.waiter.connection);
            }
        }
    }

    /** Sends the clients of the slots whose terms have ended to their next primaries. */
    public void viewAdopted() {
        if (config.rules().isEnabled(Rule.K2)) {
            dropWithWake(entry -> entry.queues.stream().anyMatch(queue -> queue.role.hasEnded()));
        }
    }

    /** Drops the clients of connections that were closed or replaced. Their nodes try again by themselves. */
    public void peersChanged() {
        entries.keySet().stream()
                .filter(waiter -> !isReachable(waiter))
                .toList()
                .forEach(waiter -> cancel(waiter.connection, waiter.id));
    }

    private boolean isReachable(WaiterId waiter) {
        return waiter.connection == OperationReplies.LOCAL || isOpen.test(waiter.connection);
    }
}
