package io.ringkv.node.core.service.backup;

import io.ringkv.hashing.Shards;
import io.ringkv.node.core.service.scan.Primaries;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Coordinates a consistent snapshot of all slots, from a client's request to its reply. First all primaries pause
 * writes, and only then does each one freeze its rows (rule B3).
 */
final class BackupSnapshotProtocol {
    /**
     * A dry run of HOLD and FREEZE, so that writes are not paused for a step that is slow on first use or that fails.
     */
    static final String TRY = "TRY";
    /** Pauses the writes of all clients. */
    static final String HOLD = "HOLD";
    /** Freezes the rows and resumes writes. */
    static final String FREEZE = "FREEZE";
    /** Aborts the backup on a node, at any step. */
    static final String END = "END";

    static final long TIMEOUT_NANOS = 2_000_000_000L;

    private static final List<String> STEPS = List.of(TRY, HOLD, FREEZE);

    private enum State {
        /** The next step can start. */
        READY,
        /** A step is in flight. */
        IN_FLIGHT,
        /** The snapshot has failed, and END has yet to be sent to the nodes. */
        FAILING,
        ENDED
    }

    private final Primaries primaries;
    private final View view;
    private final String id;
    private final long atMs;
    private final String target;
    private final long deadline;
    private final List<byte[]> blocks = new ArrayList<>();
    private final List<String> nodes;
    private State state = State.READY;
    private int step;
    private int pendingReplies;
    private long heldMicros;
    private @Nullable Reply result;

    /**
     * @param atMs the time against which expiry is checked
     * @param target see {@link Backups#begin}
     */
    BackupSnapshotProtocol(
            Primaries primaries, View view, String id, long atMs, String target, long now) {
        this.target = target;
        this.primaries = primaries;
        this.view = view;
        this.id = id;
        this.atMs = atMs;
        this.deadline = now + TIMEOUT_NANOS;
        this.nodes = primaries.all();
    }

    /** Returns the reply for the client; null until the snapshot has succeeded or failed. */
    @Nullable
    Reply result() {
        return state == State.ENDED ? result : null;
    }

    /** Returns what the {@link SnapshotListener}s have replied. */
    List<byte[]> blocks() {
        return blocks;
    }

    boolean isReady() {
        return state == State.READY || state == State.FAILING;
    }

    void tick(long now) {
        if (now >= deadline) {
            fail("not all primaries answered in time");
        }
    }

    /** Starts the next step. */
    void advance(long now) {
        if (state == State.FAILING) {
            state = State.ENDED;
            broadcast(now, END);
        } else if (nodes.isEmpty()) {
            fail("this node has no view of the cluster yet");
        } else {
            state = State.IN_FLIGHT;
            broadcast(now, STEPS.get(step));
        }
    }

    private void broadcast(long now, String stepName) {
        Request.Builder builder = Request.builder(Verb.BACKUP)
                .option(Option.FORWARDED)
                .option(Option.EPOCH, view.epoch())
                .argument(stepName)
                .argument(id)
                .argument(Long.toString(atMs));
        Request request = (target.isEmpty() ? builder : builder.argument(target)).build();
        pendingReplies = nodes.size();
        int sentStep = step;
        for (String node : nodes) {
            primaries.send(now, node, request, reply -> onReply(sentStep, node, reply));
        }
    }

    private void onReply(int sentStep, String node, Reply reply) {
        if (state != State.IN_FLIGHT || step != sentStep) {
            return;
        }
        if (reply.isError()) {
            fail(Shards.nodeOf(node) + ": " + reply.text());
            return;
        }
        heldMicros = Math.max(heldMicros, reply.longField("held-us", 0));
        if (reply.block() != null) {
            blocks.add(reply.block());
        }
        pendingReplies--;
        if (pendingReplies > 0) {
            return;
        }
        step++;
        if (step < STEPS.size()) {
            state = State.READY;
        } else {
            state = State.ENDED;
            result = success();
        }
    }

    private void fail(String reason) {
        if (state != State.ENDED && state != State.FAILING) {
            state = State.FAILING;
            result = Reply.error(
                    ErrorCode.UNAVAILABLE,
                    "could not take a consistent snapshot on all nodes: " + reason
                            + ". Writes continue; try again");
        }
    }

    private Reply success() {
        return Reply.ok()
                .withItems(nodes.stream()
                        .map(Shards::nodeOf)
                        .distinct()
                        .map(this::item)
                        .toList())
                .with("backup", id)
                .with("epoch", view.epoch())
                .with("at-ms", atMs)
                .with("held-us", heldMicros);
    }

    private Item item(String node) {
        Member member = Objects.requireNonNull(view.member(node));
        return Item.of("NODE", node, member.host() + ":" + member.port());
    }
}
