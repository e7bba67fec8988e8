package io.ringkv.node.core.execution.append;

import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.execution.append.LogEntry.Item;
import io.ringkv.node.core.replication.primary.Follower;
import io.ringkv.node.core.replication.primary.GroupFrame;

import java.util.List;

/** Adds the entries of the slots' logs to the replication streams of their followers. */
final class EntrySender {
    /** An entry in flight to one follower. */
    private record WriteEntry(Follower follower, long sequence) implements Peer.StreamEntry {
        @Override
        public void acknowledged(long streamPosition) {
            follower.acknowledged(streamPosition, sequence);
        }

        @Override
        public long prefetch() {
            return follower.matchSequence() + follower.role().prefetchForReply();
        }
    }

    private final long backlogBytesMax;

    EntrySender(long backlogBytesMax) {
        this.backlogBytesMax = backlogBytesMax;
    }

    /** Sends the records of one slot. */
    void send(List<Item> part) {
        List<Follower> followers = part.get(0).role.followers();
        for (int i = 0; i < followers.size(); i++) {
            sendAlone(followers.get(i), part);
        }
    }

    /** Sends the entry whose parts were last added to a frame. Each follower of the whole group applies them atomically (rule S1). */
    void sendTogether(LogEntry entry, GroupFrame frame, int parts) {
        List<Item> items = entry.items();
        List<Follower> followers = entry.role().anyFollowers();
        int bytes = followers.isEmpty() ? 0 : bytesOf(items);
        for (int i = 0; i < followers.size(); i++) {
            Follower follower = followers.get(i);
            if (follower.followsGroup()
                    && entry.role().rules().isEnabled(Rule.S1)
                    && tryMakeRoom(follower, bytes)) {
                stream(follower.peer(), items, true);
                follower.peer().endOperation(frame.lastPartsFor(follower, parts));
                continue;
            }
            for (int start = 0; start < items.size(); start = entry.endOfPart(start)) {
                sendAlone(
                        items.get(start).role.followers().get(i),
                        entry.items(start, entry.endOfPart(start)));
            }
        }
    }

    private static int bytesOf(List<Item> items) {
        int bytes = 0;
        for (int i = 0; i < items.size(); i++) {
            bytes += items.get(i).record.withDelta(null).wireBytes();
        }
        return bytes;
    }

    private static void stream(Peer peer, List<Item> items, boolean takesDeltas) {
        for (int i = 0; i < items.size(); i++) {
            ReplicatedRecord record = items.get(i).record;
            peer.stream(takesDeltas ? record : record.withDelta(null), i < items.size() - 1);
        }
    }

    private void sendAlone(Follower follower, List<Item> part) {
        if (follower.receivesRecords() && tryMakeRoom(follower, bytesOf(part))) {
            // During a transfer, the replica may lack the row that a delta applies to.
            stream(follower.peer(), part, follower.state() == Follower.State.IN_SYNC);
            long sequence = part.get(part.size() - 1).record.row().sequence();
            follower.peer().endOperation(new WriteEntry(follower, sequence));
        }
    }

    private boolean tryMakeRoom(Follower follower, int bytes) {
        boolean hasRoom = follower.peer().tryMakeRoomFor(bytes, backlogBytesMax);
        if (!hasRoom) {
            follower.outOfSync(0);
        }
        return hasRoom;
    }
}
