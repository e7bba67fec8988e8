package io.ringkv.server;

import io.ringkv.coordinator.server.Peer;
import io.ringkv.node.core.config.NodeConfig.Endpoint;
import io.ringkv.transport.process.Address;
import io.ringkv.transport.process.ListenOptions.Listen;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Orders the coordinators for a node that shares its process with one of them. The local one comes first, because it
 * knows the leader.
 */
final class Nearest {

    private Nearest() {}

    /**
     * @param beside where the local coordinator listens
     * @param listed the local coordinator's entry in the peers, or null if it is the only one
     */
    static List<Endpoint> of(Listen beside, List<Peer> all, @Nullable Peer listed) {
        List<Endpoint> nearest = new ArrayList<>();
        nearest.add(new Endpoint(
                Address.isWildcard(beside.host()) ? Address.LOOPBACK : beside.host(),
                beside.port()));
        for (Peer peer : all) {
            if (!peer.equals(listed)) {
                nearest.add(new Endpoint(
                        peer.coordinator().host(), peer.coordinator().port()));
            }
        }
        return nearest;
    }
}
