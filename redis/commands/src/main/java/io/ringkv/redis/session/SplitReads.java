package io.ringkv.redis.session;

import io.ringkv.model.actor.RetryQueue;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.session.SplitRead.Progress;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;

/**
 * Sends and repeats the {@link SplitRead}s of a connection. Where commands take effect in order, a repetition must not
 * see what a later command has done, so that one waits. Consecutive reads travel together, and are repeated together.
 */
final class SplitReads {
    private static final String NOT_REPEATED =
            "TRYAGAIN the connection is closing, and the keys may have changed while they were read";

    /** What has made one read give up its attempts per primary, such as large values, probably affects the next ones of that command too. */
    private static final int READS_PER_SLOT = 32;

    private final Deque<Inbound> outbox;
    private final PendingReplies pending;
    private final RetryQueue<SplitRead> ordered = new RetryQueue<>();

    /** The oldest read whose replies are still to come, although it will be repeated. */
    private @Nullable SplitRead superseded;

    // The one command that waits: its requests, or itself if it is a split read.
    private final Deque<Inbound> waiting = new ArrayDeque<>(0);
    private @Nullable SplitRead waitingRead;

    private int unorderedInFlight;
    private int readsPerSlotLeft;
    private String commandPerSlot = "";
    private boolean isRepeating;
    private boolean mayRepeat = true;

    SplitReads(Deque<Inbound> outbox, PendingReplies pending) {
        this.outbox = outbox;
        this.pending = pending;
    }

    /** Sends a request or placeholder of any other command. */
    void send(Inbound next) {
        (ordered.isEmpty() ? outbox : waiting).add(next);
    }

    void sendInOrder(SplitRead read) {
        if (read.isPerPrimary() && readsPerSlotLeft > 0 && read.command().equals(commandPerSlot)) {
            readsPerSlotLeft--;
            read.splitBySlot();
        }
        pending.add((reply, out) -> acceptInOrder(read, reply, out));
        begin(read);
    }

    /** Sends a read that later commands do not wait for. If it is repeated, its reply follows theirs. */
    void sendUnordered(SplitRead read) {
        pending.add((reply, out) -> {
            Progress progress = read.accept(reply, out);
            if (progress == Progress.CONFLICT) {
                pending.moveOldestToEnd();
                outbox.addAll(read.begin());
            }
            unorderedInFlight -= progress == Progress.COMPLETE ? 1 : 0;
            return progress == Progress.COMPLETE;
        });
        unorderedInFlight++;
        outbox.addAll(read.begin());
    }

    private void begin(SplitRead read) {
        if (!isRepeating && waiting.isEmpty()) {
            ordered.addSent(read);
            outbox.addAll(read.begin());
        } else {
            waitingRead = read;
        }
    }

    boolean hasReadsInFlight() {
        return !ordered.isEmpty() || unorderedInFlight > 0;
    }

    boolean hasWaitingCommand() {
        return waitingRead != null || !waiting.isEmpty();
    }

    boolean hasUnsentRepetition() {
        return isRepeating && !outbox.isEmpty();
    }

    /** For a caller that will send no more requests. */
    void stopRepeating() {
        mayRepeat = false;
    }

    private boolean acceptInOrder(SplitRead oldest, Reply reply, RespWriter out) {
        if (superseded != null) {
            if (superseded.observe(reply)) {
                supersede(superseded);
            }
            return false;
        }
        Progress progress = oldest.accept(reply, out);
        if (progress == Progress.INCOMPLETE) {
            return false;
        }
        if (progress == Progress.CONFLICT && mayRepeat) {
            isRepeating = true;
            supersede(oldest);
            return false;
        }
        if (progress == Progress.CONFLICT) {
            out.error(NOT_REPEATED);
        }
        complete(oldest);
        return true;
    }

    /** A repetition of this read could see newer data than the later ones, so those are repeated too, once they have returned. */
    private void supersede(SplitRead read) {
        ordered.markFailed(read);
        superseded = read.next();
        if (!ordered.hasInFlight()) {
            repeatAll();
        }
    }

    private void repeatAll() {
        ordered.retryFailed();
        boolean mayBeNoTransaction =
                Objects.requireNonNull(ordered.nextUnsent()).isPerPrimary();
        for (SplitRead read = ordered.nextUnsent(); read != null; read = ordered.nextUnsent()) {
            ordered.markSent(read);
            boolean wasPerPrimary = read.isPerPrimary();
            if (mayBeNoTransaction && !wasPerPrimary) {
                read.forgetAttempt();
            }
            outbox.addAll(read.begin());
            if (wasPerPrimary && !read.isPerPrimary()) {
                readsPerSlotLeft = READS_PER_SLOT;
                commandPerSlot = read.command();
            }
        }
    }

    private void complete(SplitRead oldest) {
        ordered.remove(oldest);
        if (ordered.isEmpty()) {
            isRepeating = false;
            outbox.addAll(waiting);
            waiting.clear();
            SplitRead next = waitingRead;
            waitingRead = null;
            if (next != null) {
                begin(next);
            }
        }
    }
}
