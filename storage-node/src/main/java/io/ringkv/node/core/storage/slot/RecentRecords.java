package io.ringkv.node.core.storage.slot;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.ConsistencyGroup;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The last records of the consistency group that this node has applied as a follower. After a failover, a replica that has lagged
 * replays them. That keeps it complete, and is much faster than a transfer for each of thousands of slots.
 */
public final class RecentRecords {
    private static final int ENTRY_BYTES = 96;
    private static final int REPLY_BYTES = 512 << 10;

    /**
     * @param before the group's position before the message
     * @param block the message, which may also have records of other databases, and refused ones at its end
     */
    private record Message(Version before, long applied, byte[] block) {}

    private final Deque<Message> messages = new ArrayDeque<>();
    private final long bytesMax;
    private final Reservation memory;

    public RecentRecords(long bytesMax, MemoryAccount account) {
        this.bytesMax = bytesMax;
        this.memory = account.reservation(Purpose.LOG_TAIL);
    }

    /** Keeps a message that has taken the group from one position to another. */
    public void add(Version before, Version after, byte[] block) {
        if (after.sequence() > before.sequence()) {
            messages.add(new Message(before, after.sequence() - before.sequence(), block));
            memory.add(ENTRY_BYTES + (long) block.length);
            shrink();
        }
    }

    /** Gives memory back if the budget needs it. */
    public void shrink() {
        while (!messages.isEmpty() && (memory.bytes() > bytesMax || memory.mustShrink())) {
            memory.release(ENTRY_BYTES + (long) messages.remove().block.length);
        }
    }

    public void clear() {
        messages.clear();
        memory.releaseAll();
    }

    /** Returns the next operations after this position, as a block of records; empty if they are not kept. */
    public byte[] after(Version position) {
        List<ReplicatedRecord> found = new ArrayList<>();
        long bytes = 0;
        for (Message message : messages) {
            long known = position.sequence() + found.size() - message.before.sequence();
            if (bytes < REPLY_BYTES
                    && message.before.term() == position.term()
                    && known >= 0
                    && known < message.applied) {
                ReplicatedRecord.decodeAll(message.block).stream()
                        .filter(record -> ConsistencyGroup.SLOTS.contains(record.slot()))
                        .limit(message.applied)
                        .skip(known)
                        .forEach(found::add);
                bytes += message.block.length;
            }
        }
        byte[] block =
                new byte[found.stream().mapToInt(ReplicatedRecord::wireBytes).sum()];
        int at = 0;
        for (ReplicatedRecord record : found) {
            at = record.encode(block, at);
        }
        return block;
    }
}
