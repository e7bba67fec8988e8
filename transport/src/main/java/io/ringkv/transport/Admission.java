package io.ringkv.transport;

import io.ringkv.redis.VerbPermissions;

import io.netty.channel.Channel;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.access.Login;
import io.ringkv.protocol.access.Users;
import io.ringkv.protocol.actor.ClusterSecret;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Decides who may use an accepted connection: its user, or only a server if there is no room for one more client. */
final class Admission {
    private static final int INTRODUCTION_SECONDS = 2;

    /** A server that starts learns its users within this time, unless no coordinator answers. */
    private static final int USERS_SECONDS = 5;

    private final Login login;
    private boolean serversAlone;

    /** The request since which this client gets changes. */
    private @Nullable Request followed;

    Admission(Users users) {
        login = new Login(users);
    }

    Login login() {
        return login;
    }

    void admitServersAlone() {
        serversAlone = true;
    }

    /**
     * Starts the timeouts of a new connection.
     *
     * @param endUnlessServer runs when a server would have introduced itself, if only servers are admitted
     * @param goOn runs when requests no longer wait for the users
     */
    void opened(Channel channel, Runnable endUnlessServer, Runnable goOn) {
        if (serversAlone) {
            Future<?> unused = channel.eventLoop()
                    .schedule(endUnlessServer, INTRODUCTION_SECONDS, TimeUnit.SECONDS);
        }
        if (!login.users().areKnown()) {
            login.waitForUsers(true);
            Runnable stopWaiting = () -> {
                login.waitForUsers(false);
                goOn.run();
            };
            Future<?> unused =
                    channel.eventLoop().schedule(stopWaiting, USERS_SECONDS, TimeUnit.SECONDS);
        }
    }

    static boolean introducesServer(Request request) {
        return request.verb() == Verb.HELLO && ClusterSecret.isOfServer(request);
    }

    boolean hasNoRoomFor(Request request) {
        return serversAlone && !introducesServer(request);
    }

    void follows(Request follow) {
        followed = follow;
    }

    boolean follows() {
        return followed != null;
    }

    /** Takes changed users. Returns false if the user is gone, or may no longer follow. */
    boolean adopt(Users users) {
        return login.adopt(users) && (followed == null || VerbPermissions.refusal(login, followed) == null);
    }
}
