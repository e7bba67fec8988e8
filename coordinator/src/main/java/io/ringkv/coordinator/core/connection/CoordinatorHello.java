package io.ringkv.coordinator.core.connection;

import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.port.LogMember;
import io.ringkv.model.request.Hello;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

/** Builds the {@code HELLO} that a coordinator sends on a connection that it opens. */
public final class CoordinatorHello {
    private static final String WAITING = "waiting";

    private CoordinatorHello() {}

    /** @param secret the cluster's secret; empty for none */
    public static Request.Builder with(String secret) {
        return with(secret, "");
    }

    /**
     * Returns the {@code HELLO} for other coordinators, which reject one from another cluster.
     *
     * @param cluster the id of this coordinator's cluster; empty while it belongs to none
     */
    public static Request.Builder with(String secret, String cluster) {
        Hello hello = Hello.ofCoordinator(secret);
        return (cluster.isEmpty() ? hello : hello.in(cluster)).toBuilder();
    }

    public static Request.Builder with(String secret, Metadata metadata) {
        return with(secret, metadata.created() ? metadata.view().clusterId() : "");
    }

    /** Returns the {@code HELLO} by which a coordinator reports that it waits to be added. */
    public static Request waiting(String secret, LogMember self) {
        return with(secret)
                .option(Option.MODE, WAITING)
                .option(Option.NODE, self.asArgument())
                .build();
    }

    /**
     * Returns the waiting coordinator in the format of {@link LogMember#asArgument}; null for any other {@code HELLO}.
     */
    public static @Nullable String waitingIn(Request hello) {
        return WAITING.equals(hello.option(Option.MODE)) ? hello.option(Option.NODE) : null;
    }
}
