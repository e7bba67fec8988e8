package io.ringkv.node.core.execution.serving;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.cluster.peer.ReplyOrLoss;
import io.ringkv.node.core.request.codec.RequestParser;
import io.ringkv.node.core.request.model.Action;
import io.ringkv.node.core.request.model.CommandAction;
import io.ringkv.node.core.request.model.DataRequest;
import io.ringkv.node.core.request.model.Origin;
import io.ringkv.node.core.request.model.Route;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.upgrade.OlderPeers;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.session.LastCommits;
import io.ringkv.redis.session.PerPrimaryRequests;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.session.SplitCommand;
import io.ringkv.redis.wire.RespValue;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Executes a small command such as {@code MGET} or {@code DEL} on several slots with one message for each primary, and merges the
 * replies.
 */
final class CommandSplitter {
    private static final Route ROUTE = Route.DEFAULT.with(Route.Scope.PER_PRIMARY);
    private static final int BUFFER_BYTES_RETAINED = 64 << 10;

    private final String self;
    private final DurableView views;
    private final OlderPeers olderPeers;
    private final Peers peers;
    private final HeldSlots held;
    private final Forwarder forwarder;
    private final MultiSlotReader local;
    private final OperationReplies replies;
    private final LastCommits commits;
    private final RespWriter writer = new RespWriter();
    private final ByteBuf merged = Unpooled.buffer();

    CommandSplitter(
            String self,
            ClusterLinks cluster,
            HeldSlots held,
            Forwarder forwarder,
            MultiSlotReader local,
            OperationReplies replies,
            LastCommits commits) {
        this.self = self;
        this.commits = commits;
        this.views = cluster.views();
        this.olderPeers = new OlderPeers(views);
        this.peers = cluster.peers();
        this.held = held;
        this.forwarder = forwarder;
        this.local = local;
        this.replies = replies;
    }

    static boolean isSplitWrite(DataRequest request) {
        return request.isPerPrimary()
                && request.action() instanceof CommandAction command
                && command.writes()
                && PerPrimaryRequests.accepts(command.args())
                && request.isPlain()
                && request.route().equals(ROUTE);
    }

    /**
     * A write has an operation for each slot, because a failover may give each slot another primary, where it is retried.
     *
     * @param route takes each of them, with the action for its reply
     */
    void write(
            DataRequest request,
            Consumer<Reply> onReply,
            BiConsumer<DataRequest, Consumer<Reply>> route) {
        Args args = ((CommandAction) request.action()).args();
        SplitCommand split = new SplitCommand(args, SplitCommand.slotsOf(0, args));
        Parts parts = new Parts(split, all -> onReply.accept(outcomeOfWrite(split, all)));
        for (int i = 0; i < split.parts().size(); i++) {
            Request part = split.requestOf(i, false);
            Action action = part.verb() == Verb.CALL
                    ? RequestParser.commandOf(part)
                    : RequestParser.verbOf(part);
            route.accept(new DataRequest(action, Route.DEFAULT, Origin.DEFAULT), parts.receiver(i));
        }
    }

    /** An ordinary error promises that nothing was applied. {@code WAIT} reports the fewest acknowledgements of any part. */
    private Reply outcomeOfWrite(SplitCommand split, List<Reply> parts) {
        Reply error = null;
        String fewestAcks = null;
        boolean isAnyApplied = false;
        for (Reply part : parts) {
            String failure = part.isError() ? null : RespValue.errorIn(part.block());
            Reply reply = failure == null ? part : Reply.error(ErrorCode.COMMAND_FAILED, failure);
            String acks = reply.field("acks");
            isAnyApplied |= !reply.isError();
            if (reply.isError() && (error == null || reply.errorClass() == ErrorClass.UNKNOWN)) {
                error = reply;
            } else if (acks != null && (fewestAcks == null || acks.compareTo(fewestAcks) < 0)) {
                fewestAcks = acks;
            }
        }
        if (error == null) {
            Reply whole = merge(split, parts);
            return fewestAcks == null ? whole : whole.with("acks", fewestAcks);
        }
        return !isAnyApplied || error.errorClass() == ErrorClass.UNKNOWN
                ? error
                : Reply.error(
                        ErrorCode.TIMEOUT, ReplyHandlers.partlyApplied(ReplyHandlers.error(error)));
    }

