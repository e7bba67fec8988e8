package io.ringkv.node.core.service.copy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.request.CopyStep;
import io.ringkv.node.core.execution.serving.WritePauses;
import io.ringkv.node.core.service.follow.Positions;
import io.ringkv.node.core.service.rounds.CommonSnapshot;
import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.redis.collection.CommandSink;
import io.ringkv.redis.rdb.RdbTarget;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * One live copy on the node to which its replica is connected. It has the primaries run one round after the other, and merges
 * their commands as fast as its client takes them. Several primaries run joint rounds, each of which is one transaction in the
 * copy. It keeps the copy's positions, from which a new primary continues.
 */
final class CopyRelay {
    /** The replies that are in flight or buffered. */
    private static final int REPLIES_MAX = 8;

    private static final long REPLY_TIMEOUT_NANOS = 15_000_000_000L;

    private static final long SNAPSHOT_TIMEOUT_NANOS = 4_000_000_000L;

    /** Each round takes a snapshot, which costs a few milliseconds under load. */
    private static final long ROUND_INTERVAL_NANOS = 100_000_000L;

    /** A joint round that has paused writes for long is followed by a longer interval. */
    private static final int PAUSES_PER_INTERVAL = 10;

    private static final long KEEP_INTERVAL_NANOS = 5_000_000_000L;
    private static final long LONG_POLL_NANOS = 1_000_000_000L;

    /** One primary and its slots. */
    private static final class Upstream {
        final String node;
        final SlotSet slots;

        /** The copy has every write to these slots that was acknowledged before this time. */
        long asOf;

        boolean knowsPositions;
        boolean isInRound;
        long roundAt;
        long nextRoundAt;

        /** The number of requests so far, and whether the last one is in flight. */
        long requests;

        boolean isWaiting;
        long sentAt;

        @Nullable
        Reply reply;

        Upstream(String node, SlotSet slots, long asOf, long now) {
            this.node = node;
            this.slots = slots;
            this.asOf = asOf;
            this.nextRoundAt = now;
        }

        boolean isBusy() {
            return isWaiting || reply != null;
        }
    }

    private final String id;
    private final RdbTarget target;
    private final Primaries primaries;
    private final CopiedDefinitions definitions;
    private final Reservation memory;
    private final Positions positions = new Positions();
    private final long startedAt;

    /** The one that has waited longest for its turn comes first. */
    private final Deque<Upstream> upstreams = new ArrayDeque<>();

    private long epoch = -1;
    private long asOf;

    /** The primary whose transaction is open in the copy. No other commands may come in between. */
    private @Nullable Upstream inTransaction;

    private boolean areRoundsJoint;
    private long jointRound;
    private @Nullable CommonSnapshot snapshot;
    private boolean isJointTransactionOpen;

    /** The positions that the copy has once the joint round is complete. */
    private final List<byte[]> jointPositions = new ArrayList<>();

    private @Nullable Reply failure;
    private @Nullable Consumer<Reply> pendingPoll;
    private boolean hasPolled;
    private long usedAt;
    private long keptAt;

    /** @param startedAt a time before the copy's snapshot */
    CopyRelay(
            long startedAt,
            String id,
            RdbTarget target,
            Primaries primaries,
            CopiedDefinitions definitions,
            Reservation memory) {
        this.id = id;
        this.target = target;
        this.primaries = primaries;
        this.definitions = definitions;
        this.memory = memory;
        this.startedAt = startedAt;
        this.asOf = startedAt;
        this.usedAt = startedAt;
        this.keptAt = startedAt;
    }

    void advance(byte[] encodedPositions) {
        positions.update(encodedPositions);
    }

    long usedAt() {
        return usedAt;
    }

    void use(long now) {
        usedAt = now;
    }

    /** @param onReply receives the next commands, or none once the copy is known to be more recent, or after a second */
    void poll(long now, Consumer<Reply> onReply) {
        if (pendingPoll != null) {
            onReply.accept(Reply.error(
                    ErrorCode.BAD_ARGUMENT, "another request is waiting for these changes"));
            return;
        }
        pendingPoll = onReply;
        hasPolled = true;
        usedAt = now;
    }

    void tick(long now) {
        if (now - keptAt >= KEEP_INTERVAL_NANOS) {
            keptAt = now;
            broadcast(now, CopyStep.KEEP);
        }
        for (Upstream upstream : upstreams) {
            if (upstream.isWaiting && now - upstream.sentAt > REPLY_TIMEOUT_NANOS) {
                received(upstream, CopySource.INTERRUPTED);
            }
        }
    }

    /** Such a request only saves the primaries a timeout, or is repeated soon, so its reply does not matter. */
    private void broadcast(long now, CopyStep step) {
        Request request = step.request(id).option(Option.FORWARDED).build();
        primaries.all().forEach(node -> primaries.send(now, node, request, reply -> {}));
    }

