package io.ringkv.coordinator.core.connection;

import io.ringkv.coordinator.core.metadata.CoordinatorConfig;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.port.LogGroup;
import io.ringkv.coordinator.port.MetadataLog;
import io.ringkv.model.actor.ClusterSecret;
import io.ringkv.model.actor.Network;
import io.ringkv.model.request.Hello;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Handles {@code HELLO} on a coordinator. Nodes and other coordinators are checked for cluster and secret. Clients
 * learn the cluster id.
 */
public final class CoordinatorHandshakes {
    private final CoordinatorConfig config;
    private final Network network;
    private final Metadata metadata;
    private final MetadataLog log;

    private final Set<Long> nodes = new LinkedHashSet<>();
    private final Set<Long> coordinators = new LinkedHashSet<>();
    private String savedCluster = "";

    public CoordinatorHandshakes(
            CoordinatorConfig config, Network network, Metadata metadata, MetadataLog log) {
        this.config = config;
        this.network = network;
        this.metadata = metadata;
        this.log = log;
    }

    /** Sets the cluster of the directory, which is known before the log has been replayed. */
    public void setSavedCluster(String cluster) {
        savedCluster = cluster;
    }

    /** Returns the id of the cluster; empty while this coordinator belongs to none. */
    public String cluster() {
        return metadata.created() ? metadata.view().clusterId() : savedCluster;
    }

    public void disconnected(long connection) {
        nodes.remove(connection);
        coordinators.remove(connection);
    }

    public boolean isNode(long connection) {
        return nodes.contains(connection);
    }

    /** Whether another coordinator opened this connection. Its requests are never forwarded again. */
    public boolean isCoordinator(long connection) {
        return coordinators.contains(connection);
    }

    public Reply hello(long connection, Hello request) {
        Reply refusal = refusal(request);
        if (refusal != null) {
            return refusal;
        }
        if (request.role() == Hello.Role.NODE) {
            nodes.add(connection);
            network.allowOutOfOrderReplies(connection);
        } else if (request.role() == Hello.Role.COORDINATOR) {
            coordinators.add(connection);
            network.allowOutOfOrderReplies(connection);
        }
        return coordinators.contains(connection) ? info() : helloReply();
    }

    /** Returns the reply to {@code INFO}: this process's identity in the cluster and in the group of coordinators. */
    public Reply info() {
        LogGroup group = log.group();
        return helloReply()
                .with("id", group.self())
                .with("leader", group.hasLeader() ? group.leader() : "-")
                .with("log", log.id())
                .with("disk", group.disk(group.self()));
    }

    private Reply helloReply() {
        return Reply.ok()
                .with("proto", "1")
                .with("role", "coordinator")
                .with("cluster", cluster())
                .with("name", metadata.view().clusterName())
                .with("epoch", metadata.view().epoch())
                .with("format", Formats.CURRENT)
                .with("enabled-format", metadata.view().format())
                .with("default-cross-slot", config.crossSlot().toString())
                .with("line", Limits.DEFAULT.lineBytesMax())
                .with("key", Limits.DEFAULT.keyBytesMax());
    }

    private @Nullable Reply refusal(Hello request) {
        String cluster = request.cluster();
        if (cluster != null && !cluster().isEmpty() && !cluster.equals(cluster())) {
            return Reply.error(
                    ErrorCode.WRONG_CLUSTER,
                    "this coordinator serves cluster " + cluster() + "; check the address");
        }
        if (!request.isFromServer()) {
            return null;
        }
        return request.refusal(new ClusterSecret(config.secret()), metadata.view());
    }

    /** Whether the sender has presented the secret. */
    public boolean isOfMember(Hello request) {
        return new ClusterSecret(config.secret()).admits(request.token());
    }
}
