package io.ringkv.protocol.actor;

import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

/**
 * Keeps the replies of one accepted connection in the order of its requests, and gives each reply its request's tag.
 * After {@link #allowOvertaking}, tagged replies are sent as soon as they are ready. The transport and the simulator
 * both use this class.
 */
public final class ReplyOrder {
    /** Receives the replies that are ready to be sent. */
    @FunctionalInterface
    public interface Out {
        void leaves(long sequence, Reply reply);
    }

    /** Placeholder for a reply that was already sent out of order. */
    private static final Reply LEFT = Reply.ok().withText("left");

    // A ring buffer with an entry for each request, starting at the oldest pending one.
    private @Nullable String[] tags = new String[4];
    private @Nullable Reply[] replies = new Reply[4];
    private long first;
    private long next;
    private int open;
    private boolean overtaking;

    /** Registers a request, and returns the sequence number for its reply. */
    public long arrived(@Nullable String tag) {
        if (next - first == tags.length) {
            grow();
        }
        tags[at(next)] = tag;
        open++;
        return next++;
    }

    private void grow() {
        @Nullable String[] oldTags = tags;
        @Nullable Reply[] oldReplies = replies;
        tags = new String[2 * oldTags.length];
        replies = new Reply[tags.length];
        for (long sequence = first; sequence < next; sequence++) {
            int from = (int) sequence & oldTags.length - 1;
            tags[at(sequence)] = oldTags[from];
            replies[at(sequence)] = oldReplies[from];
        }
    }

    private int at(long sequence) {
        return (int) sequence & tags.length - 1;
    }

    /** From now on, each tagged reply is sent as soon as it is ready. */
    public void allowOvertaking() {
        overtaking = true;
    }

    public boolean allowsOvertaking() {
        return overtaking;
    }

    /** Returns the number of requests without a reply, or whose reply waits for an earlier one. */
    public int open() {
        return open;
    }

    /** Accepts the reply to one request, and passes all replies that may now be sent to {@code out}. */
    public void answer(long sequence, Reply reply, Out out) {
        if (sequence < first || sequence >= next || replies[at(sequence)] != null) {
            throw new IllegalStateException("request " + sequence + " was answered already");
        }
        if (sequence == first) {
            leave(first++, reply, out);
            releaseWaiting(out);
        } else if (overtaking && tags[at(sequence)] != null) {
            replies[at(sequence)] = LEFT;
            leave(sequence, reply, out);
        } else {
            replies[at(sequence)] = reply;
        }
    }

    @SuppressWarnings("ReferenceEquality") // The placeholder is compared by identity.
    private void releaseWaiting(Out out) {
        for (Reply reply = replies[at(first)]; reply != null; reply = replies[at(first)]) {
            long sequence = first++;
            replies[at(sequence)] = null;
            if (reply != LEFT) {
                leave(sequence, reply, out);
            }
        }
    }

    private void leave(long sequence, Reply reply, Out out) {
        String tag = tags[at(sequence)];
        tags[at(sequence)] = null;
        open--;
        out.leaves(sequence, reply.withTag(tag));
    }
}
