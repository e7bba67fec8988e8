package io.ringkv.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.runtime.HttpCaller;
import io.ringkv.runtime.ServerLoop;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;

/** Reads the user from {@code Authorization: Basic}. */
final class BasicLogin {
    private static final String SCHEME = "Basic ";

    private BasicLogin() {}

    /** Executes a request as the HTTP request's user. The reply is an error if that user lacks the permission. */
    static CompletableFuture<Reply> executeAsUser(
            ServerLoop loop, Request request, HttpCall httpRequest) {
        try {
            return loop.submit(request, caller(httpRequest));
        } catch (IllegalArgumentException invalid) {
            return CompletableFuture.completedFuture(
                    Reply.error(ErrorCode.NOT_LOGGED_IN, String.valueOf(invalid.getMessage())));
        }
    }

    /** Returns the client's identity. Throws an IllegalArgumentException if the header is malformed. */
    static HttpCaller caller(HttpCall httpRequest) {
        String header = httpRequest.headers().get(HttpHeaderNames.AUTHORIZATION);
        if (header == null) {
            return httpRequest.caller();
        }
        if (!header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            throw malformedHeader();
        }
        String pair =
                new String(decoded(header.substring(SCHEME.length())), StandardCharsets.UTF_8);
        int colon = pair.indexOf(':');
        if (colon < 0) {
            throw malformedHeader();
        }
        return httpRequest
                .caller()
                .withPassword(pair.substring(0, colon), pair.substring(colon + 1));
    }

    private static byte[] decoded(String text) {
        try {
            return Base64.getDecoder().decode(text.strip());
        } catch (IllegalArgumentException e) {
            throw malformedHeader();
        }
    }

    private static IllegalArgumentException malformedHeader() {
        return new IllegalArgumentException(
                "Authorization must be Basic with user:password in Base64, as curl --user sends it;"
                        + " nothing was applied");
    }
}
