package io.ringkv.node.core.execution.append;

import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.replication.primary.Follower;
import io.ringkv.node.core.replication.primary.GroupFrame;
import io.ringkv.node.core.replication.primary.PrimaryRole;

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

    void send(LogEntry entry) {
        for (Follower follower : entry.role().followers()) {
            sendAlone(follower, entry);
        }
    }

    /** Sends the entries that were last added to a frame. Each follower of the whole group applies them atomically (rule S1). */
    void sendTogether(List<LogEntry> entries, GroupFrame frame) {
        // All slots have the same followers, and those of the first one are in the CPU cache.
        PrimaryRole first = frame.group().roles().get(0);
        int bytes = 0;
        for (int i = 0; i < entries.size(); i++) {
            bytes += entries.get(i).bytes();
        }
        for (int i = 0; i < first.followers().size(); i++) {
            Follower ofFirst = first.followers().get(i);
            if (ofFirst.followsGroup()
                    && first.rules().isEnabled(Rule.S1)
                    && tryMakeRoom(ofFirst, bytes)) {
                stream(ofFirst.peer(), entries);
                ofFirst.peer().endOperation(frame.lastEntriesFor(ofFirst, entries.size()));
            } else {
                for (LogEntry entry : entries) {
                    sendAlone(entry.role().followers().get(i), entry);
                }
            }
        }
    }

    private static void stream(Peer peer, List<LogEntry> entries) {
        for (int i = 0; i < entries.size(); i++) {
            List<ReplicatedRecord> records = entries.get(i).records();
            for (int j = 0; j < records.size(); j++) {
                peer.stream(records.get(j), i < entries.size() - 1 || j < records.size() - 1);
            }
        }
    }

    private void sendAlone(Follower follower, LogEntry entry) {
        if (!follower.receivesRecords() || !tryMakeRoom(follower, entry.bytes())) {
            return;
        }
        List<ReplicatedRecord> records = entry.records();
        // During a transfer, the replica may lack the row that a delta applies to.
        boolean takesDeltas = follower.state() == Follower.State.IN_SYNC;
        for (int i = 0; i < records.size(); i++) {
            ReplicatedRecord record = records.get(i);
            follower.peer().stream(
                    takesDeltas ? record : record.withDelta(null), i < records.size() - 1);
        }
        follower.peer().endOperation(new WriteEntry(follower, entry.lastSequence()));
    }

    private boolean tryMakeRoom(Follower follower, int bytes) {
        boolean hasRoom = follower.peer().tryMakeRoomFor(bytes, backlogBytesMax);
        if (!hasRoom) {
            follower.outOfSync(0);
        }
        return hasRoom;
    }
}
