package io.ringkv.node.core.replication.replica;

import io.ringkv.model.actor.Network;
import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.InboundPeer;
import io.ringkv.node.core.cluster.peer.PeerSyncs;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.request.retry.ReplyCache;
import io.ringkv.node.core.storage.rows.DurableEffects;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.core.storage.slot.StoreCapacity;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.util.ArrayList;
import java.util.List;

/**
 * Handles a primary's queries: promises with a slot report, digests, and read confirmations. A promise has no stored
 * state of its own. A replica gives it only for the term in its adopted, durable view.
 */
public final class ReplicaReports {
    /** The item of a promise that reports on the consistency group. */
    public static final String GROUP_ITEM = "GROUP";

    private final SlotTable slots;
    private final ReplyCache replyCache;
    private final Fence fence;
    private final GroupReplica group;
    private final GrantedLeases leases;
    private final DurableView views;
    private final RowDigests rowDigests;
    private final DurableEffects durableEffects;
    private final StoreCapacity capacity;
    private final Network network;
    private final EarlyRequests early;

    public ReplicaReports(
            SlotTable slots,
            ReplyCache replyCache,
            Fence fence,
            GroupReplica group,
            GrantedLeases leases,
            DurableView views,
            RowDigests rowDigests,
            DurableEffects durableEffects,
            StoreCapacity capacity,
            NodePorts ports) {
        this.early = new EarlyRequests(ports.memory());
        this.slots = slots;
        this.replyCache = replyCache;
        this.fence = fence;
        this.group = group;
        this.leases = leases;
        this.views = views;
        this.rowDigests = rowDigests;
        this.durableEffects = durableEffects;
        this.capacity = capacity;
        this.network = ports.network();
    }

    /** Handles {@code TAKE_OVER}: waits for the view of the term, then promises and reports. */
    void promise(long now, InboundPeer from, long sequence, Request request) {
        // Decode now, while an error can still be returned. The request may have to wait for its
        // view.
        List<SlotTerms.Entry> unused = SlotTerms.decode(request.requiredValue());
        handleOrDefer(new EarlyRequests.EarlyRequest(now, from, sequence, request));
    }

    /**
     * Handles {@code DIGEST}. By default, a serving primary gets the same report as in a promise. With {@code
     * --mode=rows} the report is computed from the rows, for a scrub. With {@code --mode=synced} the reply is empty and
     * is sent once everything is on disk.
     */
    void digest(InboundPeer from, long sequence, Request request) {
        String mode = request.option(Option.MODE);
        if (RowDigests.MODE.equals(mode)) {
            rowDigests.handle(from, sequence, request);
        } else if (PeerSyncs.MODE.equals(mode)) {
            durableEffects.afterSync(
                    () -> network.sendReply(from.connection(), sequence, Reply.ok()));
        } else {
            report(from, sequence, SlotTerms.decode(request.requiredValue()), false);
        }
    }

    /** Sends a report. The primary counts it, so it must be as durable as an acknowledgement (rule W2). */
    private void report(
            InboundPeer from, long sequence, List<SlotTerms.Entry> terms, boolean withReplies) {
        List<SlotReport> reports = new ArrayList<>();
        for (SlotTerms.Entry entry : terms) {
            entry.slots().forEach(slot -> {
                if (fence.isCurrent(from, slot, entry.term())
                        && !slots.get(slot).isInstalling()) {
                    reports.add(slots.get(slot).report());
                }
            });
        }
        Reply reply = Reply.ok().with("epoch", views.epoch());
        if (withReplies) {
            List<Slot> promised =
                    reports.stream().map(each -> slots.get(each.slot())).toList();
            reply = reply.withItem(
                    Item.of("REPLIES").withBlock(replyCache.copyOf(promised).encode()));
        }
        if (withReplies && reports.stream().anyMatch(each -> group.contains(each.slot()))) {
            reply = reply.withItem(
                    Item.of(GROUP_ITEM).withBlock(SlotReport.encode(List.of(group.report()))));
        }
        Reply report = reply.withBlock(SlotReport.encode(reports));
        durableEffects.afterTurn(() -> network.sendReply(from.connection(), sequence, report));
    }

    /**
     * Handles {@code CONFIRM}: replies whether the primary's terms are still valid according to this node's promises.
     * These promises are views, which every incarnation fetches again, and not rows. A store that may have lost recent
     * writes therefore confirms like any other. A request that refers to a later view waits for it.
     */
    void confirm(long now, InboundPeer from, long sequence, Request request) {
        handleOrDefer(new EarlyRequests.EarlyRequest(now, from, sequence, request));
    }

    private void handleOrDefer(EarlyRequests.EarlyRequest pending) {
        boolean isEarly = pending.request().longOption(Option.EPOCH, 0) > views.epoch();
        if (isEarly) {
            early.defer(pending).forEach(this::respond);
            return;
        }
        EarlyRequests.EarlyRequest before = early.takeReplaced(pending);
        if (before != null) {
            respond(before);
        }
        respond(pending);
    }

    private void respond(EarlyRequests.EarlyRequest pending) {
        if (pending.request().verb() == Verb.CONFIRM) {
            replyToConfirm(pending);
        } else {
            // The primary soon retries for the promises that it did not get.
            report(
                    pending.from(),
                    pending.sequence(),
                    leases.mustHoldBackPromises()
                            ? List.of()
                            : SlotTerms.decode(pending.request().requiredValue()),
                    true);
        }
    }

    public void tick() {
        rowDigests.tick();
    }

    public void viewAdopted() {
        early.takeAll().forEach(this::handleOrDefer);
    }

    public void disconnected(long connection) {
        early.forget(connection);
        rowDigests.disconnected(connection);
    }

    private void replyToConfirm(EarlyRequests.EarlyRequest pending) {
        InboundPeer from = pending.from();
        long epoch = pending.request().longOption(Option.EPOCH, Long.MAX_VALUE);
        Reply reply;
        if (fence.confirms(from, epoch)) {
            boolean wantsLease = GrantedLeases.MODE.equals(pending.request().option(Option.MODE));
            leases.confirmed(pending.at(), from, wantsLease, views.epoch());
            reply = capacity.withOverLimit(
                    wantsLease ? Reply.ok().with("lease", epoch) : Reply.ok());
        } else {
            reply = Reply.error(ErrorCode.STALE_EPOCH, "this replica cannot confirm that epoch")
                    .with("epoch", views.epoch());
        }
        long round = pending.request().longOption(Option.ROUND, 0);
        network.sendReply(from.connection(), pending.sequence(), reply.with("round", round));
    }
}