    /** Sends the next requests. The rounds of an earlier view are completed first, because their rows are committed. */
    void sendRequests(long now) {
        if (!hasPolled || failure != null) {
            return;
        }
        if (epoch != primaries.epoch() && isBetweenRounds()) {
            groupByPrimary(now);
        }
        if (areRoundsJoint) {
            startJointRound(now);
        }
        for (Upstream upstream : List.copyOf(upstreams)) {
            if (isDue(now, upstream) && hasRoomFor(upstream)) {
                upstreams.remove(upstream);
                upstreams.add(upstream);
                send(now, upstream);
            }
        }
    }

    private boolean isBetweenRounds() {
        return snapshot == null && upstreams.stream().noneMatch(each -> each.isInRound);
    }

    private void startJointRound(long now) {
        if (isBetweenRounds() && upstreams.stream().allMatch(each -> mayStartRound(now, each))) {
            jointRound++;
            Map<String, Request> preparations = new LinkedHashMap<>();
            upstreams.forEach(each -> preparations.put(each.node, request(CopyStep.PREPARE, each)));
            snapshot = new CommonSnapshot(
                    now,
                    SNAPSHOT_TIMEOUT_NANOS,
                    primaries,
                    List.copyOf(preparations.keySet()),
                    (step, node) -> switch (step) {
                        case PREPARE -> Objects.requireNonNull(preparations.get(node));
                        case PAUSE -> request(CopyStep.PAUSE).build();
                        case FREEZE -> request(CopyStep.CAPTURE).build();
                        case ABORT -> request(CopyStep.RESUME).build();
                    });
        }
        CommonSnapshot taken = snapshot;
        if (taken == null) {
            return;
        }
        taken.advance(now);
        if (!taken.hasEnded()) {
            return;
        }
        snapshot = null;
        for (Upstream upstream : upstreams) {
            upstream.knowsPositions = taken.failure() == null;
            upstream.isInRound = taken.failure() == null;
            upstream.roundAt = taken.startedAt();
            upstream.nextRoundAt = taken.startedAt()
                    + Math.max(
                            ROUND_INTERVAL_NANOS,
                            PAUSES_PER_INTERVAL
                                    * Math.min(taken.pausedNanos(), WritePauses.TIMEOUT_NANOS));
        }
    }

    private boolean isDue(long now, Upstream upstream) {
        return !upstream.isBusy()
                && (upstream.isInRound || !areRoundsJoint && mayStartRound(now, upstream));
    }

    private boolean mayStartRound(long now, Upstream upstream) {
        return epoch == primaries.epoch() && now >= upstream.nextRoundAt;
    }

    private boolean hasRoomFor(Upstream upstream) {
        return upstream == inTransaction
                || upstreams.stream().filter(Upstream::isBusy).count() < REPLIES_MAX;
    }

    private void groupByPrimary(long now) {
        if (!primaries.all().isEmpty()) {
            epoch = primaries.epoch();
            upstreams.clear();
            Primaries.slotsByPrimary(primaries.view(), SlotSet.ALL)
                    .forEach((node, slots) -> upstreams.add(new Upstream(node, slots, asOf, now)));
            areRoundsJoint =
                    upstreams.size() > 1 && primaries.view().format() >= Formats.SAFE_DEFAULTS;
        }
    }

    private Request.Builder request(CopyStep step) {
        Request.Builder builder =
                step.request(id).option(Option.FORWARDED).option(Option.EPOCH, epoch);
        return areRoundsJoint ? builder.option(Option.POS, jointRound) : builder;
    }

    private Request request(CopyStep step, Upstream upstream) {
        Request.Builder builder = request(step);
        if (!upstream.knowsPositions) {
            builder.argument(target.toString()).value(positions.encode(upstream.slots));
        }
        return builder.build();
    }

    private void send(long now, Upstream upstream) {
        Request request = request(upstream.isInRound ? CopyStep.CHANGES : CopyStep.ROUND, upstream);
        upstream.roundAt = upstream.isInRound ? upstream.roundAt : now;
        upstream.isInRound = true;
        upstream.isWaiting = true;
        upstream.sentAt = now;
        long number = ++upstream.requests;
        primaries.send(now, upstream.node, request, reply -> {
            if (upstream.isWaiting && upstream.requests == number) {
                received(upstream, reply);
            }
        });
    }

    private void received(Upstream upstream, Reply reply) {
        upstream.isWaiting = false;
        upstream.reply = reply;
        memory.add(reply.blockBytes());
        if (reply.isError(ErrorCode.COMMAND_FAILED)) {
            failure = reply;
        }
    }

