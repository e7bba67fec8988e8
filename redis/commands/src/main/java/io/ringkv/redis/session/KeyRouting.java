package io.ringkv.redis.session;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.wire.RespException;

import java.util.List;

/** Adds the options that a connection's mode implies to its data requests: cluster mode, {@code READONLY} and {@code NO-TOUCH}. */
final class KeyRouting {
    static final String CROSS_SLOT = "CROSSSLOT Keys in request don't hash to the same slot";

    /** With {@code --forwarded}, a node that is not the primary redirects the request instead of forwarding it. */
    private static final Request CLUSTER_MODE_OPTIONS =
            Request.builder(Verb.GET).argument("any").option(Option.FORWARDED).build();

    private static final Request CROSS_SLOT_OPTIONS =
            Request.builder(Verb.CALL).option(Option.CROSS_SLOT).build();

    private KeyRouting() {}

    /** Returns the request marked as a cross-slot transaction. Cluster clients expect an error instead. */
    static Request acrossSlots(Request request, ClientState client) throws RespException {
        if (client.clusterMode()) {
            throw new RespException(CROSS_SLOT
                    + "; give them a common {tag}, as in {user:1}name and {user:1}mail,"
                    + " or connect to the main port");
        }
        return request.optionCount() == 0
                ? request.withOptionsOf(CROSS_SLOT_OPTIONS)
                : request.toBuilder().option(Option.CROSS_SLOT).build();
    }

    /** @throws RespException if a client in cluster mode names keys of several slots */
    static void checkClusterMode(List<Request> requests, ClientState client) throws RespException {
        if (client.clusterMode()
                && requests.stream()
                                .filter(request -> request.verb().isData() && request.hasKey())
                                .mapToInt(Request::slot)
                                .distinct()
                                .count()
                        > 1) {
            throw new RespException(CROSS_SLOT);
        }
    }

    /** A replica could return an old value after its invalidation, which would then stay cached. */
    static boolean readsFromReplicas(ClientState client) {
        return client.readOnly() && client.tracking() == null;
    }

    static Request withOptions(Request request, ClientState client) {
        boolean staysUntouched = client.noTouch()
                && request.verb().supports(Option.NO_TOUCH)
                && !(request.invocation() instanceof Args args && args.name().equals("touch"));
        return routed(
                staysUntouched ? request.toBuilder().option(Option.NO_TOUCH).build() : request,
                client);
    }

    private static Request routed(Request request, ClientState client) {
        boolean fromReplica =
                readsFromReplicas(client) && !request.writes() && request.verb() != Verb.WATCH;
        if (!client.clusterMode() && !fromReplica || !request.verb().isData()) {
            return request.in(client.database());
        }
        if (!fromReplica && request.optionCount() == 0) {
            return request.withOptionsOf(CLUSTER_MODE_OPTIONS).in(client.database());
        }
        Request.Builder routed = request.toBuilder();
        if (client.clusterMode()) {
            routed.option(Option.FORWARDED);
        }
        if (fromReplica) {
            routed.option(Option.LEVEL, "one");
        }
        return routed.build().in(client.database());
    }
}