    /**
     * A read has one {@linkplain MultiSlotReader batch} for each primary. Nothing waits or is retried here. The reply is a conflict if a batch could
     * overtake an earlier request of its client, if one has failed, or if they may have seen half of a transaction (rule X10).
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
        boolean mayBeTorn = primaries.size() > 1;
        @Nullable Version[] knownBefore = new Version[mayBeTorn ? slots.length : 0];
        for (int key = 0; key < knownBefore.length; key++) {
            knownBefore[key] = commits.of(slots[key]);
        }
        Parts parts = new Parts(
                split,
                all -> replies.complete(operation, outcomeOfRead(split, all, slots, knownBefore)));
        Route route = mayBeTorn ? whole.route().withLastCommit() : whole.route();
        for (int i = 0; i < primaries.size(); i++) {
            Args part = split.parts().get(i);
            String primary = primaries.get(split.destinationOf(i));
            if (primary.equals(self)) {
                local.read(now, operation, part, mayBeTorn, parts.receiver(i));
            } else {
                forwarder.sendOnce(
                        now,
                        operation,
                        new DataRequest(
                                new CommandAction(part, operation.command().resp3()),
                                route,
                                whole.origin()),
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
            Assignment assignment = views.accepting() ? views.view().assignment(slots[key]) : null;
            if (assignment == null
                    || held.isHeld(slots[key])
                    || forwarder.mayBeOvertaken(slots[key], read.connection())) {
                return null;
            }
            destinations[key] = primaries.indexOf(assignment.primary());
            if (destinations[key] < 0) {
                if (!canSendTo(assignment.primary(), read)) {
                    return null;
                }
                destinations[key] = primaries.size();
                primaries.add(assignment.primary());
            }
        }
        return new SplitCommand(read.command().args(), destinations);
    }

    private boolean canSendTo(String primary, Operation read) {
        Peer peer = peers.get(primary);
        return primary.equals(self)
                || peer != null
                        && peer.ready()
                        && olderPeers.supportPerPrimary(read.command().args());
    }

    private Reply outcomeOfRead(
            SplitCommand split, List<Reply> parts, int[] slots, @Nullable Version[] knownBefore) {
        boolean conflicts = false;
        int[] checked = new int[parts.size()];
        for (int key = 0; key < knownBefore.length; key++) {
            int part = split.partOf(key);
            byte[] block = parts.get(part).block();
            Version reported = block == null
                    ? null
                    : MultiSlotReader.lastCommitIn(
                            block, split.parts().get(part).count() - 1, checked[part]++);
            if (reported != null && !reported.equals(knownBefore[key])) {
                commits.learn(slots[key], reported);
                conflicts = true;
            }
        }
        for (Reply part : parts) {
            // A timeout is final, so that the client does not wait for it once per attempt.
            if (part.isError(ErrorCode.UNAVAILABLE)) {
                return part;
            }
            conflicts |= !part.isOk();
        }
        return conflicts
                ? Reply.conflict()
                : parts.size() == 1 ? parts.get(0) : merge(split, parts);
    }

    private Reply merge(SplitCommand split, List<Reply> parts) {
        split.merge(parts, writer.to(merged.clear(), false));
        Reply reply = Reply.ok().withBlock(ByteBufUtil.getBytes(merged));
        merged.capacity(Math.min(merged.capacity(), BUFFER_BYTES_RETAINED));
        return reply;
    }

    /** Collects the replies to the parts of one command. */
    private final class Parts {
        private final List<Reply> received;
        private final Consumer<List<Reply>> onAll;
        private int awaited;

        Parts(SplitCommand split, Consumer<List<Reply>> onAll) {
            this.awaited = split.parts().size();
            this.received = new ArrayList<>(Collections.nCopies(awaited, Reply.ok()));
            this.onAll = onAll;
        }

        Consumer<Reply> receiver(int part) {
            return reply -> {
                received.set(part, reply);
                replies.hold(reply);
                if (--awaited == 0) {
                    received.forEach(replies::release);
                    onAll.accept(received);
                }
            };
        }
    }
}
