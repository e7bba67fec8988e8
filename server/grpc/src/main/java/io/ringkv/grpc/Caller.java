package io.ringkv.grpc;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.ringkv.client.Credentials;
import io.ringkv.client.ProtocolAccess;
import io.ringkv.model.access.User;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;

/**
 * Who has made a call. The cluster decides whether to admit it, by the same rules as on its own ports.
 *
 * @param isLocal whether it runs on the gateway's machine
 */
record Caller(Credentials credentials, boolean isLocal) {
    private static final Context.Key<Caller> CURRENT = Context.key("caller");
    private static final Metadata.Key<String> HEADER =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
    private static final String SCHEME = "Basic ";

    /** A caller without the header logs in too, because the gateway's client certificate may name a user. */
    private static final Credentials ANONYMOUS = new Credentials(User.DEFAULT, "");

    static Caller current() {
        return Objects.requireNonNull(CURRENT.get());
    }

    Request login() {
        Request login = ProtocolAccess.login(credentials);
        return isLocal ? login : login.toBuilder().option(Option.REMOTE).build();
    }

    /** Returns null if the header is malformed. */
    private static @Nullable Credentials parse(String header) {
        if (!header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return null;
        }
        try {
            String pair = new String(
                    Base64.getDecoder().decode(header.substring(SCHEME.length()).strip()),
                    StandardCharsets.UTF_8);
            int colon = pair.indexOf(':');
            return colon < 0
                    ? null
                    : new Credentials(pair.substring(0, colon), pair.substring(colon + 1));
        } catch (IllegalArgumentException notBase64) {
            return null;
        }
    }

    /** Sets the {@link #current} caller. */
    static final class Interceptor implements ServerInterceptor {
        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            String header = headers.get(HEADER);
            Credentials credentials = header == null ? ANONYMOUS : parse(header);
            if (credentials == null) {
                call.close(
                        Status.UNAUTHENTICATED.withDescription(
                                "authorization must be Basic with user:password in Base64; nothing was applied"),
                        new Metadata());
                return new ServerCall.Listener<>() {};
            }
            boolean isLocal = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)
                            instanceof InetSocketAddress from
                    && from.getAddress().isLoopbackAddress();
            return Contexts.interceptCall(
                    Context.current().withValue(CURRENT, new Caller(credentials, isLocal)),
                    call,
                    headers,
                    next);
        }
    }
}
