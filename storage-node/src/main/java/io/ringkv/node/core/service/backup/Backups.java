package io.ringkv.node.core.service.backup;

import io.ringkv.model.access.Catalog;
import io.ringkv.model.access.upgrade.OlderBackups;
import io.ringkv.model.actor.Network;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.execution.context.ClusterLinks;
import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.execution.serving.RequestPath;
import io.ringkv.node.core.replication.recovery.PrimaryRoles;
import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.node.core.service.scan.MultiSlotReadBarrier;
import io.ringkv.node.core.service.turn.Service;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Handles {@code BACKUP}. A client sends BEGIN to any node. That node has all primaries snapshot their rows at one
 * consistent point in time, and the client then reads each primary's snapshot.
 */
public final class Backups implements Service {
    /** The field of a first page that lists the node's shards with a part of the backup, unless that is only the first. */
    public static final String SHARDS = "shards";

    private static final int PENDING_MAX = 16;

    private static final long RETRY_PAUSE_NANOS = 200_000_000L;
    private static final long TIMEOUT_NANOS_MAX = 60_000_000_000L;

    private record Wanted(
            String target, long format, long deadline, BiConsumer<Reply, List<byte[]>> onResult) {}

    private record PendingBackup(BackupSnapshotProtocol snapshot, Wanted wanted) {}

    private record Retry(long dueAt, Wanted wanted) {}

    private final Network network;
    private final ClusterClock clock;
    private final RandomGenerator random;
    private final Supplier<Catalog> catalog;
    private final MultiSlotReadBarrier readBarrier;
    private final NodeSnapshots snapshots = new NodeSnapshots();
    private final SnapshotParticipant participant;
    private final Primaries primaries;
    private final List<PendingBackup> pending = new ArrayList<>();
    private final Deque<Retry> retries = new ArrayDeque<>();

    /** @param catalog returns the current users, which are part of a backup */
    public Backups(
            NodeConfig config,
            Network network,
            ClusterLinks cluster,
            PrimaryRoles roles,
            LocalSlots storage,
            RequestPath requests,
            RandomGenerator random,
            Supplier<Catalog> catalog,
            SnapshotListener listener) {
        this.clock = cluster.clock();
        DurableView views = cluster.views();
        this.network = network;
        this.random = random;
        this.catalog = catalog;
        readBarrier = new MultiSlotReadBarrier(
                config.id(), views, roles, storage.roles(), requests.reads);
        participant = new SnapshotParticipant(
                config, views, roles, storage.rows(), requests, readBarrier, snapshots, listener);
        primaries = new Primaries(config, views, cluster.peers(), participant::request);
    }

    public void request(long now, long connection, long sequence, Request request) {
        if (request.has(Option.FORWARDED)) {
            participant.request(
                    now, request, reply -> network.sendReply(connection, sequence, reply));
        } else if (request.argument(0).toUpperCase(Locale.ROOT).equals("BEGIN")) {
            begin(
                    now,
                    request,
                    "",
                    (reply, blocks) -> network.sendReply(connection, sequence, reply));
        } else {
            network.sendReply(connection, sequence, snapshots.handleRead(now, connection, request));
        }
    }

    /**
     * Takes a snapshot on all primaries. An attempt fails while slots move, and is repeated within the request's timeout.
     *
     * @param target the kind of Redis that is to get the later writes too; empty for a plain backup
     * @param onResult takes the reply for the client, and the blocks of the primaries' {@link SnapshotListener}s
     */
    public void begin(
            long now, Request request, String target, BiConsumer<Reply, List<byte[]>> onResult) {
        if (pending.size() + retries.size() >= PENDING_MAX) {
            onResult.accept(
                    Reply.error(
                                    ErrorCode.OVERLOADED,
                                    "too many backups are starting on this node; try again later")
                            .with("retry-after", "50ms"),
                    List.of());
            return;
        }
        long timeout = Math.min(TIMEOUT_NANOS_MAX, request.nanosOption(Option.TIMEOUT, 0));
        attempt(
                now,
                new Wanted(target, request.longOption(Option.FORMAT, 0), now + timeout, onResult));
    }

    private void attempt(long now, Wanted wanted) {
        String id = Long.toHexString(random.nextLong());
        pending.add(new PendingBackup(
                new BackupSnapshotProtocol(primaries, id, clock.millis(now), wanted.target, now),
                wanted));
    }

    @Override
    public void tick(long now) {
        snapshots.tick(now);
        while (!retries.isEmpty() && retries.element().dueAt <= now) {
            attempt(now, retries.remove().wanted);
        }
    }

    /**
     * Starts the next steps. A step may release paused writes, so call this before the writes of this event loop turn
     * are sent.
     */
    @Override
    public void beginTurnEnd(long now) {
        for (PendingBackup backup : pending) {
            backup.snapshot.advance(now);
        }
    }

    /** Sends the replies that are confirmed. */
    @Override
    public void endTurn(long now) {
        readBarrier.endTurn(now);
        for (Iterator<PendingBackup> all = pending.iterator(); all.hasNext(); ) {
            PendingBackup backup = all.next();
            Reply result = backup.snapshot.result();
            if (result == null) {
                continue;
            }
            all.remove();
            long retryAt = now + RETRY_PAUSE_NANOS;
            if (result.isError()
                    && retryAt + BackupSnapshotProtocol.TIMEOUT_NANOS < backup.wanted.deadline) {
                retries.add(new Retry(retryAt, backup.wanted));
            } else {
                backup.wanted.onResult.accept(
                        withUsers(result, backup.wanted.format), backup.snapshot.blocks());
            }
        }
    }

    private Reply withUsers(Reply result, long format) {
        if (result.isError()) {
            return result;
        }
        Catalog current = OlderBackups.readableIn(format, catalog.get().forBackup());
        Reply described =
                result.with("cross-slot", catalog.get().settings().crossSlot().toString());
        return current.version() == 0 ? described : described.withBlock(current.encode());
    }

    /** Whether a step can start immediately. */
    @Override
    public boolean hasPendingWork() {
        return !pending.isEmpty() && pending.stream().anyMatch(backup -> backup.snapshot.isReady());
    }

    @Override
    public void disconnected(long now, long connection) {
        snapshots.disconnected(connection);
    }

    /** Discards all snapshots, because the store needs their disk space. */
    public void diskFull() {
        snapshots.releaseAll();
    }
}
