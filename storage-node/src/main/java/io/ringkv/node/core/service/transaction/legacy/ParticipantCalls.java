package io.ringkv.node.core.service.transaction.legacy;

import io.ringkv.node.core.service.transaction.wire.BatchOutcome;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.Set;
import java.util.function.Consumer;

/** The transaction manager's requests to the primaries, as far as a {@link CommitGroupDecision} uses them. */
public interface ParticipantCalls {
    @Nullable
    String primaryOf(int slot);

    void startBatch(long now);

    void call(long now, String node, Request request, Consumer<byte @Nullable []> onResult);

    boolean hasReplies();

    boolean collect(long now);

    void dropCalls();

    void sendOutcome(long now, Version batch, BatchOutcome outcome, Set<String> nodes);
}
