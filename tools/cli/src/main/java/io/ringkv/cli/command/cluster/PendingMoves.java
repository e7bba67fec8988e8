package io.ringkv.cli.command.cluster;

import io.ringkv.cli.command.output.Sizes;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

/**
 * The pending moves, or those that a plan would cause, parsed from a coordinator's reply to {@code REBALANCE STATUS} or
 * {@code PLAN}.
 */
public record PendingMoves(Reply reply) implements ProgressWaiter.Progress {
    public static PendingMoves fetch(CoordinatorStatus coordinator) {
        return new PendingMoves(coordinator.sendChecked(request("STATUS").build()));
    }

    public static Request.Builder request(String action) {
        return Request.builder(Verb.REBALANCE).argument(action);
    }

    /** Returns the number of slot replicas that still have to be transferred. */
    public long transfers() {
        return reply.longField("copies", 0);
    }

    /** Returns the estimated number of bytes to move. */
    public long bytes() {
        return reply.longField("bytes", 0);
    }

    /** Returns the number of replicas that nodes still have to drop. If {@link #transfers} is 0, only these remain. */
    private long drops() {
        return reply.items().stream()
                .mapToLong(item -> item.longField("goes", 0))
                .sum();
    }

    public boolean isEmpty() {
        return remaining() == 0;
    }

    /** Returns how many slots still need the node, as a replica or as a source for term recovery. */
    public long slotsNeeding(String node) {
        return sum(node, "needed");
    }

    /** Returns how many slots the node has in the target placement; 0 if it is leaving. */
    public long targetSlots(String node) {
        return sum(node, "then");
    }

    private long sum(String node, String field) {
        return reply.items().stream()
                .filter(item -> item.word(1).equals(node))
                .mapToLong(item -> item.longField(field, 0))
                .sum();
    }

    /** Returns {@code running}, {@code paused} or {@code cancelled}; null for a plan. */
    public @Nullable String mode() {
        return reply.field("moves");
    }

    @Override
    public long remaining() {
        return transfers() + drops();
    }

    @Override
    public String text() {
        return transfers() == 0
                ? drops() + " slot replicas to drop" + pausedNote()
                : transfers() + " slot replicas to move, about " + Sizes.text(bytes())
                        + pausedNote();
    }

    /** Returns a note that moves are paused or cancelled, with the command that resumes them; empty while they run. */
    public String pausedNote() {
        String mode = mode();
        return mode == null || mode.equals("running")
                ? ""
                : "; moves are " + mode + ": kv rebalance resume";
    }
}
