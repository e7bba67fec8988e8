package io.ringkv.node.core.follow;

import io.ringkv.node.core.scan.Primaries;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The change feed of one subscriber, on the node to which it is connected. It long-polls each primary for the changes
 * after the subscriber's positions. If a primary is lost or the view changes, polling restarts from those positions.
 */
final class Feed {
    private static final long RETRY_NANOS = 50_000_000L;
    private static final long UNREACHABLE_NANOS_MAX = 15_000_000_000L;
    private static final long NEVER = Long.MAX_VALUE;
    private static final long CURSOR_NANOS = 1_000_000_000L;

    /** Rate limit for cursor pushes. */
    private static final int CURSOR_BYTES = 16 << 10;

    /** One primary and its slots. */
    private static final class Part {
        final String node;
        final SlotSet slots;
        boolean begun;
        boolean asked;
        long askAt;
        /** When the first request was sent since the last successful reply. */
        long unansweredSince = NEVER;

        long behind;

        Part(String node, SlotSet slots) {
            this.node = node;
            this.slots = slots;
            this.behind = slots.size();
        }
    }

    private final Primaries primaries;
    private final Scope scope;
    private final String id;
    private final Consumer<Push> client;
    private final Positions positions;
    private List<Part> parts = new ArrayList<>();
    private long epoch = -1;
    private boolean hasMoved = true;
    private boolean wasBehind = true;
    private long cursorAt;

    /** @param id unique among the feeds of the cluster */
    Feed(Primaries primaries, Scope scope, String id, Positions positions, Consumer<Push> client) {
        this.primaries = primaries;
        this.scope = scope;
        this.id = id;
        this.positions = positions;
        this.client = client;
    }

    /** Records that all primaries have started this feed in this view, so that NEXT is the next request. */
    void hasBegunIn(View view) {
        divide(view);
        for (Part part : parts) {
            part.begun = true;
            part.behind = 0;
        }
    }

    private void divide(View view) {
        parts = new ArrayList<>();
        if (primaries.of(scope.slots()).isEmpty()) {
            return;
        }
        epoch = view.epoch();
        Map<String, BitSet> led = new TreeMap<>();
        for (View.Share share : view.shares()) {
            SlotSet slots = share.slots().intersection(scope.slots());
            if (!slots.isEmpty()) {
                slots.addTo(led.computeIfAbsent(
                        share.assignment().primary(), node -> new BitSet(SlotSet.SLOTS)));
            }
        }
        led.forEach((node, slots) -> parts.add(new Part(node, SlotSet.of(slots))));
    }

    /** Polls the primaries that have no request in flight. */
    void ask(long now, View view) {
        if (epoch != primaries.epoch()) {
            divide(view);
        }
        for (Part part : parts) {
            if (!part.asked && now >= part.askAt) {
                part.asked = true;
                part.unansweredSince = Math.min(part.unansweredSince, now);
                Request question = question(part);
                primaries.ask(now, part.node, question, reply -> answered(now, part, reply));
            }
        }
    }

    /** Whether a primary has been unreachable for so long that the client should try another node. */
    boolean isCutOff(long now) {
        return parts.stream().anyMatch(part -> part.unansweredSince < now - UNREACHABLE_NANOS_MAX);
    }

    private Request question(Part part) {
        Request.Builder question = Request.builder(Verb.FOLLOW)
                .option(Option.FORWARDED)
                .option(Option.EPOCH, epoch)
                .argument(part.begun ? OwnFeeds.NEXT : OwnFeeds.FROM)
                .argument(id);
        if (!part.begun) {
            question.argument(scope.prefix()).value(positions.encode(part.slots));
        }
        return question.build().in(scope.database());
    }

    /** A reply to a request from an earlier view is ignored; its changes will be sent again. */
    private void answered(long sentAt, Part part, Reply reply) {
        if (!parts.contains(part)) {
            return;
        }
        part.asked = false;
        byte[] reached = reply.block();
        if (reply.isError() || reached == null) {
            part.begun = false;
            part.askAt = sentAt + RETRY_NANOS;
            return;
        }
        part.begun = true;
        part.unansweredSince = NEVER;
        part.behind = reply.longField("behind", 0);
        for (Item item : reply.items()) {
            client.accept(new Push(item.line()));
        }
        hasMoved |= !positions.take(reached).isEmpty();
    }

    /** Pushes the cursor to the client about once a second, and when it has caught up. */
    void endTurn(long now, String cluster) {
        long behind = parts.stream().mapToLong(part -> part.behind).sum();
        boolean hasCaughtUp = wasBehind && behind == 0 && !parts.isEmpty();
        if (hasMoved && now >= cursorAt || hasCaughtUp) {
            byte[] cursor = CursorText.encode(cluster, scope, positions);
            Push push = Push.of("CURSOR");
            client.accept((behind == 0 ? push : push.with("behind", behind)).withBlock(cursor));
            hasMoved = false;
            wasBehind = behind > 0;
            cursorAt = now + Math.max(1, cursor.length / CURSOR_BYTES) * CURSOR_NANOS;
        }
    }
}
