package io.ringkv.runtime;

import io.netty.channel.Channel;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.access.Login;
import io.ringkv.model.request.Hello;
import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.VerbPermissions;
import io.ringkv.runtime.upgrade.ServersWithoutSecret;

import org.jspecify.annotations.Nullable;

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

    private final Login login;
    private final ServersWithoutSecret olderServers;
    private final boolean isLocal;
    private boolean lacksSecret;
    private boolean serversOnly;

    /** The request, such as FOLLOW or PSYNC, with which this client subscribed to changes; null if there is none. */
    private @Nullable Request followRequest;

    Admission(AccessPolicy access, Catalog catalog, ClientPort port, boolean isLocal) {
        this.login = access.newLogin(catalog, port.anonymous(), isLocal);
        this.olderServers = access.olderServers();
        this.isLocal = isLocal;
    }

    /** Returns a server's HELLO as the actor is to check it. */
    Request serverHello(Request hello) {
        if (Hello.of(hello).token() != null || !isLocal || !olderServers.areAdmitted()) {
            return hello;
        }
        lacksSecret = true;
        return olderServers.withSecret(hello);
    }

    /** Whether this is a server that was admitted without the secret, which is required by now. */
    boolean isSecretOverdue() {
        return lacksSecret && !olderServers.areAdmitted();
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
        if (!login.catalog().isKnown()) {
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

    boolean rejectsOverLimit(AnyRequest request) {
        return serversOnly && !(request instanceof Request hello && isServerHello(hello));
    }

    void follows(Request follow) {
        followRequest = follow;
    }

    boolean follows() {
        return followRequest != null;
    }

    /** Applies a changed user list. Returns false if the user was deleted, or may no longer receive its changes. */
    boolean updateCatalog(Catalog catalog) {
        return login.updateCatalog(catalog)
                && (followRequest == null || VerbPermissions.refusal(login, followRequest) == null);
    }
}
