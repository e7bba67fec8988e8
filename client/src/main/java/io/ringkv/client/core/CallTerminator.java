package io.ringkv.client.core;

import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

/** Completes a call that will not be retried, with the outcome known so far. */
final class CallTerminator {
    private static final String CLOSED = "the client was closed before ";

    private final Routing routing;

    CallTerminator(Routing routing) {
        this.routing = routing;
    }

    void end(Call call) {
        Reply refusal = call.refusal();
        if (call.mayBeApplied()) {
            call.unknown(unknown(refusal));
        } else if (refusal != null) {
            call.complete(call.isWrite() ? refusal : forRead(refusal));
        } else if (call.attempts() > 0) {
            unavailable(call, "no server answered in time", "See the cluster with: kv status");
        } else if (noNodes()) {
            unavailable(call, "the cluster has no storage nodes yet", "Start one with: kv node");
        } else {
            call.unreachable(routing.unreachableReason(call));
        }
    }

    /** Completes a call because its client was closed. If a server refused it, that error is reported instead. */
    void endClosed(Call call) {
        if (call.refusal() != null) {
            end(call);
        } else if (call.mayBeApplied()) {
            call.unknown(CLOSED + "the reply came, so it is not known whether this was applied");
        } else if (call.attempts() > 0) {
            String effect = call.isWrite() ? "; nothing was changed" : "";
            call.complete(Reply.error(ErrorCode.UNAVAILABLE, CLOSED + "the reply came" + effect));
        } else {
            call.unreachable(CLOSED + "this was sent, so nothing was applied");
        }
    }

    /** Describes an unknown outcome. A refusal covers only the last attempt; an earlier one may have been applied. */
    private static String unknown(@Nullable Reply refusal) {
        String what = "it is not known whether this was applied: ";
        if (refusal == null) {
            return what + "no reply came";
        }
        if (refusal.errorClass() == ErrorClass.UNKNOWN) {
            return what + refusal.text();
        }
        return what + "an earlier attempt got no reply, and the last one was refused, because "
                + refusal.text().replace("; nothing was applied", "");
    }

    /** Removes "nothing was applied" from an error, since that is meaningless for a read. */
    private static Reply forRead(Reply refusal) {
        return refusal.withText(refusal.text().replace("; nothing was applied", ""));
    }

    private boolean noNodes() {
        View view = routing.view();
        return view.epoch() > 0 && view.members().isEmpty();
    }

    private static void unavailable(Call call, String what, String next) {
        String effect = call.isWrite() ? "; nothing was changed. " : ". ";
        call.complete(Reply.error(ErrorCode.UNAVAILABLE, what + effect + next));
    }
}
