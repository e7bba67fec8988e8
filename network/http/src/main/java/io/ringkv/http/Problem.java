package io.ringkv.http;

import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;

import java.util.Objects;

/** Errors as JSON (RFC 9457). Each says whether anything was applied. */
final class Problem {
    private static final String TYPE = "application/problem+json";

    private Problem() {}

    /** @param reply an error */
    static HttpReply of(Reply reply) {
        if (reply.isError(ErrorCode.NOT_LOGGED_IN)) {
            return notLoggedIn(reply.text());
        }
        ErrorClass errorClass = Objects.requireNonNullElse(reply.errorClass(), ErrorClass.UNKNOWN);
        String code = Objects.requireNonNullElse(reply.errorCode(), "");
        HttpReply response = of(status(errorClass, code), errorClass, code, reply.text());
        return errorClass == ErrorClass.BUSY ? response.with("Retry-After", "1") : response;
    }

    /** Returns the 401 response that makes browsers prompt for a user and password. */
    static HttpReply notLoggedIn(String text) {
        return of(401, ErrorClass.AUTH, ErrorCode.NOT_LOGGED_IN.name(), text)
                .with("WWW-Authenticate", "Basic realm=\"RingKV\", charset=\"UTF-8\"");
    }

    static HttpReply tlsRequired() {
        return of(
                403,
                ErrorClass.AUTH,
                ErrorCode.TLS_REQUIRED.name(),
                "TLS is required here, so use https; if you have sent a password, change it, because it"
                        + " went over the network unencrypted");
    }

    private static int status(ErrorClass error, String code) {
        return switch (error) {
            case RETRY, REDIRECT -> 503;
            case BUSY -> 429;
            case UNKNOWN -> 504;
            case FATAL ->
                code.equals(ErrorCode.TOO_LARGE.name())
                        ? 413
                        : code.equals(ErrorCode.WRONG_TYPE.name()) ? 409 : 400;
            case AUTH -> 403;
        };
    }

    /** @param invalid its message tells the client what is wrong with the request */
    static HttpReply of(IllegalArgumentException invalid) {
        return refused(400, ErrorCode.BAD_ARGUMENT.name(), String.valueOf(invalid.getMessage()));
    }

    /** Returns an error for a request that was rejected before it reached the node core. */
    static HttpReply refused(int status, String code, String text) {
        return of(status, ErrorClass.FATAL, code, text);
    }

    static HttpReply of(int status, ErrorClass errorClass, String code, String text) {
        byte[] body = JsonText.bytes(json -> {
            json.writeStringField("title", text);
            json.writeNumberField("status", status);
            json.writeStringField("code", code);
            json.writeStringField("class", errorClass.name());
            if (errorClass == ErrorClass.UNKNOWN) {
                json.writeStringField("applied", "unknown");
            } else {
                json.writeBooleanField("applied", false);
            }
        });
        return HttpReply.of(status, TYPE, body);
    }
}
