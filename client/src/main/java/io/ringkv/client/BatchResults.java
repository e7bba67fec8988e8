package io.ringkv.client;

import io.ringkv.protocol.Reply;

import java.util.List;
import java.util.Optional;

/** The results of a batch, indexed from 0 in request order. */
public final class BatchResults {
    private final List<Reply> replies;

    BatchResults(List<Reply> replies) {
        this.replies = List.copyOf(replies);
    }

    /** Returns the number of requests in the batch. */
    public int size() {
        return replies.size();
    }

    /** Returns the value read by a get. */
    public Optional<Value> value(int i) {
        return Replies.value(replies.get(i));
    }

    /** Returns the new value after an increment. */
    public long number(int i) {
        return Replies.result(replies.get(i), "value");
    }

    /** Returns false if the request reported that its key was absent. */
    public boolean found(int i) {
        return Replies.found(replies.get(i));
    }
}
