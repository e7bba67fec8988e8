package io.ringkv.node.core.service.rounds;

import io.ringkv.hashing.Shards;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * The replies to one request to each of some primaries. A retry is a new round, so a late reply to an earlier one is never
 * counted. A round without nodes has failed.
 */
public final class Round {
    private static final Reply NO_PRIMARIES = Reply.error(
            ErrorCode.UNAVAILABLE,
            "the slots have no primaries yet; see the nodes with: kv status");

    private final long epoch;
    private final List<String> nodes;
    private final List<Reply> replies = new ArrayList<>();
    private int received;
    private @Nullable Reply error;
    private String failedNode = "";

    Round(long epoch, List<String> nodes) {
        this.epoch = epoch;
        this.nodes = nodes;
        this.error = nodes.isEmpty() ? NO_PRIMARIES : null;
    }

    void add(String node, Reply reply) {
        received++;
        if (!reply.isError()) {
            replies.add(reply);
        } else if (error == null || error.errorClass() == ErrorClass.RETRY) {
            error = reply;
            failedNode = Shards.nodeOf(node);
        }
    }

    /** Returns the epoch of the view in which the round began. */
    public long epoch() {
        return epoch;
    }

    public List<String> nodes() {
        return nodes;
    }

    public boolean isComplete() {
        return received == nodes.size();
    }

    public boolean hasSucceeded() {
        return isComplete() && error == null;
    }

    /** Returns the successful replies so far. */
    public List<Reply> replies() {
        return replies;
    }

    /** Returns one of the errors so far, preferably one that a retry will not cure; null if there is none. */
    public @Nullable Reply error() {
        return error;
    }

    /** Returns the text of {@link #error} with the name of its node. */
    public @Nullable String failure() {
        return error == null
                ? null
                : (failedNode.isEmpty() ? "" : failedNode + ": ") + error.text();
    }
}
