package io.ringkv.model.access;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

/**
 * The authentication state of one connection. A connection starts as the default user, and keeps its user until it logs
 * in as another one.
 */
public final class Login {
    /** The error text for requests that arrive while the users are {@link Catalog#UNKNOWN}. */
    public static final String USERS_UNKNOWN =
            "this server has not received its cluster's users from a coordinator yet; nothing was applied."
                    + " Try again, or see: kv status";

    /** The temporary user that loads the files of Redis, while all others wait. */
    public static final String LOADER = "ringkv-initial-load";

    public static final String LOADING =
            "RingKV is loading the dataset of Redis; nothing was applied. Try again later";

    private static final String DENIED =
            "DENIED RingKV is running in protected mode, because the default user has no password. Set one from the server's"
                    + " machine with CONFIG SET requirepass, log in with the cluster secret as the password, or restart the"
                    + " server with --anonymous anybody";

    private final AnonymousAccess anonymous;
    private boolean isLocal;
    private Catalog catalog;
    private User user;
    private boolean authenticated;
    private boolean loggedIn;
    private boolean delaysRequests;
    private String certificateUser = "";

    /** The user's rules as its scripts carry them; null until it runs one. */
    private @Nullable String permissions;

    /** Whether permission checks can be skipped. Cached in a field, because every request reads it. */
    private boolean unrestricted;

    /** Creates the login of a client that needs no admission, or has passed it elsewhere. */
    public Login(Catalog catalog) {
        this(catalog, AnonymousAccess.ANYBODY, true);
    }

    /** @param isLocal whether the client runs on this machine */
    public Login(Catalog catalog, AnonymousAccess anonymous, boolean isLocal) {
        this.anonymous = anonymous;
        this.isLocal = isLocal;
        this.catalog = catalog;
        this.user = catalog.defaultUser();
        reset();
    }

    /** Returns a login that may do everything, for the servers' own requests. */
    public static Login ofServer() {
        return new Login(Catalog.NONE);
    }

    /** Reverts to the default user, as on a new connection. */
    public void reset() {
        logInAs(catalog.defaultUser());
        loggedIn = false;
        authenticated = user.on() && user.nopass() && !needsPassword();
        unrestricted &= authenticated;
    }

    /** Treats the client as remote from now on. A gateway asks for this when its own caller is on another machine. */
    public void treatAsRemote() {
        if (isLocal) {
            isLocal = false;
            reset();
        }
    }

    /** Whether this client may not act as a user that has no password, unless it presents the cluster secret. */
    public boolean needsPassword() {
        return switch (anonymous) {
            case NOBODY -> true;
            case LOCAL -> !isLocal && catalog.admitsAnonymous();
            case ANYBODY -> false;
        };
    }

    /**
     * Returns the error for a client that has not logged in.
     *
     * @param usual applies unless the client was refused as the default user, which has no password
     */
    public String loginError(String usual) {
        return needsPassword() && catalog.admitsAnonymous() ? DENIED : usual;
    }

    /** Logs in as a user whose password has been verified. */
    public void logInAs(User newUser) {
        user = newUser;
        permissions = null;
        loggedIn = true;
        authenticated = true;
        unrestricted = user.isUnrestricted() && user.mayUseAllChannels() && !waitsForLoad();
    }

    /**
     * Logs in as the user that a client certificate names. The user stays unchanged if there is no such enabled user.
     */
    public void logInByCertificate(String name) {
        certificateUser = name;
        User named = catalog.find(name);
        if (named != null && named.on()) {
            logInAs(named);
        }
    }

    /**
     * Applies a changed user list. A connection that has never logged in is reset, so that it loses its permissions as
     * soon as the default user needs a password. Returns false if this connection's user was deleted; the connection
     * must then be closed.
     */
    public boolean updateCatalog(Catalog changed) {
        boolean firstLoad = !catalog.isKnown();
        catalog = changed;
        if (firstLoad) {
            reset();
            logInByCertificate(certificateUser);
            return true;
        }
        User current = changed.find(user.name());
        if (current == null) {
            authenticated = false;
            unrestricted = false;
            return false;
        }
        if (loggedIn) {
            logInAs(current);
        } else {
            reset();
        }
        return true;
    }

    /** Sets whether requests are delayed or rejected while the server has not yet received the user list. */
    public void waitForUsers(boolean waits) {
        delaysRequests = waits;
    }

    /** Whether requests that need authentication must wait for the user list. */
    public boolean waitsForUsers() {
        return delaysRequests && !catalog.isKnown();
    }

    /** Whether this request must wait for the user list. Handshakes between servers and status requests do not wait. */
    public boolean mustDelay(Request request) {
        return waitsForUsers()
                && request.verb().role() != Verb.Role.NODE
                && !isIdentityProbe(request)
                && (request.verb() == Verb.AUTH || !needsNoLogin(request.verb()));
    }

    /**
     * Whether the request is a bare INFO. The leader sends one, unauthenticated, to a coordinator before adding it,
     * because it must not send the cluster secret to an address that a client supplied.
     */
    private static boolean isIdentityProbe(Request request) {
        return request.verb() == Verb.INFO && request.arguments().isEmpty();
    }

    /** Whether requests for data are refused, because the cluster has only a part of it so far. */
    public boolean waitsForLoad() {
        return catalog.settings().isLoading() && !user.name().equals(LOADER);
    }

    public Catalog catalog() {
        return catalog;
    }

    public User user() {
        return user;
    }

    /** Whether the connection has logged in, or needs no password. */
    public boolean isAuthenticated() {
        return authenticated;
    }

    /** Whether this user may do everything, so that permission checks can be skipped. */
    public boolean isUnrestricted() {
        return unrestricted;
    }

    /** Whether a connection may send the verb before it has logged in. */
    public static boolean needsNoLogin(Verb verb) {
        return switch (verb) {
            case HELLO, AUTH, HELP, QUIT, STATUS -> true;
            default -> false;
        };
    }

    /**
     * Returns the error for a text protocol request on a connection that is not {@linkplain #isAuthenticated authenticated};
     * null if the request is allowed.
     */
    public @Nullable Reply unauthenticatedError(Request request) {
        if (!catalog.isKnown()) {
            return isIdentityProbe(request) ? null : Reply.error(ErrorCode.STARTING, USERS_UNKNOWN);
        }
        return Reply.error(
                ErrorCode.NOT_LOGGED_IN,
                loginError(
                        "log in first, with AUTH USER PASSWORD, kv --user or HTTP Basic authentication; nothing was applied"));
    }

    /** Returns the user's rules as a script carries them to the node that checks its commands. */
    public String scriptRules() {
        permissions = permissions == null ? user.permissions() : permissions;
        return permissions;
    }
}
