package io.ringkv.server;

import io.ringkv.coordinator.server.Peer;
import io.ringkv.protocol.view.Address;
import io.ringkv.runtime.process.ListenOptions.Listen;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Orders the coordinators for a node that shares its process with one of them. The local one comes first, because it
 * knows the leader.
 */
final class CoordinatorOrder {

    private CoordinatorOrder() {}

    /**
     * @param local where the local coordinator listens
     * @param self the local coordinator's entry in the peers, or null if it is the only one
     */
    static List<Address> of(Listen local, List<Peer> all, @Nullable Peer self) {
        List<Address> ordered = new ArrayList<>();
        ordered.add(new Address(
                Address.isWildcard(local.host()) ? Address.LOOPBACK : local.host(), local.port()));
        for (Peer peer : all) {
            if (!peer.equals(self)) {
                ordered.add(peer.coordinator());
            }
        }
        return ordered;
    }
}
