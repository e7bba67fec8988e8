package io.ringkv.redis.request;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;

/** A request cannot be admitted, whatever the state of the cluster. */
public final class InvalidRequestException extends Exception {
    private static final long serialVersionUID = 1;

    private final ErrorCode code;

    public InvalidRequestException(ErrorCode code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    public static InvalidRequestException badArgument(String problem) {
        return new InvalidRequestException(
                ErrorCode.BAD_ARGUMENT, problem + "; nothing was applied");
    }

    public Reply reply() {
        return Reply.error(code, String.valueOf(getMessage()));
    }
}
