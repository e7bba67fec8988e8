package io.ringkv.redis.session;

import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Keeps the {@link SplitRead}s of a connection in order with its other commands. A repetition must not see what a later
 * command has done, so that one waits. Consecutive reads travel together, and are repeated together: once as they are,
 * and then as cross-slot transactions, which cannot conflict.
 */
final class SplitReads {
    private final Deque<Inbound> outbox;
    private final Deque<SplitRead> inFlight = new ArrayDeque<>(0);

    /** The reads whose replies are still to come, although they will be repeated. */
    private final Deque<SplitRead> superseded = new ArrayDeque<>(0);

    // The one command that waits: its requests, or itself if it is a split read.
    private final Deque<Inbound> waiting = new ArrayDeque<>(0);
    private @Nullable SplitRead waitingRead;

    private int repetitions;
    private boolean mayRepeat = true;

    SplitReads(Deque<Inbound> outbox) {
        this.outbox = outbox;
    }

    /** Sends a request or placeholder of any other command. */
    void send(Inbound next) {
        (inFlight.isEmpty() ? outbox : waiting).add(next);
    }

    void send(SplitRead read) {
        if (repetitions == 0 && waiting.isEmpty()) {
            inFlight.add(read);
            outbox.addAll(read.begin(false));
        } else {
            waitingRead = read;
        }
    }

    boolean hasReadsInFlight() {
        return !inFlight.isEmpty();
    }

    boolean hasWaitingCommand() {
        return waitingRead != null || !waiting.isEmpty();
    }

    boolean hasUnsentRepetition() {
        return repetitions > 0 && !outbox.isEmpty();
    }

    /** For a caller that will send no more requests. */
    void stopRepeating() {
        mayRepeat = false;
    }

    /** Repeats the oldest read, which has all its replies, and the later ones once they have theirs. */
    boolean tryRepeat() {
        if (mayRepeat) {
            repetitions++;
            inFlight.stream().skip(1).forEach(superseded::add);
            repeatIfReady();
        }
        return mayRepeat;
    }

    /** Returns true if the reply belongs to a read that will be repeated. */
    boolean discards(Reply reply) {
        SplitRead owner = superseded.peek();
        if (owner != null && owner.observe(reply)) {
            superseded.remove();
            repeatIfReady();
        }
        return owner != null;
    }

    private void repeatIfReady() {
        if (superseded.isEmpty()) {
            inFlight.forEach(read -> outbox.addAll(read.begin(repetitions > 1)));
        }
    }

    void completeOldest() {
        inFlight.remove();
        if (inFlight.isEmpty()) {
            repetitions = 0;
            outbox.addAll(waiting);
            waiting.clear();
            SplitRead next = waitingRead;
            waitingRead = null;
            if (next != null) {
                send(next);
            }
        }
    }
}
