package io.ringkv.redis.call;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.wire.RespValue;

/** Gives the reply of a Redis command the status and the error code that it has in the text protocol. */
public final class CallReplies {
    private CallReplies() {}

    /**
     * Derives the status of a {@code CALL} reply from its RESP block: a Redis error becomes {@code ERR}, and nil
     * becomes {@code NOT_FOUND}.
     */
    public static Reply withStatus(Reply reply) {
        byte[] resp = reply.block();
        String error = RespValue.errorIn(resp);
        if (error != null) {
            return error(error);
        }
        return RespValue.isNil(resp) ? Reply.notFound() : reply;
    }

    /** Maps a Redis error, by its first word, to the equivalent text protocol error. */
    public static Reply error(String error) {
        ErrorCode code = switch (error.split(" ", 2)[0]) {
            case "CLUSTERDOWN" -> ErrorCode.UNAVAILABLE;
            case "TRYAGAIN" -> ErrorCode.OVERLOADED;
            case "LOADING" -> ErrorCode.STARTING;
            case "OOM" -> ErrorCode.DISK_FULL;
            case "UNKNOWN" -> ErrorCode.TIMEOUT;
            case "NOAUTH", "WRONGPASS", "DENIED" -> ErrorCode.NOT_LOGGED_IN;
            case "NOPERM" -> ErrorCode.NOT_AUTHORIZED;
            default -> ErrorCode.COMMAND_FAILED;
        };
        return Reply.error(code, error);
    }
}
