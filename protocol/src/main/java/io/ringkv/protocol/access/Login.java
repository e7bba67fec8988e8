package io.ringkv.protocol.access;


import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

/** Who uses one connection. It begins as the default user, and keeps its user until it logs in as another one. */
public final class Login {
    /** Why requests are refused while the users are {@link Users#UNKNOWN}. */
    public static final String USERS_UNKNOWN =
            "this server has not learnt its cluster's users from a coordinator yet; nothing was applied."
                    + " Try again, or see: kv status";

    private Users users;
    private User user;
    private boolean known;
    private boolean loggedIn;
    private boolean patient;
    private String certified = "";
    /** Whether nothing needs to be judged. Every request reads this, so it is a field. */
    private boolean free;

    public Login(Users users) {
        this.users = users;
        this.user = users.first();
        reset();
    }

    /** Returns a login that is never judged, for what the process does itself. */
    public static Login ofServer() {
        return new Login(Users.NONE);
    }

    /** Becomes the default user again, as a new connection does. */
    public void reset() {
        as(users.first());
        loggedIn = false;
        known = user.on() && user.nopass();
        free &= known;
    }

    /** Takes the user whose password was right. */
    public void as(User newUser) {
        user = newUser;
        loggedIn = true;
        known = true;
        free = user.mayDoAll();
    }

    /** Takes the user whom a certificate names. Nothing changes if there is none who may log in. */
    public void asCertified(String name) {
        certified = name;
        User named = users.find(name);
        if (named != null && named.on()) {
            as(named);
        }
    }

    /**
     * Takes changed users. A connection that has never logged in begins anew, so that it loses its rights as soon as the
     * default user needs a password. Returns false if the user of this connection is gone, and so the connection has to end. */
    public boolean adopt(Users changed) {
        boolean first = !users.areKnown();
        users = changed;
        if (first) {
            reset();
            asCertified(certified);
            return true;
        }
        User same = changed.find(user.name());
        if (same == null) {
            known = false;
            free = false;
            return false;
        }
        if (loggedIn) {
            as(same);
        } else {
            reset();
        }
        return true;
    }

    /** Decides whether requests wait while the server does not know its users yet, or are refused. */
    public void waitForUsers(boolean waits) {
        patient = waits;
    }

    /** Whether requests that need a user have to wait. */
    public boolean waitsForUsers() {
        return patient && !users.areKnown();
    }

    /** Whether this request has to wait. Servers introduce themselves meanwhile, and operators ask for the status. */
    public boolean delays(Request request) {
        return waitsForUsers()
                && request.verb().role() != Verb.Role.NODE
                && !isIntroduction(request)
                && (request.verb() == Verb.AUTH || !needsNoLogin(request.verb()));
    }

    /** A leader asks this of a coordinator before it adds it, and sends no secret to an address that a client has named. */
    private static boolean isIntroduction(Request request) {
        return request.verb() == Verb.INFO && request.arguments().isEmpty();
    }

    public Users users() {
        return users;
    }

    public User user() {
        return user;
    }

    /** Whether the connection has a user: it has logged in, or needs no password. */
    public boolean isKnown() {
        return known;
    }

    /** Whether this user may do everything, so that requests need not be judged. */
    public boolean isFree() {
        return free;
    }

    /** Whether a connection may send the verb before it has logged in. */
    public static boolean needsNoLogin(Verb verb) {
        return switch (verb) {
            case HELLO, AUTH, HELP, QUIT, STATUS -> true;
            default -> false;
        };
    }

    /** Returns the error for a request of the text protocol while the connection {@linkplain #isKnown has no user}. */
    public @Nullable Reply refusalWithoutUser(Request request) {
        if (!users.areKnown()) {
            return isIntroduction(request) ? null : Reply.error(ErrorCode.STARTING, USERS_UNKNOWN);
        }
        return Reply.error(
                ErrorCode.NOT_LOGGED_IN,
                "log in first, with AUTH USER PASSWORD, kv --user or HTTP's Basic; nothing was applied");
    }

    /** Has a script take the user's rights along, because the node that runs it judges the commands in it. */
    public Request withRights(Request request) {
        if (free) {
            return request;
        }
        if (request.verb() == Verb.EVAL) {
            return request.toBuilder().option(Option.RIGHTS, user.rights()).build();
        }
        boolean hasScript = request.parts().stream().anyMatch(part -> part.verb() == Verb.EVAL);
        return hasScript
                ? request.toBuilder()
                        .parts(request.parts().stream().map(this::withRights).toList())
                        .build()
                : request;
    }
}
