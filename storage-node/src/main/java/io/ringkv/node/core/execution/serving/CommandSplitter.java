package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.cluster.peer.ReplyOrLoss;
import io.ringkv.node.core.execution.context.ClusterLinks;
import io.ringkv.node.core.request.model.LastCommits;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Route;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Executes a small command such as {@code MGET} or {@code DEL} on several slots with one request for each primary, and merges the
 * replies.
 */
final class CommandSplitter {
    private static final int NO_PRIMARY = -1;

    private final String self;
    private final DurableView views;
    private final Peers peers;
    private final HeldSlots held;
    private final Forwarder forwarder;
    private final CombinedAttempts combined;
    private final RequestAdmission admission;
    private final MultiSlotReader local;
    private final OperationReplies replies;
    private final LastCommits commits;

    CommandSplitter(
            String self,
            ClusterLinks cluster,
            HeldSlots held,
            Forwarder forwarder,
            CombinedAttempts combined,
            RequestAdmission admission,
            MultiSlotReader local,
            OperationReplies replies,
            LastCommits commits) {
        this.self = self;
        this.commits = commits;
        this.views = cluster.views();
        this.peers = cluster.peers();
        this.held = held;
        this.forwarder = forwarder;
        this.combined = combined;
        this.admission = admission;
        this.local = local;
        this.replies = replies;
    }

    /**
     * A slot that cannot be sent now gets a request of its own, which can wait.
     *
     * @param route takes the operations on single slots
     */
    void write(long now, Operation whole, Consumer<Operation> route) {
        Args args = whole.command().args();
        SplitCommand bySlot = new SplitCommand(args, SplitCommand.slotsOf(0, args));
        SplitWrite write = new SplitWrite(
                whole,
                bySlot,
                new PartReplies(
                        bySlot.size(), replies, all -> replies.complete(whole, bySlot.merge(all))));
        List<String> primaries = new ArrayList<>();
        int[] destinations = new int[bySlot.size()];
        for (int part = 0; part < destinations.length; part++) {
            destinations[part] = primaryOf(write.slotOf(part), whole, primaries);
        }
        for (int i = 0; i < primaries.size(); i++) {
            Peer primary = primaries.get(i).equals(self) ? null : peers.of(primaries.get(i));
            combined.send(now, write, indexesOf(i, destinations), primary, route);
        }
        for (int part : indexesOf(NO_PRIMARY, destinations)) {
            Operation alone = admission.admit(
                    now,
                    whole.connection(),
                    whole.sequence(),
                    write.requestOf(part),
                    null,
                    write.replies().receiver(part));
            if (alone != null) {
                route.accept(alone);
            }
        }
    }

    private static int[] indexesOf(int value, int[] values) {
        int[] indexes = new int[values.length];
        int count = 0;
        for (int i = 0; i < values.length; i++) {
            indexes[count] = i;
            count += values[i] == value ? 1 : 0;
        }
        return Arrays.copyOf(indexes, count);
    }

    /**
     * A read has one {@linkplain MultiSlotReader batch} for each primary. Nothing waits or is retried here. The reply is a conflict if a batch could
     * overtake an earlier request of its client, or if one has failed. The caller checks the {@link LastCommits}.
     */
    void read(long now, Operation operation) {
        Args args = operation.command().args();
        DataRequest whole = operation.request();
        if (operation.isForwarded()) {
            local.read(
                    now,
                    operation,
                    args,
                    whole.route().reportsLastCommit(),
                    reply -> replies.complete(operation, reply));
            return;
        }
        int[] slots = SplitCommand.slotsOf(whole.database(), args);
        List<String> primaries = new ArrayList<>();
        SplitCommand split = splitByPrimary(operation, slots, primaries);
        if (split == null) {
            replies.complete(operation, Reply.conflict());
            return;
        }
        // One primary reads all of its keys at the same moment.
        boolean mayBeTorn = primaries.size() > 1 || whole.route().reportsLastCommit();
        PartReplies parts = new PartReplies(
                split.size(),
                replies,
                all -> replies.complete(
                        operation, outcomeOfRead(split, all, mayBeTorn ? slots : new int[0])));
        Route route = mayBeTorn ? whole.route().withLastCommit() : whole.route();
        for (int i = 0; i < primaries.size(); i++) {
            Args part = split.commandOf(i);
            String primary = primaries.get(split.destinationOf(i));
            if (primary.equals(self)) {
                local.read(now, operation, part, mayBeTorn, parts.receiver(i));
            } else {
                forwarder.sendOnce(
                        new DataRequest(
                                new CommandAction(part, operation.command().resp3()),
                                route,
                                whole.origin()),
                        operation.headerAt(now, views, null),
                        peers.of(primary),
                        new ReplyOrLoss(parts.receiver(i), Reply.conflict()));
            }
        }
    }

    /** Adds the primaries to the list, whose indexes are the destinations. Returns null if some key cannot be sent now. */
    private @Nullable SplitCommand splitByPrimary(
            Operation read, int[] slots, List<String> primaries) {
        int[] destinations = new int[slots.length];
        for (int key = 0; key < slots.length; key++) {
            destinations[key] = primaryOf(slots[key], read, primaries);
            if (destinations[key] == NO_PRIMARY) {
                return null;
            }
        }
        return new SplitCommand(read.command().args(), destinations);
    }

    /** Returns the index of the slot's primary in the list, to which it may be added; {@link #NO_PRIMARY} if the slot needs a request of its own. */
    private int primaryOf(int slot, Operation whole, List<String> primaries) {
        Assignment assignment = views.accepting() ? views.view().assignment(slot) : null;
        if (assignment == null
                || held.isHeld(slot)
                || forwarder.mayBeOvertaken(slot, whole.connection())
                || combined.isInFlight(slot, whole.connection())) {
            return NO_PRIMARY;
        }
        int index = primaries.indexOf(assignment.primary());
        if (index >= 0) {
            return index;
        }
        if (!canSendTo(assignment, whole.command().args())) {
            return NO_PRIMARY;
        }
        primaries.add(assignment.primary());
        return primaries.size() - 1;
    }

    private boolean canSendTo(Assignment assignment, Args command) {
        if (!assignment.primary().equals(self)) {
            return peers.servingPrimaryOf(assignment) != null;
        }
        // Without replicas, single slots bypass the reply cache, which is faster for an MSET.
        boolean gains = assignment.voters().size() > 1
                || command.command().merge() == Declaration.Merge.SUM;
        return !command.writes() || gains;
    }

    /** @param slots those of the keys, if the parts report their last commits */
    private Reply outcomeOfRead(SplitCommand split, List<Reply> parts, int[] slots) {
        boolean conflicts = false;
        for (Reply part : parts) {
            // A timeout is final, so that the client does not wait for it once per attempt.
            if (part.isError(ErrorCode.UNAVAILABLE)) {
                return part;
            }
            conflicts |= !part.isOk();
        }
        if (conflicts) {
            return Reply.conflict();
        }
        int[] checked = new int[parts.size()];
        for (int key = slots.length - 1; key >= 0; key--) {
            int part = split.partOf(key);
            commits.learn(
                    slots[key],
                    MultiSlotReader.lastCommitIn(
                            Objects.requireNonNull(parts.get(part).block()), checked[part]++));
        }
        return slots.length == 0 ? parts.get(0) : split.merge(parts);
    }
}
