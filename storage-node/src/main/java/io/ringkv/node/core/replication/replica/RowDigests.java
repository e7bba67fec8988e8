package io.ringkv.node.core.replication.replica;

import io.ringkv.model.actor.Network;
import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.InboundPeer;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.node.core.storage.slot.SlotScan;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The replica's part of a scrub, {@code DIGEST --mode=rows}. It reports slots with digests recomputed from the disk, at
 * the slot's log position when the request arrived. The request comes on the connection of the replication stream, so
 * this is the primary's position too (rule B2). All requests share a budget of steps in each tick. The reply is sent
 * once all slots are read.
 */
public final class RowDigests {
    /** The value of {@code --mode}. */
    public static final String MODE = "rows";

    private static final int STEPS_PER_TICK = 2_000;

    private record PendingDigest(InboundPeer from, long sequence, List<SlotScan> scans) {
        boolean isDone() {
            return scans.stream().allMatch(SlotScan::done);
        }
    }

    private final SlotTable slots;
    private final Rows rows;
    private final Fence fence;
    private final DurableView views;
    private final Network network;
    private final Deque<PendingDigest> pending = new ArrayDeque<>();
    private int stepBudget = STEPS_PER_TICK;

    public RowDigests(SlotTable slots, Rows rows, Fence fence, DurableView views, Network network) {
        this.slots = slots;
        this.rows = rows;
        this.fence = fence;
        this.views = views;
        this.network = network;
    }

    /** Handles a request. The reply omits slots that are not in the primary's term. */
    void handle(InboundPeer from, long sequence, Request request) {
        List<SlotScan> scans = new ArrayList<>();
        pending.add(new PendingDigest(from, sequence, scans));
        for (SlotTerms.Entry entry : SlotTerms.decode(request.requiredValue())) {
            entry.slots().forEach(slot -> {
                if (fence.isCurrent(from, slot, entry.term())) {
                    SlotScan scan = new SlotScan(rows, slots.get(slot));
                    scans.add(scan);
                    stepBudget -= pending.size() == 1 ? scan.read(stepBudget) : 0;
                }
            });
        }
        continueScans();
    }

    void tick() {
        stepBudget = STEPS_PER_TICK;
        continueScans();
    }

    private void continueScans() {
        while (!pending.isEmpty()) {
            PendingDigest digestRequest = pending.element();
            for (SlotScan scan : digestRequest.scans) {
                stepBudget -= scan.read(stepBudget);
            }
            if (!digestRequest.isDone()) {
                return;
            }
            pending.remove();
            sendDigests(digestRequest);
        }
    }

    private void sendDigests(PendingDigest digestRequest) {
        List<SlotReport> reports =
                digestRequest.scans.stream().map(SlotScan::report).toList();
        network.sendReply(
                digestRequest.from.connection(),
                digestRequest.sequence,
                Reply.ok().with("epoch", views.epoch()).withBlock(SlotReport.encode(reports)));
    }

    void disconnected(long connection) {
        pending.removeIf(digestRequest -> {
            boolean closed = digestRequest.from.connection() == connection;
            if (closed) {
                digestRequest.scans.forEach(SlotScan::close);
            }
            return closed;
        });
    }
}
