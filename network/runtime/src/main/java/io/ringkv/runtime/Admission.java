package io.ringkv.runtime;

import io.netty.channel.Channel;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.access.Login;
import io.ringkv.protocol.access.Users;
import io.ringkv.protocol.request.Hello;
import io.ringkv.redis.VerbPermissions;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Access control for an inbound connection: tracks its user, and admits only servers once the limit for client
 * connections is reached.
 */
final class Admission {
    private static final int HANDSHAKE_TIMEOUT_SECONDS = 2;

    /** A starting server receives the user list within this time, unless no coordinator responds. */
    private static final int USERS_TIMEOUT_SECONDS = 5;

    static final Refusal PROTECTED_MODE = Refusal.raw(
            ("-DENIED RingKV is running in protected mode, because the default user has no password, and accepts"
                            + " only clients of its own machine. Set a password there with CONFIG SET requirepass, or"
                            + " restart the server with protected-mode no\r\n")
                    .getBytes(StandardCharsets.US_ASCII),
            true);

    private final Login login;
    private boolean isProtected;
    private boolean serversOnly;

    /** The request, such as FOLLOW or PSYNC, with which this client subscribed to changes; null if there is none. */
    private @Nullable Request followRequest;

    /** @param isProtected whether protected mode applies to this client */
    Admission(Users users, boolean isProtected) {
        login = new Login(users);
        this.isProtected = isProtected;
    }

    /** As in Redis, a client that was admitted stays when the password is removed later. */
    boolean isDeniedByProtectedMode() {
        if (isProtected && login.users().areKnown()) {
            isProtected = login.users().admitsAnonymous();
            return isProtected;
        }
        return false;
    }

    Login login() {
        return login;
    }

    void admitServersOnly() {
        serversOnly = true;
    }

    /**
     * Starts the timeouts of a new connection.
     *
     * @param closeUnlessServer runs when the timeout for a server's HELLO expires, if only servers are admitted
     * @param resume runs when requests stop waiting for the user list
     */
    void opened(Channel channel, Runnable closeUnlessServer, Runnable resume) {
        if (serversOnly) {
            Future<?> unused = channel.eventLoop()
                    .schedule(closeUnlessServer, HANDSHAKE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }
        if (!login.users().areKnown()) {
            login.waitForUsers(true);
            Runnable stopWaiting = () -> {
                login.waitForUsers(false);
                resume.run();
            };
            Future<?> unused = channel.eventLoop()
                    .schedule(stopWaiting, USERS_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }
    }

    static boolean isServerHello(Request request) {
        return request.verb() == Verb.HELLO && Hello.of(request).isFromServer();
    }

    boolean admitsServersOnly() {
        return serversOnly;
    }

    boolean rejectsOverLimit(Request request) {
        return serversOnly && !isServerHello(request);
    }

    void follows(Request follow) {
        followRequest = follow;
    }

    boolean follows() {
        return followRequest != null;
    }

    /** Applies a changed user list. Returns false if the user was deleted, or may no longer receive its changes. */
    boolean updateUsers(Users users) {
        return login.updateUsers(users)
                && (followRequest == null || VerbPermissions.refusal(login, followRequest) == null);
    }
}
