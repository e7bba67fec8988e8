package io.ringkv.client.core;

import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

/**
 * Classifies the reply to a request that an earlier attempt may already have applied. The client's safety depends on
 * this class: an unknown outcome is never reported as a failure, and never retried without a request id.
 */
enum Verdict {
    /** The reply is the outcome. */
    FINAL,
    /** This attempt was not applied. The call is retried until its deadline. */
    RETRY,
    /** Another server handles this request. */
    REDIRECT,
    /** This attempt may have been applied. The call is retried if that is safe. */
    RETRY_IF_SAFE,
    /** The outcome is unknown, and no retry can resolve it. */
    UNKNOWN;

    /** @param mayBeApplied whether an earlier attempt of the same request may have been applied, or may still be */
    static Verdict of(Request request, Reply reply, boolean mayBeApplied) {
        ErrorClass errorClass = reply.errorClass();
        if (errorClass == null) {
            // A server stores the result under the request id even if nothing has changed, so an
            // attempt that is still in flight cannot take effect later.
            return FINAL;
        }
        return switch (errorClass) {
            case RETRY, BUSY -> RETRY;
            case REDIRECT -> REDIRECT;
            case FATAL, AUTH -> mayBeApplied ? UNKNOWN : FINAL;
            case UNKNOWN ->
                reply.isError(ErrorCode.TOO_OLD) && isWrite(request) ? UNKNOWN : RETRY_IF_SAFE;
        };
    }

    /** Whether the request is a write whose retry may have a further effect. Adding a coordinator is idempotent. */
    static boolean isWrite(Request request) {
        return request.changes() && request.verb() != Verb.ADD_COORDINATOR;
    }
}
