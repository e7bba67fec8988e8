package io.ringkv.node.core.service.follow;

import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The change feed of one subscriber, on the node to which it is connected. It long-polls each primary for the changes
 * after the subscriber's positions. If a primary is lost or the view changes, polling restarts from those positions.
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
    private List<Upstream> upstreams = new ArrayList<>();
    private long epoch = -1;
    private boolean cursorChanged = true;
    private boolean wasLagging = true;
    private long nextCursorAt;

    /** @param id unique among the feeds of the cluster */
    ChangeFeed(
            Primaries primaries,
            Scope scope,
            String id,
            Positions positions,
            Consumer<Push> client) {
        this.primaries = primaries;
        this.scope = scope;
        this.id = id;
        this.positions = positions;
        this.client = client;
    }

    /** Records that all primaries have started this feed in this view, so that NEXT is the next request. */
    void markStartedIn(View view) {
        groupByPrimary(view);
        for (Upstream upstream : upstreams) {
            upstream.started = true;
            upstream.laggingSlots = 0;
        }
    }

    private void groupByPrimary(View view) {
        upstreams = new ArrayList<>();
        if (primaries.of(scope.slots()).isEmpty()) {
            return;
        }
        epoch = view.epoch();
        Primaries.slotsByPrimary(view, scope.slots())
                .forEach((node, slots) -> upstreams.add(new Upstream(node, slots)));
    }

    /** Polls the primaries that have no request in flight. */
    void poll(long now, View view) {
        if (epoch != primaries.epoch()) {
            groupByPrimary(view);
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

    private Request pollRequest(Upstream upstream) {
        Request.Builder pollRequest = Request.builder(Verb.FOLLOW)
                .option(Option.FORWARDED)
                .option(Option.EPOCH, epoch)
                .argument(upstream.started ? PrimaryFeeds.NEXT : PrimaryFeeds.FROM)
                .argument(id);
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
        cursorChanged |= !positions.update(encodedPositions).isEmpty();
    }

    /** Pushes the cursor to the client about once a second, and when it has caught up. */
    void endTurn(long now, String cluster) {
        long laggingSlots =
                upstreams.stream().mapToLong(upstream -> upstream.laggingSlots).sum();
        boolean hasCaughtUp = wasLagging && laggingSlots == 0 && !upstreams.isEmpty();
        if (cursorChanged && now >= nextCursorAt || hasCaughtUp) {
            byte[] cursor = CursorText.encode(cluster, scope, positions);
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
