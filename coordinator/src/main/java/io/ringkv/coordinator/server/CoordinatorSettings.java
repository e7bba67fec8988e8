package io.ringkv.coordinator.server;

import io.ringkv.coordinator.core.metadata.CoordinatorConfig;
import io.ringkv.coordinator.port.LogMember;
import io.ringkv.runtime.process.ListenOptions.Listen;

import java.security.SecureRandom;
import java.util.List;
import java.util.Set;

/**
 * The checked options of a coordinator.
 *
 * @param self this coordinator, with its advertised address
 * @param logHost the host on which the log's port listens
 * @param peers all coordinators, this one included; empty for a single one
 * @param rebuild take missing metadata from the nodes
 * @param rebuildWithout nodes for which the rebuild does not wait
 * @param cluster the core's configuration without the cluster id and the secret, which are known only at the start
 */
public record CoordinatorSettings(
        Listen listen,
        LogMember self,
        String logHost,
        List<LogMember> peers,
        CoordinatorConfig cluster,
        boolean rebuild,
        Set<String> rebuildWithout) {
    public CoordinatorSettings {
        peers = List.copyOf(peers);
    }

    boolean isStandalone() {
        return peers.size() < 2;
    }

    /** Completes a configuration for one run of a coordinator. */
    static CoordinatorConfig configFor(CoordinatorConfig cluster, String clusterId, String secret) {
        return new CoordinatorConfig(
                clusterId,
                cluster.clusterName(),
                cluster.replicas(),
                cluster.virtualNodes(),
                cluster.formAfterNanos(),
                cluster.nodeTimeoutNanos(),
                cluster.restartWaitNanos(),
                cluster.removeAfterNanos(),
                cluster.manualMoves(),
                secret,
                new SecureRandom()
                        .nextLong(
                                CoordinatorConfig.EPOCH_JUMP_MIN, CoordinatorConfig.EPOCH_JUMP_MAX),
                cluster.slots(),
                cluster.colocation(),
                cluster.crossSlot());
    }
}
