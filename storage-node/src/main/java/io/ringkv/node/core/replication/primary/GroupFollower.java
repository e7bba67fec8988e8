package io.ringkv.node.core.replication.primary;

import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.ReplyOrLoss;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.replication.replica.GroupSync;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Disk;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The primary's state for one other replica of the consistency group. Its {@link Follower}s catch up as in any slot, but count
 * only once all of them are in sync (rule S3). From then on they also fall out of sync together (rule S2).
 */
public final class GroupFollower {

    private static final long RETRY_NANOS = 20_000_000L;

    private enum State {
        OUT_OF_SYNC,
        /** The replica reports its position and replays what it can, and this node syncs its own. */
        BEGINNING,
        /** Another follower may have to catch up first. */
        WAITING,
        CATCHING_UP,
        /** The replica has been sent everything, and syncs it. */
        ENDING,
        COMPLETE
    }

    private final GroupRole group;
    private final Follower first;
    private final List<Follower> slots = new ArrayList<>();
    private State state = State.OUT_OF_SYNC;
    private int slotsInSync;

    /** Changes with each reset, after which replies and syncs are outdated. */
    private int attempt;

    private long begunAt;

    /** The position at which the replica was complete when it began; none if it was partial or suspect. */
    private Version position = Version.NONE;

    GroupFollower(GroupRole group, Follower first) {
        this.group = group;
        this.first = first;
        slots.add(first);
    }

    void add(Follower ofSlot) {
        slots.add(ofSlot);
    }

    Disk disk() {
        return first.voter();
    }

    Peer peer() {
        return first.peer();
    }

    long begunAt() {
        return begunAt;
    }

    boolean isWaiting() {
        return state == State.WAITING;
    }

    boolean allowsCatchUp() {
        return state.compareTo(State.CATCHING_UP) >= 0;
    }

    boolean getsAllRecords() {
        return state.compareTo(State.ENDING) >= 0;
    }

    /** Whether the replica has a prefix of the group's records, so that an acknowledgement counts in every slot. */
    boolean isComplete() {
        return state == State.COMPLETE && slotsInSync == slots.size();
    }

    void dissolve() {
        state = State.OUT_OF_SYNC;
    }

    boolean counts() {
        return state == State.COMPLETE || !group.rules().isEnabled(Rule.S3);
    }

    /** A replica need not wait if it is partial already, or has nothing to catch up on. */
    boolean goesBefore(GroupFollower other) {
        Version current = group.state().position();
        boolean staysAsItIs = other.position.isNone()
                || other.position.equals(current)
                || current.sequence() == 0 && other.position.equals(group.recovered());
        if (staysAsItIs || !first.isVoter() || !first.reachable() || state == State.COMPLETE) {
            return false;
        }
        int order = position.compareTo(other.position);
        return state != State.WAITING
                || order < 0
                || order == 0 && first.index() < other.first.index();
    }

    void slotInSync() {
        slotsInSync++;
    }

    void slotOutOfSync() {
        slotsInSync--;
        if (getsAllRecords() && group.rules().isEnabled(Rule.S2)) {
            reset();
        }
    }

    void reset() {
        state = State.OUT_OF_SYNC;
        attempt++;
        for (Follower slot : slots) {
            if (slot.state() != Follower.State.OUT_OF_SYNC) {
                slot.outOfSync(0);
            }
        }
    }

    void advance(long now, ReplyCacheSync replies) {
        if (state == State.OUT_OF_SYNC
                && first.reachable()
                && !peer().isDraining()
                && (attempt == 0 || now - begunAt >= RETRY_NANOS)) {
            state = State.BEGINNING;
            begunAt = now;
            position = Version.NONE;
            send(GroupSync.BEGIN.request(group.term(), group.recovered()), this::reported);
        } else if (state == State.CATCHING_UP && slotsInSync == slots.size()) {
            state = State.ENDING;
            replies.sendPending();
            send(GroupSync.END.request(group.term(), group.state().position()), reply -> {
                state = State.COMPLETE;
                slots.forEach(Follower::countMatch);
            });
        }
    }

    private void reported(Reply reply) {
        SlotReport report =
                SlotReport.decode(Objects.requireNonNull(reply.block())).get(0);
        Version before = position;
        position = report.transferring() || report.suspect() ? Version.NONE : report.reached();
        if (position.compareTo(before) > 0
                && position.term() == group.recovered().term()
                && position.compareTo(group.recovered()) < 0) {
            byte[] records = group.state().recent().after(position);
            if (records.length > 0) {
                send(
                        GroupSync.REPLAY.request(group.term(), position).value(records),
                        this::reported);
                return;
            }
        }
        // The replica may become partial, so a power cut must leave this node at least as advanced
        // (rule S4).
        int current = attempt;
        group.afterSync(() -> state = attempt == current ? State.WAITING : state);
    }

    void startCatchUp() {
        state = State.CATCHING_UP;
    }

    private void send(Request.Builder request, Consumer<Reply> onSuccess) {
        int current = attempt;
        peer().flush();
        peer().sendRequest(request.build(), new ReplyOrLoss(reply -> {
            if (attempt != current || first.role().hasEnded() || first.role().group() == null) {
                return;
            }
            if (reply.isOk()) {
                onSuccess.accept(reply);
            } else {
                reset();
            }
        }));
    }
}
