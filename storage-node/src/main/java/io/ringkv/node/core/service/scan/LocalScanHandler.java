package io.ringkv.node.core.service.scan;

import io.ringkv.hashing.Slots;
import io.ringkv.model.request.ScanRequest;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.execution.context.ClusterLinks;
import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.execution.serving.RequestPath;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.replication.recovery.PrimaryRoles;
import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.node.core.storage.rows.ScanCursor;
import io.ringkv.node.core.storage.slot.SlotTotals;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Executes the part of a scan, count, delete or sync that concerns this primary's slots, for the node that received the
 * client's request.
 */
final class LocalScanHandler {
    static final long LIMIT_MAX = 1_000;

    /** @param cursorNumber 0 unless the cursor is numeric */
    private record ValidScan(ScanRequest request, KeyQuery query, long cursorNumber) {}

    final MultiSlotReadBarrier readBarrier;
    final SyncWaits syncWaits;
    final CursorNumbers cursorNumbers = new CursorNumbers();
    private final DurableView views;
    private final PrimaryRoles roles;
    private final RoleTable roleTable;
    private final SlotTotals totals;
    private final LocalKeyReader keys;
    private final KeySamples samples;
    private final List<ReplicaWait> replicaWaits = new ArrayList<>();
    private final RequestPath requests;

    LocalScanHandler(
            NodeConfig config,
            ClusterLinks cluster,
            PrimaryRoles roles,
            LocalSlots storage,
            RequestPath requests,
            RandomGenerator random) {
        this.views = cluster.views();
        this.roles = roles;
        this.roleTable = storage.roles();
        this.totals = storage.totals();
        this.requests = requests;
        keys = new LocalKeyReader(config, storage, requests.writes, cluster.clock());
        samples = new KeySamples(storage, requests.writes.keyLists, cluster.clock(), random);
        readBarrier =
                new MultiSlotReadBarrier(config.id(), views, roles, roleTable, requests.reads);
        syncWaits = new SyncWaits(
                storage.durableEffects(), cluster.peers(), config.bounds().hasStoreInMemory());
    }

    /**
     * Waits for the intents of this node, which may have the keys of a committed transaction.
     *
     * @throws IllegalArgumentException if the request is invalid. It is checked before it waits, because an exception at the end of a turn would stop the node.
     */
    void request(long now, ScanRequest request, Consumer<Reply> onReply) {
        ValidScan scan =
                new ValidScan(request, KeyQuery.of(request), CursorNumbers.numberIn(request));
        long deadline = now + request.header().timeoutOr(1_000_000_000L);
        requests.intents.whenNone(
                now, deadline, at -> execute(at, deadline, scan, onReply), onReply);
    }

    void endTurn(long now) {
        readBarrier.endTurn(now);
        syncWaits.endTurn(now);
        if (!replicaWaits.isEmpty()) {
            replicaWaits.removeIf(wait -> wait.tryReply(now));
        }
    }

    /** Both nodes must have the same view. Otherwise a slot might be covered by no node, or by two. */
    private void execute(long now, long deadline, ValidScan scan, Consumer<Reply> onReply) {
        ScanRequest request = scan.request;
        long epoch = request.header().epoch();
        if (epoch != views.epoch()) {
            onReply.accept(Primaries.VIEW_CHANGED.with("epoch", views.epoch()));
            return;
        }
        Reply refusal = request.verb() == Verb.DELETE_ALL && requests.pauses.holdsAllWrites()
                ? Reply.error(ErrorCode.UNAVAILABLE, "writes are paused for a snapshot; try again")
                : readBarrier.refusal();
        if (refusal != null) {
            onReply.accept(refusal);
            return;
        }
        if (request.verb() == Verb.WAIT_SYNC) {
            // A primary that has been replaced would have synced without the newest writes.
            readBarrier.add(
                    now,
                    deadline,
                    Reply.ok(),
                    confirmed -> awaitSyncs(deadline, request, confirmed, onReply));
            return;
        }
        if (request.verb() == Verb.COUNT) {
            Reply count = count(now, scan.query.onlySlot(), request.output());
            readBarrier.add(now, deadline, stamped(count, request), onReply);
            return;
        }
        if (scan.cursorNumber != 0) {
            readBarrier.add(now, deadline, resolve(scan.cursorNumber, request), onReply);
            return;
        }
        DeferredExpiries deferred = new DeferredExpiries(
                requests.data, request.mode() != ScanRequest.Mode.LOCKED, onReply);
        Reply part = stamped(read(now, scan, deferred).toReply(), request);
        readBarrier.add(now, deadline, part, deferred::complete);
    }

