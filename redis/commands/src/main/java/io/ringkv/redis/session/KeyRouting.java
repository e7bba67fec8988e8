package io.ringkv.redis.session;

import io.ringkv.protocol.Verb;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Level;
import io.ringkv.redis.request.Origin;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.Timeout;
import io.ringkv.redis.wire.RespException;

/** Gives a connection's requests on keys the route that its mode implies: its database, cluster mode, {@code READONLY} and {@code NO-TOUCH}. */
final class KeyRouting {
    static final String CROSS_SLOT = "CROSSSLOT Keys in request don't hash to the same slot";

    private static final Origin UNTOUCHED = new Origin(null, null, null, 0, false);

    private KeyRouting() {}

    /** Returns the scope of a cross-slot transaction, if one is needed. Cluster clients expect an error instead. */
    static Route.Scope scope(boolean crossesSlots, ClientState client) throws RespException {
        if (crossesSlots && client.clusterMode()) {
            throw new RespException(CROSS_SLOT
                    + "; give them a common {tag}, as in {user:1}name and {user:1}mail,"
                    + " or connect to the main port");
        }
        return crossesSlots ? Route.Scope.CROSS_SLOT : Route.Scope.SLOT;
    }

    static DataRequest requestOf(Action action, Route.Scope scope, ClientState client) {
        return requestOf(action, client.database(), scope, client);
    }

    static DataRequest requestOf(
            Action action, int database, Route.Scope scope, ClientState client) {
        Level level = readsFromReplica(action, client) ? Level.ONE : Level.QUORUM;
        Timeout timeout = Timeout.defaultFor(action);
        boolean isPlain = level == Level.QUORUM
                && scope == Route.Scope.SLOT
                && !client.clusterMode()
                && timeout.factor() == 1;
        return new DataRequest(
                action,
                isPlain
                        ? Route.in(database)
                        : new Route(
                                database,
                                level,
                                scope,
                                false,
                                false,
                                client.clusterMode(),
                                Route.NO_EPOCH,
                                timeout),
                client.noTouch() && mayStayUntouched(action) ? UNTOUCHED : Origin.DEFAULT);
    }

    /** A replica could return an old value after its invalidation, which would then stay cached. */
    private static boolean readsFromReplica(Action action, ClientState client) {
        return client.readOnly()
                && client.tracking() == null
                && !action.writes()
                && action.verb() != Verb.WATCH;
    }

    private static boolean mayStayUntouched(Action action) {
        return action instanceof CommandAction command
                ? !command.args().name().equals("touch")
                : action.verb() != Verb.WATCH;
    }
}
