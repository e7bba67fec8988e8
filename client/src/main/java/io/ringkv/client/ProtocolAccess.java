package io.ringkv.client;

import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Address;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Sends requests of the text protocol through a client, for {@code kv} and the gateway. It is no part of the library's API, and
 * may change in any release.
 */
public final class ProtocolAccess {
    private ProtocolAccess() {}

    /** Returns the {@code AUTH} request. */
    public static Request login(Credentials credentials) {
        return Request.builder(Verb.AUTH)
                .argument(credentials.user())
                .argument(credentials.password())
                .build();
    }

    /** Returns a client whose connections begin with this {@code AUTH} request. */
    public static RingKvClient connect(
            String name, List<Address> servers, @Nullable Request login, @Nullable Tls tls) {
        return RingKvClient.connectWithLogin(name, servers, login, tls);
    }

    /** Sends a request to a server that handles its verb. An error reply completes the future normally. */
    public static CompletableFuture<Reply> send(
            RingKvClient client, Request request, Duration timeout) {
        return client.request(request, timeout);
    }

    /** Sends a request to one specific server. */
    public static CompletableFuture<Reply> send(
            RingKvClient client, Request request, Address to, Duration timeout) {
        return client.request(request, to, timeout);
    }
}
