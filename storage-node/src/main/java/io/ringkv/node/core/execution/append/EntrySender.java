package io.ringkv.node.core.execution.append;

import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.replication.primary.Follower;
import io.ringkv.node.core.replication.primary.PrimaryRole;

import java.util.List;

/** Adds the entries of the slots' logs to the replication streams of their followers. */
final class EntrySender {
    /** The stream entry of each record of a log entry but the last; its acknowledgement alone commits nothing. */
    private static final Peer.StreamEntry NON_FINAL_RECORD = streamPosition -> {};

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

    /** Sends entries for slots of the consistency group, which have the same followers. Each follower applies them atomically (rule S1). */
    void sendTogether(List<LogEntry> entries) {
        PrimaryRole first = entries.get(0).role();
        int bytes = 0;
        for (LogEntry entry : entries) {
            bytes += entry.bytes();
        }
        for (int i = 0; i < first.followers().size(); i++) {
            Follower ofFirst = first.followers().get(i);
            boolean joins = ofFirst.followsGroup()
                    && first.rules().isEnabled(Rule.S1)
                    && tryMakeRoom(ofFirst, bytes);
            int left = entries.size();
            for (LogEntry entry : entries) {
                Follower follower = entry.role().followers().get(i);
                if (joins) {
                    stream(follower, entry, --left > 0);
                } else {
                    sendAlone(follower, entry);
                }
            }
        }
    }

    private void sendAlone(Follower follower, LogEntry entry) {
        if (follower.receivesRecords() && tryMakeRoom(follower, entry.bytes())) {
            stream(follower, entry, false);
        }
    }

    private boolean tryMakeRoom(Follower follower, int bytes) {
        boolean hasRoom = follower.peer().tryMakeRoomFor(bytes, backlogBytesMax);
        if (!hasRoom) {
            follower.outOfSync(0);
        }
        return hasRoom;
    }

    private static void stream(Follower follower, LogEntry entry, boolean joinsNext) {
        List<ReplicatedRecord> records = entry.records();
        for (int i = 0; i < records.size() - 1; i++) {
            follower.peer().stream(recordFor(follower, records.get(i)), NON_FINAL_RECORD);
        }
        ReplicatedRecord last = recordFor(follower, records.get(records.size() - 1));
        follower.peer().stream(
                joinsNext ? last.joinedToNext() : last,
                new WriteEntry(follower, last.row().sequence()));
    }

    /** During a transfer, the replica may lack the row that a delta applies to. */
    private static ReplicatedRecord recordFor(Follower follower, ReplicatedRecord record) {
        return follower.state() == Follower.State.IN_SYNC ? record : record.withDelta(null);
    }
}
