package io.ringkv.node.core.request.pending;

import io.ringkv.model.record.RequestResult;
import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.collection.StringValue;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.Condition;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.VerbAction;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * Deduplicates retried requests (rules I1 to I3). The id is stored in the record that the request wrote. When that
 * record is overwritten, the id moves to a row of its own, unless its client has acknowledged the reply with {@code
 * --settled}. Both are part of the slot's content, so every later primary recognises the request too.
 */
public final class RequestIds {

    private static final String SESSION_IN_FUTURE =
            "the session of this request id was created more than a day in the future; nothing was written."
                    + " Use the session that HELLO returns";

    private static final String TOO_OLD =
            "this session has expired; nothing was applied now, and the"
                    + " request may have been applied before. Read the key; for a new write take a new"
                    + " session with HELLO";

    private static final String REUSED_ID =
            "this request id was used for a different request; nothing was written now. Give each request its own id";

    private final Rows rows;
    private final ClusterClock clock;
    private final AcknowledgedRequests settled = new AcknowledgedRequests();

    public RequestIds(Rows rows, ClusterClock clock) {
        this.rows = rows;
        this.clock = clock;
    }

    /** Whether the client of this request acknowledges its ids, and is not far behind with that. */
    public static boolean acknowledgesPromptly(DataRequest request, RequestId id) {
        return request.settled() >= 0 && id.number() - request.settled() < StoredRequestIds.IDS_MAX;
    }

    /** Records what the request acknowledges. Returns the error if its session has expired, and otherwise null. */
    public @Nullable Reply refusal(DataRequest request, long floorMs) {
        RequestId id = request.id();
        if (id == null) {
            return null;
        }
        if (id.sessionCreatedMs() < floorMs) {
            return Reply.error(ErrorCode.TOO_OLD, TOO_OLD);
        }
        acknowledge(id, request.settled());
        return null;
    }

    /** Records the {@code --settled} of a request with this id. */
    public void acknowledge(RequestId id, long settledNumber) {
        if (settledNumber > 0) {
            settled.acknowledgeUpTo(id, settledNumber);
        }
    }

    /**
     * Validates an id that is not stored yet. Returns the error, or null if the id is valid. The id of a session in the
     * far future would never fall below the session floor, and so would never expire.
     */
    public @Nullable Reply validateNew(long now, RequestId id) {
        return clock.isFarAhead(now, id.sessionCreatedMs()) ? refused(SESSION_IN_FUTURE) : null;
    }

    private static Reply refused(String why) {
        return Reply.error(ErrorCode.BAD_ARGUMENT, why);
    }

    /** Returns the original result of this id on this key; null for a new id. */
    public @Nullable StoredRequestId find(Slot slot, Key key, @Nullable Row newest, RequestId id) {
        if (newest != null && id.equals(newest.requestId())) {
            return new StoredRequestId(id, newest.version(), resultOf(newest));
        }
        return slot.sessions().mayHave(id) ? rows.findRequestId(key, id) : null;
    }

    /** Returns the row that preserves the id of a record about to be overwritten; null if no retry can arrive. */
    public @Nullable StoredRequestId rowForOverwritten(Row overwritten, long floorMs) {
        RequestId id = overwritten.requestId();
        return id == null || settled.has(id)
                ? null
                : rowForOverwrittenOnReplica(overwritten, floorMs);
    }

    /**
     * Returns the same row on a replica, which does not know which requests clients have acknowledged; null if the
     * record has no id, or its session has expired.
     */
    public static @Nullable StoredRequestId rowForOverwrittenOnReplica(
            Row overwritten, long floorMs) {
        RequestId id = overwritten.requestId();
        return id == null || id.sessionCreatedMs() < floorMs
                ? null
                : new StoredRequestId(id, overwritten.version(), resultOf(overwritten));
    }

    /** Whether the client has acknowledged the request, so that no retry can arrive and its id need not be kept. */
    public boolean isAcknowledged(StoredRequestId storedId) {
        return isAcknowledged(storedId.id());
    }

    public boolean isAcknowledged(RequestId id) {
        return settled.has(id.number() < 0 ? id.ofRefusal() : id);
    }

    private static RequestResult resultOf(Row written) {
        return written.isTombstone() ? RequestResult.DELETED : RequestResult.WRITTEN;
    }

    /** Returns the row with the version that made the request's condition fail; null if there is none. */
    public @Nullable StoredRequestId findConflictRow(Key key, RequestId id) {
        return rows.findRequestId(key, id.ofRefusal());
    }

    /** Builds the reply to a retry from the original result. */
    public Reply replayReply(Operation operation, StoredRequestId original, @Nullable Row newest) {
        if (operation.action().isSingleRow() == (original.result() == RequestResult.REPLIED)) {
            return refused(REUSED_ID);
        }
        Reply ok = Reply.ok();
        String version = original.version().toString();
        return switch (original.result()) {
            case WRITTEN -> withResult(operation, original, newest, ok.with("v", version));
            case DELETED -> ok.with("v", version).with("existed", "1");
            case NOTHING_TO_DELETE -> ok.with("existed", "0");
            case CONFLICT -> refused(operation, conflictingVersion(operation, original, newest));
            case REPLIED -> replayStoredReply(operation.action(), original);
        };
    }

    /** Builds the reply to a retry of a buffered operation. */
    public static Reply replayStoredReply(Action retry, StoredRequestId original) {
        Reply stored = original.result() == RequestResult.REPLIED
                ? StoredReply.forRetry(retry, original)
                : null;
        return Objects.requireNonNullElse(stored, refused(REUSED_ID));
    }

    /** Builds the reply to a retry of a request that changed nothing. */
    private static Reply refused(Operation operation, @Nullable Version conflicting) {
        boolean persists = operation.verb() == Verb.PERSIST;
        boolean unconditional = operation.action() instanceof VerbAction verb
                && verb.options().condition().isAlways();
        if (conflicting == null && unconditional && (persists || operation.verb() == Verb.EXPIRE)) {
            return Reply.notFound();
        }
        return persists && unconditional
                ? Reply.ok().with("changed", "0")
                : Condition.conflict(conflicting);
    }

    /** Adds the result of INCR or APPEND, which is known only while the row that the request wrote is the newest. */
    private static Reply withResult(
            Operation operation, StoredRequestId original, @Nullable Row newest, Reply reply) {
        if (newest == null || !newest.version().equals(original.version())) {
            return reply;
        }
        return switch (operation.verb()) {
            case INCR -> reply.with("value", new String(newest.value(), StandardCharsets.US_ASCII));
            case APPEND -> reply.with("bytes", StringValue.lengthOf(newest));
            default -> reply;
        };
    }

    /**
     * Returns the version that made the request's condition fail. Format 1 did not store it; there, the newest row must
     * be the cause if it is older than the record of the failure.
     */
    private @Nullable Version conflictingVersion(
            Operation operation, StoredRequestId original, @Nullable Row newest) {
        StoredRequestId refusal = findConflictRow(operation.key(), original.id());
        if (refusal != null) {
            return refusal.version();
        }
        Version current = Condition.currentVersion(newest);
        return current != null && current.compareTo(original.version()) < 0 ? current : null;
    }
}
