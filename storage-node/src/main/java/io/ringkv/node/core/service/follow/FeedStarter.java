package io.ringkv.node.core.service.follow;

import io.ringkv.node.core.service.scan.Primaries;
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
final class FeedStarter {
    private static final long RETRY_NANOS = 50_000_000L;

    private final Primaries primaries;
    private final Scope scope;
    private final String id;
    private final Positions positions = new Positions();
    private long epoch = -1;
    private int round;
    private int pendingReplies;
    private boolean requestsSent;
    private long retryAt;
    private String failureReason = "this node has no view of the cluster yet";

    /** @param id unique among the feeds of the cluster */
    FeedStarter(Primaries primaries, Scope scope, String id) {
        this.primaries = primaries;
        this.scope = scope;
        this.id = id;
    }

    Positions positions() {
        return positions;
    }

    /** Returns the human-readable reason why the feed has not started. */
    String failureReason() {
        return failureReason;
    }

    /** Whether all primaries have started the feed in this epoch. */
    boolean hasStartedIn(long currentEpoch) {
        return requestsSent && pendingReplies == 0 && epoch == currentEpoch;
    }

    void sendStart(long now) {
        if (requestsSent && epoch == primaries.epoch() || now < retryAt) {
            return;
        }
        List<String> nodes = primaries.of(scope.slots());
        if (nodes.isEmpty()) {
            return;
        }
        requestsSent = true;
        epoch = primaries.epoch();
        pendingReplies = nodes.size();
        int sentRound = ++round;
        Request start = Request.builder(Verb.FOLLOW)
                .option(Option.FORWARDED)
                .option(Option.EPOCH, epoch)
                .argument(PrimaryFeeds.START)
                .argument(id)
                .argument(scope.prefix())
                .build()
                .in(scope.database());
        for (String node : nodes) {
            primaries.send(now, node, start, reply -> onReply(now, sentRound, node, reply));
        }
    }

    private void onReply(long sentAt, int sentRound, String node, Reply reply) {
        byte[] encodedPositions = reply.block();
        if (sentRound != round || !requestsSent) {
            return;
        }
        if (reply.isError() || encodedPositions == null) {
            failureReason = node + ": " + reply.text();
            requestsSent = false;
            retryAt = sentAt + RETRY_NANOS;
        } else {
            SlotSet unused = positions.update(encodedPositions);
            pendingReplies--;
        }
    }
}
