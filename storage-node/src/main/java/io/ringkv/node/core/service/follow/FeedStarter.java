package io.ringkv.node.core.service.follow;

import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.node.core.service.rounds.Round;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/**
 * Starts the change feed of a new subscriber on all primaries. The client gets its OK only when all of them have
 * started it in the same view, and then receives everything that is written from that point on.
 */
final class FeedStarter {
    private static final long RETRY_NANOS = 50_000_000L;

    private final Primaries primaries;
    private final Scope scope;
    private final String id;
    private @Nullable Round round;
    private long retryAt;

    /** @param id unique among the feeds of the cluster */
    FeedStarter(Primaries primaries, Scope scope, String id) {
        this.primaries = primaries;
        this.scope = scope;
        this.id = id;
    }

    /** Call it once the feed has started. */
    Positions positions() {
        Positions positions = new Positions();
        for (Reply reply : Objects.requireNonNull(round).replies()) {
            SlotSet unused = positions.update(Objects.requireNonNull(reply.block()));
        }
        return positions;
    }

    /** Returns the human-readable reason why the feed has not started. */
    String failureReason() {
        return Objects.requireNonNullElse(
                round == null ? null : round.failure(), "not all primaries answered in time");
    }

    /** Whether all primaries have started the feed in this epoch. */
    boolean hasStartedIn(long currentEpoch) {
        return round != null && round.hasSucceeded() && round.epoch() == currentEpoch;
    }

    void sendStart(long now) {
        if (round != null
                && (round.error() == null ? round.epoch() == primaries.epoch() : now < retryAt)) {
            return;
        }
        Request start = Request.builder(Verb.FOLLOW)
                .option(Option.FORWARDED)
                .option(Option.EPOCH, primaries.epoch())
                .argument(PrimaryFeeds.START)
                .argument(id)
                .argument(scope.prefix())
                .build()
                .in(scope.database());
        retryAt = now + RETRY_NANOS;
        round = primaries.ask(now, primaries.of(scope.slots()), node -> start);
    }
}
