package io.ringkv.node.core.replication.primary;

import io.ringkv.node.core.cluster.peer.Peer;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The followers in state OUT_OF_SYNC, grouped by peer. They are usually few, even if a node has many roles. A follower
 * that has caught up, or whose role has ended, is removed lazily at the next check.
 */
public final class FollowersOutOfSync {
    private final Map<Peer, List<Follower>> followers = new LinkedHashMap<>();

    /** Returns the list of one peer, to which its followers add themselves once each. */
    List<Follower> of(Peer peer) {
        return followers.computeIfAbsent(peer, p -> new ArrayList<>());
    }

    List<Peer> peers() {
        return List.copyOf(followers.keySet());
    }

    /** Returns the number of listed followers. Some of them may no longer be out of sync. */
    int size() {
        return followers.values().stream().mapToInt(List::size).sum();
    }

    /**
     * Returns the followers that can be queried now. This runs in each tick and usually finds none, so it avoids work
     * for unchanged lists.
     */
    List<Follower> due(Peer peer, long now) {
        List<Follower> due = new ArrayList<>();
        List<Follower> ofPeer = of(peer);
        boolean anyToRemove = false;
        for (Follower follower : ofPeer) {
            if (!follower.keepListedIfOutOfSync()) {
                anyToRemove = true;
            } else if (follower.retryAt() <= now && canQuery(follower)) {
                due.add(follower);
            }
        }
        if (anyToRemove) {
            drop(ofPeer);
        }
        return due;
    }

    private static boolean canQuery(Follower follower) {
        return follower.role().hasRecoveredState() && follower.reachable() && follower.mayCatchUp();
    }

    /** Drops the followers of ended roles. */
    public void removeEnded() {
        followers.values().forEach(FollowersOutOfSync::drop);
    }

    private static void drop(List<Follower> ofPeer) {
        ofPeer.removeIf(follower -> !follower.keepListedIfOutOfSync());
    }
}
