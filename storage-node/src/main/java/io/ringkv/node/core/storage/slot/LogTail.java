package io.ringkv.node.core.storage.slot;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;

/**
 * The keys that this shard has changed most recently, from which a replica catches up without a scan (rule B1). All slots
 * share one ring of blocks, so a write appends a few bytes and allocates nothing. Each entry links to the previous one
 * of its slot, and names the log position at which the slot was before the change.
 *
 * <p>An entry is {@code distance to the previous 4 | term 8 | position 8 | key length 2 | key}. Its address is the number
 * of bytes before it, including those that were overwritten.
 */
public final class LogTail {
    /** The address of no entry. */
    static final long NONE = -1;

    /** The term of a change to a slot that is at no log position, as in the middle of a transfer. */
    static final long NO_TERM = 0;

    private static final int BLOCK_BYTES_MAX = 32 << 10;
    private static final int BLOCKS_MIN = 4;
    private static final int TERM_AT = 4;
    private static final int POSITION_AT = 12;
    private static final int LENGTH_AT = 20;
    private static final int KEY_AT = 22;
    private static final ByteBuffer NO_BLOCK = ByteBuffer.allocate(0);

    private final MemoryAccount account;
    private final Reservation memory;
    private final int blockBytes;
    private final ByteBuffer[] blocks;
    private ByteBuffer newest = NO_BLOCK;

    /** The address of the oldest block. */
    private long start;

    /** The address after the newest block. */
    private long end;

    private int freeBytes;

    public LogTail(long bytesMax, MemoryAccount account) {
        this.account = account;
        this.memory = account.reservation(Purpose.LOG_TAIL);
        this.blockBytes = (int) Math.min(BLOCK_BYTES_MAX, bytesMax / BLOCKS_MIN);
        this.blocks = new ByteBuffer[(int) (bytesMax / blockBytes)];
    }

    /**
     * Returns the address of the new entry.
     *
     * @param previous the address of the slot's newest entry
     * @param key null if the slot leaves its position without changing a key
     */
    long append(long previous, long term, long position, byte @Nullable [] key) {
        int size = KEY_AT + (key == null ? 0 : key.length);
        if (size > freeBytes) {
            if (size > blockBytes) {
                return NONE;
            }
            startBlock();
        }
        long address = end - freeBytes;
        int at = blockBytes - freeBytes;
        newest.putInt(at, previous < start ? 0 : (int) (address - previous));
        newest.putLong(at + TERM_AT, term);
        newest.putLong(at + POSITION_AT, position);
        newest.putShort(at + LENGTH_AT, (short) (key == null ? -1 : key.length));
        if (key != null) {
            newest.put(at + KEY_AT, key);
        }
        freeBytes -= size;
        return address;
    }

    private void startBlock() {
        long bytesMax =
                Math.min((long) blocks.length * blockBytes, account.fairShare(Purpose.LOG_TAIL));
        boolean grows = start == end || end - start + blockBytes <= bytesMax;
        newest = grows ? ByteBuffer.allocate(blockBytes) : removeOldest();
        blocks[indexOf(end)] = newest;
        end += blockBytes;
        freeBytes = blockBytes;
        memory.resize(end - start);
    }

    private ByteBuffer removeOldest() {
        ByteBuffer oldest = blocks[indexOf(start)];
        blocks[indexOf(start)] = NO_BLOCK;
        start += blockBytes;
        return oldest;
    }

    private int indexOf(long address) {
        return (int) (address / blockBytes % blocks.length);
    }

    /** Gives memory back if the budget needs it. */
    public void shrink() {
        while (end - start > blockBytes && memory.mustShrink()) {
            memory.release(removeOldest().capacity());
        }
    }

    /** Returns the slot's changes so far, the newest first. */
    public Cursor changesOf(Slot slot) {
        return new Cursor(slot.newestChange());
    }

    /** Returns the last position that the slot had in an earlier term; null if the tail has none. */
    public @Nullable Version lastPositionIn(Slot slot, long term) {
        for (Cursor changes = changesOf(slot); changes.next(); ) {
            Version before = changes.before();
            if (before != null && before.term() <= term) {
                return before.term() == term ? before : null;
            }
        }
        return null;
    }

    /** It may be kept over later appends, but its current entry is valid only until the next one. */
    public final class Cursor {
        private long next;
        private ByteBuffer block = NO_BLOCK;
        private int at;

        private Cursor(long first) {
            this.next = first;
        }

        /** Returns false if the tail reaches back no further. */
        public boolean next() {
            if (next < start) {
                return false;
            }
            block = blocks[indexOf(next)];
            at = (int) (next % blockBytes);
            int distance = block.getInt(at);
            next = distance == 0 ? NONE : next - distance;
            return true;
        }

        /** Returns the slot's log position before this change; null if it had none. */
        public @Nullable Version before() {
            long term = block.getLong(at + TERM_AT);
            return term == NO_TERM ? null : new Version(term, block.getLong(at + POSITION_AT));
        }

        /** Returns null if no key has changed. */
        public byte @Nullable [] key() {
            int length = block.getShort(at + LENGTH_AT);
            if (length < 0) {
                return null;
            }
            byte[] key = new byte[length];
            block.get(at + KEY_AT, key);
            return key;
        }
    }
}