    /** Passes the replies of the primaries on to the client. */
    void endTurn(long now) {
        Consumer<Reply> onReply = pendingPoll;
        if (onReply == null) {
            return;
        }
        if (failure != null) {
            pendingPoll = null;
            onReply.accept(failure);
            return;
        }
        ByteBuf commands = Unpooled.buffer(0);
        long before = asOf;
        boolean wasInTransaction = inTransaction != null;
        addDefinitions(commands);
        for (Upstream next = nextReady(); next != null; next = nextReady()) {
            Reply reply = takeReply(next);
            next.nextRoundAt = Math.max(
                    Math.max(next.nextRoundAt, next.roundAt + ROUND_INTERVAL_NANOS),
                    now + 1_000 * reply.longField(CopySource.PAUSE_MICROS, 0));
            next.knowsPositions = !reply.isError();
            next.isInRound = !reply.isError() && reply.items().isEmpty();
            if (areRoundsJoint) {
                addToJointRound(reply, commands);
            } else {
                add(next, reply, commands);
            }
            // Definitions and the copy's time advance only between transactions.
            if (wasInTransaction) {
                addDefinitions(commands);
                break;
            }
        }
        if (inTransaction == null && failure == null) {
            asOf = upstreams.stream().mapToLong(each -> each.asOf).min().orElse(asOf);
        }
        if (commands.isReadable() || asOf != before || now - usedAt >= LONG_POLL_NANOS) {
            pendingPoll = null;
            onReply.accept(Reply.ok()
                    .with(CopyStep.AS_OF, (asOf - startedAt) / 1_000)
                    .withBlock(ByteBufUtil.getBytes(commands)));
        }
    }

    private @Nullable Upstream nextReady() {
        for (Upstream upstream : upstreams) {
            if (upstream.reply != null && (inTransaction == null || inTransaction == upstream)) {
                return upstream;
            }
        }
        return null;
    }

    private Reply takeReply(Upstream upstream) {
        Reply reply = Objects.requireNonNull(upstream.reply);
        upstream.reply = null;
        memory.release(reply.blockBytes());
        return reply;
    }

    private void add(Upstream upstream, Reply reply, ByteBuf commands) {
        if (reply.isError() && inTransaction == upstream) {
            RespArray.write(CommandSink.words("DISCARD"), commands);
        } else if (reply.block() != null) {
            commands.writeBytes(reply.block());
        }
        inTransaction = reply.field(CopySource.IN_TRANSACTION) == null ? null : upstream;
        for (Item reached : reply.items()) {
            advance(Objects.requireNonNull(reached.block()));
            upstream.asOf = upstream.roundAt;
        }
    }

    private void addToJointRound(Reply reply, ByteBuf commands) {
        if (reply.isError()) {
            endJointRound("DISCARD", commands);
            upstreams.forEach(this::abandonRound);
            return;
        }
        byte[] block = reply.block();
        if (block != null && block.length > 0) {
            if (!isJointTransactionOpen) {
                RespArray.write(CommandSink.words("MULTI"), commands);
            }
            isJointTransactionOpen = true;
            commands.writeBytes(block);
        }
        reply.items().forEach(item -> jointPositions.add(Objects.requireNonNull(item.block())));
        if (isBetweenRounds()) {
            jointPositions.forEach(this::advance);
            upstreams.forEach(each -> each.asOf = each.roundAt);
            endJointRound("EXEC", commands);
        }
    }

    private void endJointRound(String command, ByteBuf commands) {
        if (isJointTransactionOpen) {
            RespArray.write(CommandSink.words(command), commands);
        }
        isJointTransactionOpen = false;
        jointPositions.clear();
    }

    /** The next round takes the primary back to the copy's positions. */
    private void abandonRound(Upstream upstream) {
        if (upstream.reply != null) {
            Reply unused = takeReply(upstream);
        }
        upstream.isWaiting = false;
        upstream.isInRound = false;
        upstream.knowsPositions = false;
    }

    private void addDefinitions(ByteBuf commands) {
        if (inTransaction != null || isJointTransactionOpen) {
            return;
        }
        String refusal = definitions.addChanges(command -> RespArray.write(command, commands));
        if (!refusal.isEmpty()) {
            failure = Reply.error(ErrorCode.COMMAND_FAILED, refusal + RdbTarget.ADVICE);
        }
    }

    /** Whether a round can continue immediately. */
    boolean hasPendingWork() {
        return failure == null
                && (snapshot != null && snapshot.canAdvance()
                        || upstreams.stream()
                                .anyMatch(each ->
                                        each.isInRound && !each.isBusy() && hasRoomFor(each)));
    }

    /** @param error the reply to a pending poll */
    void close(long now, Reply error) {
        broadcast(now, CopyStep.UNFOLLOW);
        upstreams.forEach(upstream -> upstream.isWaiting = false);
        memory.releaseAll();
        if (pendingPoll != null) {
            pendingPoll.accept(error);
        }
    }
}
