package io.ringkv.node.core.replication.replica;

import io.ringkv.hashing.Slots;
import io.ringkv.model.actor.Network;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.InboundPeer;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.storage.rows.DurableEffects;
import io.ringkv.node.core.storage.slot.GroupState;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * This node as a follower in the consistency group. Between {@link GroupSync#BEGIN} and {@link GroupSync#END}, its slots
 * catch up separately. Afterwards it takes every record of the group, up to the first that it must refuse.
 */
public final class GroupReplica implements DurableView.Listener {
    private enum Mode {
        STOPPED,
        CATCHING_UP,
        FOLLOWING
    }

    private static final Reply REFUSED = Reply.error(
            ErrorCode.STALE_EPOCH, "this replica of the consistency group is not in that state");

    private final GroupState state;
    private final SlotTable slots;
    private final DurableView views;
    private final Fence fence;
    private final DurableEffects effects;
    private final Network network;
    private final Rules rules;
    private Mode mode = Mode.STOPPED;

    /** The position from which the primary has started its term. */
    private Version recovered = Version.NONE;

    public GroupReplica(
            GroupState state,
            SlotTable slots,
            DurableView views,
            Fence fence,
            DurableEffects effects,
            Network network,
            Rules rules) {
        this.state = state;
        this.slots = slots;
        this.views = views;
        this.fence = fence;
        this.effects = effects;
        this.network = network;
        this.rules = rules;
    }

    @Override
    public void adopted(long now, View before, View view) {
        if (before.group().since() != view.group().since()) {
            state.keepSuspect(false);
            state.recent().clear();
        }
    }

    /** @param replay applies the records that follow a position */
    void handle(
            InboundPeer from, long sequence, Request request, BiConsumer<Version, byte[]> replay) {
        Consumer<Reply> respond = reply -> network.sendReply(from.connection(), sequence, reply);
        Version position = Version.parse(String.valueOf(request.option(Option.VERSION)));
        if (position == null
                || !views.view().group().exists()
                || !fence.isCurrent(
                        from, Slots.TRANSACTION_LOG, request.longOption(Option.TERM, 0))) {
            respond.accept(REFUSED);
            return;
        }
        switch (GroupSync.of(request)) {
            case FETCH -> respond.accept(Reply.ok().withBlock(state.recent().after(position)));
            case BEGIN -> {
                mode = Mode.CATCHING_UP;
                recovered = position;
                respond.accept(reportForCatchUp());
            }
            case REPLAY -> {
                replay.accept(position, request.requiredValue());
                respond.accept(reportForCatchUp());
            }
            case END -> end(position, respond);
        }
    }

    private Reply reportForCatchUp() {
        SlotReport report = report();
        state.keepSuspect(report.suspect());
        return Reply.ok().withBlock(SlotReport.encode(List.of(report)));
    }

    private void end(Version position, Consumer<Reply> respond) {
        if (!tryComplete(position)) {
            respond.accept(REFUSED);
        } else if (rules.isEnabled(Rule.S7)) {
            effects.afterSync(() -> respond.accept(Reply.ok()));
        } else {
            respond.accept(Reply.ok());
        }
    }

    /** No slot is ahead of its primary, so equal sums show that all are in sync. */
    private boolean tryComplete(Version position) {
        long records = 0;
        for (Slot slot : slots.of(views.view().groupSlots())) {
            if (slot.syncedTerm() != position.term()
                    || slot.transferring()
                    || slot.transferTerm() != 0) {
                return false;
            }
            records += slot.position();
        }
        if (records != position.sequence()) {
            return false;
        }
        state.markComplete(position);
        mode = Mode.FOLLOWING;
        return true;
    }

    /** Returns all slots of the group if this disk is a voter that does not count yet, and otherwise none. */
    public SlotSet laggingSlots(Disk self) {
        View view = views.view();
        Assignment log = view.assignment(Slots.TRANSACTION_LOG);
        if (log == null || !log.voters().contains(self)) {
            return SlotSet.NONE;
        }
        boolean getsRecords = mode == Mode.FOLLOWING || log.primary().equals(self.node());
        return getsRecords && state.isCompleteIn(view.group()) ? SlotSet.NONE : view.groupSlots();
    }

    SlotReport report() {
        return state.report(views.view());
    }

    GroupState state() {
        return state;
    }

    boolean contains(int slot) {
        return views.view().group().contains(slot);
    }

    boolean isCompleteIn(int slot) {
        return contains(slot) && state.isCompleteIn(views.view().group());
    }

    /** @param spansSlots whether the operation has records for further slots, which are not checked separately */
    boolean accepts(int slot, boolean spansSlots) {
        return contains(slot)
                ? mode == Mode.FOLLOWING || mode == Mode.CATCHING_UP && !spansSlots
                : !spansSlots;
    }

    /** Whether the slot's records arrive in the order of the group. */
    boolean follows(int slot) {
        return mode == Mode.FOLLOWING && contains(slot);
    }

    /** A later record could depend on the refused one (rule S2). */
    void refused(InboundPeer from, int slot, long term) {
        if (follows(slot) && fence.isCurrent(from, slot, term) && rules.isEnabled(Rule.S2)) {
            mode = Mode.STOPPED;
        }
    }

    /** A term bump leaves the rows as they are, but may bring the replies to writes that other slots lack. */
    void bumping(SlotReport bumped) {
        if (!state.position().equals(recovered) || bumped.position() > 0) {
            changing(bumped.slot());
        }
    }

    /** Call this before a slot changes outside the order of the group. */
    void changing(int slot) {
        if (contains(slot)) {
            state.markPartial();
        }
    }
}
