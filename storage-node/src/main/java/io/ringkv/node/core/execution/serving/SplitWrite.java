package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.request.codec.RequestParser;
import io.ringkv.node.core.request.model.CommandAction;
import io.ringkv.node.core.request.model.DataRequest;
import io.ringkv.node.core.request.model.Origin;
import io.ringkv.node.core.request.model.Route;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.session.PerPrimaryRequests;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.session.SlotSplit;
import io.ringkv.redis.wire.RespValue;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Merges the replies to an {@code MSET} that this node has split. Each slot's part is an operation of its own, because the
 * order of a pipeline and the reply cache are kept per slot.
 */
final class SplitWrite implements Consumer<Reply> {
    private static final Route ROUTE = Route.DEFAULT.with(Route.Scope.PER_PRIMARY);

    private final OperationReplies replies;
    private final long connection;
    private final long sequence;
    private int awaited;

    /** The success that the fewest replicas have acknowledged, which is what {@code WAIT} reports. */
    private @Nullable Reply weakest;

    private @Nullable Reply error;

    SplitWrite(OperationReplies replies, long connection, long sequence, int parts) {
        this.replies = replies;
        this.connection = connection;
        this.sequence = sequence;
        this.awaited = parts;
    }

    static boolean accepts(DataRequest request) {
        return request.isPerPrimary()
                && request.action() instanceof CommandAction command
                && PerPrimaryRequests.isWrite(command.args())
                && request.isPlain()
                && request.route().equals(ROUTE);
    }

    /** Splits a request that this class {@link #accepts}. */
    static List<DataRequest> partsOf(DataRequest mset) {
        List<DataRequest> parts = new ArrayList<>();
        for (Request part :
                new SlotSplit(((CommandAction) mset.action()).args(), false).requests()) {
            parts.add(new DataRequest(
                    part.verb() == Verb.CALL
                            ? RequestParser.commandOf(part)
                            : RequestParser.verbOf(part),
                    Route.DEFAULT,
                    Origin.DEFAULT));
        }
        return parts;
    }

    @Override
    public void accept(Reply part) {
        String failure = part.isError() ? null : RespValue.errorIn(part.block());
        Reply reply = failure == null ? part : Reply.error(ErrorCode.COMMAND_FAILED, failure);
        if (!reply.isError()) {
            weakest = weakest == null || acksOf(reply).compareTo(acksOf(weakest)) < 0
                    ? reply
                    : weakest;
        } else if (error == null || reply.errorClass() == ErrorClass.UNKNOWN) {
            error = reply;
        }
        if (--awaited == 0) {
            replies.send(connection, sequence, outcome(reply));
        }
    }

    private static String acksOf(Reply reply) {
        String acks = reply.field("acks");
        return acks == null ? "" : acks;
    }

    /** An ordinary error promises that nothing was applied. */
    private Reply outcome(Reply last) {
        if (error == null) {
            return weakest == null ? last : weakest;
        }
        return weakest == null || error.errorClass() == ErrorClass.UNKNOWN
                ? error
                : Reply.error(
                        ErrorCode.TIMEOUT, ReplyHandlers.partlyApplied(ReplyHandlers.error(error)));
    }
}
