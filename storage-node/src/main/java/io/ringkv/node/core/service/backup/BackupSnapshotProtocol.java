package io.ringkv.node.core.service.backup;

import io.ringkv.hashing.Shards;
import io.ringkv.node.core.service.rounds.CommonSnapshot;
import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/** A backup's {@link CommonSnapshot} of all slots, from a client's request to its reply. */
final class BackupSnapshotProtocol {
    // The words for the steps, between nodes.
    static final String TRY = "TRY";
    static final String HOLD = "HOLD";
    static final String FREEZE = "FREEZE";
    static final String END = "END";

    static final long TIMEOUT_NANOS = 2_000_000_000L;

    private final View view;
    private final String id;
    private final long atMs;
    private final String target;
    private final List<String> nodes;
    private final CommonSnapshot snapshot;

    /**
     * @param atMs the time against which expiry is checked
     * @param target see {@link Backups#begin}
     */
    BackupSnapshotProtocol(Primaries primaries, String id, long atMs, String target, long now) {
        this.target = target;
        this.view = primaries.view();
        this.id = id;
        this.atMs = atMs;
        this.nodes = primaries.all();
        this.snapshot = new CommonSnapshot(
                now, TIMEOUT_NANOS, primaries, nodes, (step, node) -> request(step));
    }

    private Request request(CommonSnapshot.Step step) {
        Request.Builder builder = Request.builder(Verb.BACKUP)
                .option(Option.FORWARDED)
                .option(Option.EPOCH, view.epoch())
                .argument(
                        switch (step) {
                            case PREPARE -> TRY;
                            case PAUSE -> HOLD;
                            case FREEZE -> FREEZE;
                            case ABORT -> END;
                        })
                .argument(id)
                .argument(Long.toString(atMs));
        return (target.isEmpty() ? builder : builder.argument(target)).build();
    }

    boolean isReady() {
        return snapshot.canAdvance();
    }

    void advance(long now) {
        snapshot.advance(now);
    }

    /** Returns the reply for the client; null until the snapshot has succeeded or failed. */
    @Nullable
    Reply result() {
        if (!snapshot.hasEnded()) {
            return null;
        }
        if (snapshot.failure() != null) {
            return Reply.error(
                    ErrorCode.UNAVAILABLE,
                    "could not take a consistent snapshot on all nodes: " + snapshot.failure()
                            + ". Writes continue; try again");
        }
        return Reply.ok()
                .withItems(nodes.stream()
                        .map(Shards::nodeOf)
                        .distinct()
                        .map(this::item)
                        .toList())
                .with("backup", id)
                .with("epoch", view.epoch())
                .with("at-ms", atMs)
                .with(
                        "held-us",
                        snapshot.replies().stream()
                                .mapToLong(reply -> reply.longField("held-us", 0))
                                .max()
                                .orElse(0));
    }

    /** Returns what the {@link SnapshotListener}s have replied. */
    List<byte[]> blocks() {
        return snapshot.replies().stream()
                .map(Reply::block)
                .filter(Objects::nonNull)
                .toList();
    }

    private Item item(String node) {
        Member member = Objects.requireNonNull(view.member(node));
        return Item.of("NODE", node, member.host() + ":" + member.port());
    }
}
