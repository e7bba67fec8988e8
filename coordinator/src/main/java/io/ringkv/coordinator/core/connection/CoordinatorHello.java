package io.ringkv.coordinator.core.connection;

import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

/** The introduction of a coordinator on a connection that it opens. */
public final class CoordinatorHello {
    private CoordinatorHello() {}

    /** @param secret the cluster's secret; empty for none */
    public static Request.Builder with(String secret) {
        Request.Builder hello =
                Request.builder(Verb.HELLO).option(Option.ROLE, "coordinator").argument("1");
        if (!secret.isEmpty()) {
            hello.option(Option.TOKEN, secret);
        }
        return hello;
    }

    /**
     * Returns the introduction to other coordinators, which refuse those of another cluster.
     *
     * @param cluster the id of this coordinator's cluster; empty while it belongs to none
     */
    public static Request.Builder with(String secret, String cluster) {
        Request.Builder hello = with(secret);
        if (!cluster.isEmpty()) {
            hello.option(Option.CLUSTER, cluster);
        }
        return hello;
    }

    public static Request.Builder with(String secret, Metadata metadata) {
        return with(secret, metadata.created() ? metadata.view().clusterId() : "");
    }
}