    private Reply stamped(Reply part, ScanRequest request) {
        return request.mode() == ScanRequest.Mode.ATOMIC
                ? part.with(
                        KeySetCheck.FIELD, requests.writes.log.keySetChanges(request.database()))
                : part;
    }

    private Reply resolve(long cursor, ScanRequest request) {
        byte[] issuedFor = cursorNumbers.keyOf(cursor);
        int slot = ScanCursor.slotOf(cursor, request.database());
        return issuedFor == null && roleTable.of(slot) != null
                ? keys.find(cursor, slot, CursorNumbers.resumeKeyIn(request))
                : new PartialScan(List.of(), issuedFor, 0).toReply();
    }

    private void awaitSyncs(
            long deadline, ScanRequest request, Reply confirmation, Consumer<Reply> onReply) {
        if (confirmation.isError()) {
            onReply.accept(confirmation);
        } else if (request.mode() == ScanRequest.Mode.NO_SYNC) {
            replicaWaits.add(new ReplicaWait(roles.all(), request.replicas(), deadline, onReply));
        } else {
            syncWaits.add(roles.all(), request.replicas(), deadline, onReply);
        }
    }

    private PartialScan read(long now, ValidScan scan, DeferredExpiries deferred) {
        KeyQuery query = scan.query;
        SlotTotals.Database selected = query.onlySlot() < 0
                ? totals.ofDatabase(query.database())
                : totals.ofSlot(query.onlySlot());
        if (query.isFlush()) {
            return new PartialScan(
                    List.of(),
                    null,
                    requests.writes.internal.flush(selected.slotsWithKeys().stream()
                            .mapToObj(slot -> Objects.requireNonNull(roleTable.of(slot)))
                            .toList()));
        }
        long limit = Math.min(LIMIT_MAX, scan.request.page().limitOr(LIMIT_MAX));
        // The key list of an empty database may still have millions of flushed keys.
        return selected.keys() == 0
                ? new PartialScan(List.of(), null, 0)
                : keys.read(now, query, Math.max(1, limit), deferred);
    }

    /** @param slot -1 for all slots */
    private Reply count(long now, int slot, ScanRequest.Output output) {
        // The keys that the request selects are reported as database 0.
        SlotTotals.Database selected = slot < 0 ? totals.ofDatabase(0) : totals.ofSlot(slot);
        KeyCounts counts = new KeyCounts();
        BitSet withKeys = new BitSet();
        for (int database = 0; database < (slot < 0 ? Slots.DATABASES : 1); database++) {
            SlotTotals.Database each = database == 0 ? selected : totals.ofDatabase(database);
            counts.add(database, each.keys());
            if (output.packed()) {
                withKeys.or(each.slotsWithKeys());
            }
            if (output.sample() && !output.keyOnly() && each.expiryCandidates() > 0) {
                samples.expiries(now, each).addTo(counts, database);
            }
        }
        if (output.packed()) {
            return counts.toReply().withBlock(withKeys.toByteArray());
        }
        byte[] key = output.hasKey() && selected.keys() > 0
                ? samples.key(now, selected.slotsWithKeys())
                : null;
        return key == null ? counts.toReply() : counts.toReply().withBlock(key);
    }
}
