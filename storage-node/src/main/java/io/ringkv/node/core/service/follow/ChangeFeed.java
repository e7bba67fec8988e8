package io.ringkv.node.core.service.follow;

import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.node.core.service.rounds.Round;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The change feed of one subscriber, on the node to which it is connected. It long-polls each primary for the changes
 * after the subscriber's positions. If a primary is lost or the view changes, polling restarts from those positions.
 *
 * <p>A subscriber without a cursor has no positions yet. It gets its OK only when all primaries have started its feed in the
 * same view, and then receives everything that is written from that point on.
 */
final class ChangeFeed {
    private static final long RETRY_NANOS = 50_000_000L;
    private static final long UNREACHABLE_NANOS_MAX = 15_000_000_000L;
    private static final long NEVER = Long.MAX_VALUE;
    private static final long CURSOR_INTERVAL_NANOS = 1_000_000_000L;

    /** Rate limit for cursor pushes. */
    private static final int CURSOR_BYTES_PER_SECOND = 16 << 10;

    /** One primary and its slots. */
    private static final class Upstream {
        final String node;
        final SlotSet slots;
        boolean started;
        boolean polling;
        long nextPollAt;
        /** When the first request was sent since the last successful reply. */
        long failingSince = NEVER;

        long laggingSlots;

        Upstream(String node, SlotSet slots) {
            this.node = node;
            this.slots = slots;
            this.laggingSlots = slots.size();
        }
    }

    private final Primaries primaries;
    private final Scope scope;
    private final String id;
    private final Consumer<Push> client;
    private final Positions positions;
    private boolean hasStarted;
    private @Nullable Round start;
    private long retryStartAt;
    private List<Upstream> upstreams = new ArrayList<>();
    private long epoch = -1;
    private boolean cursorChanged = true;
    private boolean wasLagging = true;
    private long nextCursorAt;

    /**
     * @param id unique among the feeds of the cluster
     * @param cursor null to start at the primaries' current positions
     * @throws IllegalArgumentException if the cursor is invalid
     */
    ChangeFeed(
            Primaries primaries,
            Scope scope,
            String id,
            byte @Nullable [] cursor,
            Consumer<Push> client) {
        this.primaries = primaries;
        this.scope = scope;
        this.id = id;
        this.client = client;
        this.hasStarted = cursor != null;
        this.positions = cursor == null
                ? new Positions()
                : CursorText.decode(primaries.view().clusterId(), scope, cursor);
    }

    boolean hasStarted() {
        return hasStarted;
    }

    /** Asks all primaries to start the feed, and asks again after a failure or in a new view. */
    void sendStart(long now) {
        if (start != null
                && (start.error() == null
                        ? start.epoch() == primaries.epoch()
                        : now < retryStartAt)) {
            return;
        }
        Request request = request(PrimaryFeeds.START, primaries.epoch())
                .argument(scope.prefix())
                .build()
                .in(scope.database());
        retryStartAt = now + RETRY_NANOS;
        start = primaries.ask(now, primaries.of(scope.slots()), node -> request);
    }

    /** Returns true once, when all primaries have started the feed in this view. NEXT is then the next request. */
    boolean tryCompleteStart() {
        if (start == null || !start.hasSucceeded() || start.epoch() != primaries.epoch()) {
            return false;
        }
        start.replies().forEach(reply -> positions.update(Objects.requireNonNull(reply.block())));
        start = null;
        hasStarted = true;
        groupByPrimary();
        for (Upstream upstream : upstreams) {
            upstream.started = true;
            upstream.laggingSlots = 0;
        }
        return true;
    }

    /** Returns the human-readable reason why the feed has not started. */
    String failureReason() {
        return Objects.requireNonNullElse(
                start == null ? null : start.failure(), "not all primaries answered in time");
    }

    private void groupByPrimary() {
        upstreams = new ArrayList<>();
        if (primaries.of(scope.slots()).isEmpty()) {
            return;
        }
        View view = primaries.view();
        epoch = view.epoch();
        Primaries.slotsByPrimary(view, scope.slots())
                .forEach((node, slots) -> upstreams.add(new Upstream(node, slots)));
    }

    /** Polls the primaries that have no request in flight. */
    void poll(long now) {
        if (epoch != primaries.epoch()) {
            groupByPrimary();
        }
        for (Upstream upstream : upstreams) {
            if (!upstream.polling && now >= upstream.nextPollAt) {
                upstream.polling = true;
                upstream.failingSince = Math.min(upstream.failingSince, now);
                Request pollRequest = pollRequest(upstream);
                primaries.send(
                        now, upstream.node, pollRequest, reply -> onReply(now, upstream, reply));
            }
        }
    }

    /** Whether a primary has been unreachable for so long that the client should try another node. */
    boolean isCutOff(long now) {
        return upstreams.stream()
                .anyMatch(upstream -> upstream.failingSince < now - UNREACHABLE_NANOS_MAX);
    }

    private Request.Builder request(String step, long inEpoch) {
        return Request.builder(Verb.FOLLOW)
                .option(Option.FORWARDED)
                .option(Option.EPOCH, inEpoch)
                .argument(step)
                .argument(id);
    }

    private Request pollRequest(Upstream upstream) {
        Request.Builder pollRequest =
                request(upstream.started ? PrimaryFeeds.NEXT : PrimaryFeeds.FROM, epoch);
        if (!upstream.started) {
            pollRequest.argument(scope.prefix()).value(positions.encode(upstream.slots));
        }
        return pollRequest.build().in(scope.database());
    }

    /** A reply to a request from an earlier view is ignored; its changes will be sent again. */
    private void onReply(long sentAt, Upstream upstream, Reply reply) {
        if (!upstreams.contains(upstream)) {
            return;
        }
        upstream.polling = false;
        byte[] encodedPositions = reply.block();
        if (reply.isError() || encodedPositions == null) {
            upstream.started = false;
            upstream.nextPollAt = sentAt + RETRY_NANOS;
            return;
        }
        upstream.started = true;
        upstream.failingSince = NEVER;
        upstream.laggingSlots = reply.longField("behind", 0);
        for (Item item : reply.items()) {
            client.accept(new Push(item.line()));
        }
        SlotVersions.decode(encodedPositions, (slot, version) -> {
            positions.set(slot, version);
            cursorChanged = true;
        });
    }

    /** Pushes the cursor to the client about once a second, and when it has caught up. */
    void endTurn(long now) {
        long laggingSlots =
                upstreams.stream().mapToLong(upstream -> upstream.laggingSlots).sum();
        boolean hasCaughtUp = wasLagging && laggingSlots == 0 && !upstreams.isEmpty();
        if (cursorChanged && now >= nextCursorAt || hasCaughtUp) {
            byte[] cursor = CursorText.encode(primaries.view().clusterId(), scope, positions);
            Push push = Push.of("CURSOR");
            client.accept((laggingSlots == 0 ? push : push.with("behind", laggingSlots))
                    .withBlock(cursor));
            cursorChanged = false;
            wasLagging = laggingSlots > 0;
            nextCursorAt = now
                    + Math.max(1, cursor.length / CURSOR_BYTES_PER_SECOND) * CURSOR_INTERVAL_NANOS;
        }
    }
}
