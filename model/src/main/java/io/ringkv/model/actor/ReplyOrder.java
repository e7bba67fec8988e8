package io.ringkv.model.actor;

import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

/**
 * Keeps the replies of one accepted connection in the order of its requests, and gives each reply its request's tag.
 * After {@link #allowOutOfOrder}, tagged replies are sent as soon as they are ready. The transport and the simulator
 * both use this class.
 */
public final class ReplyOrder {
    /** Receives the replies that are ready to be sent. */
    @FunctionalInterface
    public interface OrderedReplySink {
        void send(long sequence, Reply reply);
    }

    /** Placeholder for a reply that was already sent out of order. */
    private static final Reply ALREADY_SENT = Reply.ok().withText("left");

    // A ring buffer with an entry for each request, starting at the oldest pending one.
    private @Nullable String[] tags = new String[4];
    private @Nullable Reply[] replies = new Reply[4];
    private long first;
    private long next;
    private int pending;
    private boolean outOfOrder;

    /** Registers a request, and returns the sequence number for its reply. */
    public long register(@Nullable String tag) {
        if (next - first == tags.length) {
            grow();
        }
        tags[index(next)] = tag;
        pending++;
        return next++;
    }

    private void grow() {
        @Nullable String[] oldTags = tags;
        @Nullable Reply[] oldReplies = replies;
        tags = new String[2 * oldTags.length];
        replies = new Reply[tags.length];
        for (long sequence = first; sequence < next; sequence++) {
            int from = (int) sequence & oldTags.length - 1;
            tags[index(sequence)] = oldTags[from];
            replies[index(sequence)] = oldReplies[from];
        }
    }

    private int index(long sequence) {
        return (int) sequence & tags.length - 1;
    }

    /** From now on, each tagged reply is sent as soon as it is ready. */
    public void allowOutOfOrder() {
        outOfOrder = true;
    }

    public boolean allowsOutOfOrder() {
        return outOfOrder;
    }

    /** Returns the number of requests without a reply, or whose reply waits for an earlier one. */
    public int pending() {
        return pending;
    }

    /** Accepts the reply to one request, and passes all replies that may now be sent to {@code out}. */
    public void complete(long sequence, Reply reply, OrderedReplySink out) {
        if (sequence < first || sequence >= next || replies[index(sequence)] != null) {
            throw new IllegalStateException("request " + sequence + " was answered already");
        }
        if (sequence == first) {
            emit(first++, reply, out);
            releaseWaiting(out);
        } else if (outOfOrder && tags[index(sequence)] != null) {
            replies[index(sequence)] = ALREADY_SENT;
            emit(sequence, reply, out);
        } else {
            replies[index(sequence)] = reply;
        }
    }

    @SuppressWarnings("ReferenceEquality") // The placeholder is compared by identity.
    private void releaseWaiting(OrderedReplySink out) {
        for (Reply reply = replies[index(first)]; reply != null; reply = replies[index(first)]) {
            long sequence = first++;
            replies[index(sequence)] = null;
            if (reply != ALREADY_SENT) {
                emit(sequence, reply, out);
            }
        }
    }

    private void emit(long sequence, Reply reply, OrderedReplySink out) {
        String tag = tags[index(sequence)];
        tags[index(sequence)] = null;
        pending--;
        out.send(sequence, reply.withTag(tag));
    }
}
