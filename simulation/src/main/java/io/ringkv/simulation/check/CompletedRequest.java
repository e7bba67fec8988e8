package io.ringkv.simulation.check;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

/**
 * A request for a key, with a node's reply.
 *
 * @param lastAcknowledged the newest write of the key that was acknowledged when the request arrived, or null
 */
public record CompletedRequest(
        String node,
        Request request,
        Reply reply,
        AcknowledgedWrites.@Nullable Write lastAcknowledged) {

    int slot() {
        return Slots.of(request.database(), subject());
    }

    String key() {
        return StoredRow.nameOf(slot(), subject());
    }

    /** Returns the key that the reply's version belongs to. */
    private byte[] subject() {
        return request.verb().hasDestination() ? request.arguments().get(1) : request.key();
    }

    /** Whether the reply is a value, at a consistency level that guarantees the newest value. */
    boolean isConfirmedValue() {
        return reply.status() == Status.VALUE && !"one".equals(request.option(Option.LEVEL));
    }

    /**
     * Whether the reply says that the key is absent, at a consistency level that guarantees the newest state. A reply
     * to a request with an id may be a cached result of an earlier attempt, and does not count.
     */
    boolean isConfirmedAbsence() {
        boolean isAbsent = reply.status() == Status.NOT_FOUND
                || request.verb() == Verb.DELETE && "0".equals(reply.field("existed"));
        return isAbsent
                && !request.has(Option.REQUEST_ID)
                && (request.verb().writes() || !"one".equals(request.option(Option.LEVEL)));
    }

    /** Returns the version that the reply names, or null. */
    @Nullable
    Version version() {
        String text = reply.field("v");
        return text == null ? null : Version.parse(text);
    }
}
