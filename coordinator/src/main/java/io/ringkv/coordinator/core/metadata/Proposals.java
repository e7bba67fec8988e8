package io.ringkv.coordinator.core.metadata;

import io.ringkv.coordinator.port.MetadataLog;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.legacy.OldFormats;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Serialises decisions. Each is based on the state after the previous one and appended to the log, and its reply is
 * sent once it is committed. Handlers therefore never see a state that might not be committed.
 */
public final class Proposals {
    private record Proposal(
            Supplier<Decision> handler, Consumer<Reply> onReply, boolean isAlwaysAppended) {}

    private record Appended(LogEntry entry, Reply reply, Consumer<Reply> onReply) {}

    private static final int QUEUED_MAX = 10_000;

    private static final Reply QUEUE_FULL = Reply.error(
            ErrorCode.OVERLOADED,
            "too many changes wait for the metadata log; nothing was changed. Try again soon");

    public static final Reply NOT_CREATED = Reply.error(
            ErrorCode.STARTING,
            "the cluster is still being created; nothing was changed. Try again");

    private final Metadata metadata;
    private final MetadataLog log;
    private final EpochJump epochJump;
    private final Supplier<Reply> refusalInOldFormat;
    private final Deque<Proposal> queue = new ArrayDeque<>();
    private @Nullable Appended appended;
    private boolean leading;

    public Proposals(
            Metadata metadata,
            MetadataLog log,
            EpochJump epochJump,
            Supplier<Reply> refusalInOldFormat) {
        this.refusalInOldFormat = refusalInOldFormat;
        this.epochJump = epochJump;
        this.metadata = metadata;
        this.log = log;
    }

    public boolean leading() {
        return leading;
    }

    public void leading(boolean nowLeading) {
        leading = nowLeading;
        failAppended();
        if (!leading) {
            while (!queue.isEmpty()) {
                queue.remove().onReply.accept(notLeading());
            }
        }
    }

    private static Reply notLeading() {
        return Reply.error(
                ErrorCode.UNAVAILABLE,
                "this coordinator does not lead the metadata log now; nothing was changed. Try again");
    }

    public void submit(Supplier<Decision> handler, Consumer<Reply> onReply) {
        enqueue(new Proposal(handler, onReply, false));
    }

    /** Passes the reply on once an empty entry has shown that this coordinator still leads; otherwise an error. */
    public void confirm(Reply reply, Consumer<Reply> onReply) {
        enqueue(new Proposal(() -> Decision.replyOnly(reply), onReply, true));
    }

    private void enqueue(Proposal proposal) {
        if (!leading || queue.size() >= QUEUED_MAX) {
            proposal.onReply.accept(leading ? QUEUE_FULL : notLeading());
            return;
        }
        queue.add(proposal);
        next();
    }

    /** Appends records without reporting the outcome. Callers propose them again until the state shows them. */
    public void propose(Supplier<List<MetadataRecord>> records) {
        if (leading) {
            submit(() -> new Decision(records.get(), Reply.ok()), reply -> {});
        }
    }

    private void next() {
        while (leading && appended == null && !queue.isEmpty()) {
            Proposal proposal = queue.remove();
            Decision decision = proposal.handler.get();
            if (decision.records().isEmpty() && !proposal.isAlwaysAppended) {
                proposal.onReply.accept(decision.reply());
            } else if (!metadata.created() && !createsCluster(decision)) {
                // The creation replaces the whole state, so it would undo the change.
                proposal.onReply.accept(NOT_CREATED);
            } else if (OldFormats.isTooOld(metadata.view())
                    && decision.records().stream()
                            .noneMatch(MetadataRecord.FormatRaised.class::isInstance)) {
                // Coordinators of an old release may still read this log.
                proposal.onReply.accept(refusalInOldFormat.get());
            } else {
                LogEntry entry =
                        new LogEntry(metadata.version(), epochJump.addTo(decision.records()));
                appended = new Appended(entry, decision.reply(), proposal.onReply);
                log.append(entry.encode());
            }
        }
    }

    private static boolean createsCluster(Decision decision) {
        return decision.records().stream()
                .anyMatch(record -> record instanceof MetadataRecord.ClusterCreated
                        || record instanceof MetadataRecord.ClusterRebuilt);
    }

    /** Handles a committed entry, which was applied or skipped. */
    public void committed(LogEntry entry, boolean applied) {
        if (applied && leading) {
            epochJump.committed(entry);
        }
        Appended inFlight = appended;
        if (inFlight != null && inFlight.entry.basedOn() < metadata.version()) {
            appended = null;
            boolean isOwnEntry = applied && entry.equals(inFlight.entry);
            inFlight.onReply.accept(isOwnEntry ? inFlight.reply : unknown());
        }
        next();
    }

    /**
     * Handles a failed append. The entry may still be committed, so the outcome is unknown. The next decision uses the
     * state that is committed by then.
     */
    public void failAppended() {
        Appended inFlight = appended;
        appended = null;
        if (inFlight != null) {
            inFlight.onReply.accept(unknown());
        }
        next();
    }

    private static Reply unknown() {
        return Reply.error(
                ErrorCode.TIMEOUT,
                "the change was not committed in time; it may still be committed. Try again");
    }
}
