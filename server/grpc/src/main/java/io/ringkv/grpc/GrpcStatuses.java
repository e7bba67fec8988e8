package io.ringkv.grpc;

import io.grpc.Status;
import io.grpc.StatusException;
import io.ringkv.client.ConflictException;
import io.ringkv.client.KvException;
import io.ringkv.protocol.ErrorCode;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletionException;

/** Maps request failures to gRPC status codes. */
final class GrpcStatuses {
    private GrpcStatuses() {}

    static StatusException status(Throwable failure) {
        Throwable cause = failure instanceof CompletionException && failure.getCause() != null
                ? failure.getCause()
                : failure;
        return code(cause).withDescription(cause.getMessage()).asException();
    }

    private static Status code(@Nullable Throwable failure) {
        if (failure instanceof ConflictException) {
            return Status.ABORTED;
        }
        if (failure instanceof IllegalArgumentException) {
            return Status.INVALID_ARGUMENT;
        }
        if (!(failure instanceof KvException refusal)) {
            return Status.INTERNAL;
        }
        return switch (refusal.errorClass()) {
            case RETRY, REDIRECT -> Status.UNAVAILABLE;
            case BUSY -> Status.RESOURCE_EXHAUSTED;
            case UNKNOWN -> Status.DEADLINE_EXCEEDED;
            case FATAL ->
                refusal.code().equals(ErrorCode.WRONG_TYPE.name())
                        ? Status.FAILED_PRECONDITION
                        : Status.INVALID_ARGUMENT;
            case AUTH ->
                refusal.code().equals(ErrorCode.NOT_LOGGED_IN.name())
                        ? Status.UNAUTHENTICATED
                        : Status.PERMISSION_DENIED;
        };
    }
}
