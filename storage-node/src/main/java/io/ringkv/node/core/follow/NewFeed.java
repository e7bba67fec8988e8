package io.ringkv.node.core.follow;

import io.ringkv.node.core.scan.Primaries;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.SlotSet;

import java.util.List;

/**
 * Starts the change feed of a new subscriber on all primaries. The client gets its OK only when all of them have
 * started it in the same view, and then receives everything that is written from that point on.
 */
final class NewFeed {
    private static final long RETRY_NANOS = 50_000_000L;

    private final Primaries primaries;
    private final Scope scope;
    private final String id;
    private final Positions positions = new Positions();
    private long epoch = -1;
    private int round;
    private int missing;
    private boolean asks;
    private long askAt;
    private String why = "this node has no view of the cluster yet";

    /** @param id unique among the feeds of the cluster */
    NewFeed(Primaries primaries, Scope scope, String id) {
        this.primaries = primaries;
        this.scope = scope;
        this.id = id;
    }

    Positions positions() {
        return positions;
    }

    /** Returns the human-readable reason why the feed has not started. */
    String why() {
        return why;
    }

    /** Whether all primaries have started the feed in this epoch. */
    boolean hasBegunIn(long present) {
        return asks && missing == 0 && epoch == present;
    }

    void ask(long now) {
        if (asks && epoch == primaries.epoch() || now < askAt) {
            return;
        }
        List<String> nodes = primaries.of(scope.slots());
        if (nodes.isEmpty()) {
            return;
        }
        asks = true;
        epoch = primaries.epoch();
        missing = nodes.size();
        int asked = ++round;
        Request start = Request.builder(Verb.FOLLOW)
                .option(Option.FORWARDED)
                .option(Option.EPOCH, epoch)
                .argument(OwnFeeds.START)
                .argument(id)
                .argument(scope.prefix())
                .build()
                .in(scope.database());
        for (String node : nodes) {
            primaries.ask(now, node, start, reply -> answered(now, asked, node, reply));
        }
    }

    private void answered(long askedAt, int asked, String node, Reply reply) {
        byte[] begun = reply.block();
        if (asked != round || !asks) {
            return;
        }
        if (reply.isError() || begun == null) {
            why = node + ": " + reply.text();
            asks = false;
            askAt = askedAt + RETRY_NANOS;
        } else {
            SlotSet unused = positions.take(begun);
            missing--;
        }
    }
}
