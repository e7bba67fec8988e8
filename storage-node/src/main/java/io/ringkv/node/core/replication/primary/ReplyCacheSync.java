package io.ringkv.node.core.replication.primary;

import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.request.retry.ReplyCache;
import io.ringkv.node.core.storage.slot.Slot;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Sends the cached replies of a slot to each follower that has got in sync. From there on, it gets them with the records. */
public final class ReplyCacheSync {

    private final RoleTable roles;
    private final ReplyCache cache;

    public ReplyCacheSync(RoleTable roles, ReplyCache cache) {
        this.roles = roles;
        this.cache = cache;
    }

    /**
     * Call this also just before the message that brings followers in sync. If the replies came later and this node failed in
     * between, the next primary would recover a state without its replies.
     */
    public void sendPending() {
        List<Follower> followers = roles.newlySynced();
        if (!followers.isEmpty()) {
            send(followers);
        }
        followers.clear();
    }

    private void send(List<Follower> followers) {
        Map<Peer, List<Slot>> byPeer = new LinkedHashMap<>();
        for (Follower follower : followers) {
            if (follower.state() == Follower.State.IN_SYNC && !follower.role().hasEnded()) {
                byPeer.computeIfAbsent(follower.peer(), any -> new ArrayList<>())
                        .add(follower.role().slot());
            }
        }
        byPeer.forEach((peer, slots) -> {
            // A follower takes the replies only at the same log position.
            peer.flush();
            peer.sendOneWay(cache.copyOf(slots).toRequest());
        });
    }
}
