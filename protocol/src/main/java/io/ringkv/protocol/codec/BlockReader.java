package io.ringkv.protocol.codec;

import io.netty.buffer.ByteBuf;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.function.LongPredicate;

/**
 * Reads one length-prefixed block and the line end after it, or skips both. A block that has arrived completely is
 * copied once, into an array of its exact size. A block that arrives in fragments takes 4 KiB, or at most four times the bytes
 * received so far. So announcing a large block does not make the receiver allocate it.
 */
public final class BlockReader {
    public enum Progress {
        MORE,
        DONE,
        /** The block needs more memory than its budget allows. */
        OVER_BUDGET,
        /** No line end follows the block, so both sides disagree about where it ends. */
        BROKEN
    }

    private static final byte[] EMPTY = new byte[0];
    private static final int INITIAL_CAPACITY = 4096;

    private final LongPredicate mayHold;
    private final boolean anyTerminator;
    private int length;
    private int read;
    private boolean keep;
    private byte[] block = EMPTY;

    /** @param mayHold whether a fragmented block may use this many bytes; called before they are allocated */
    public BlockReader(LongPredicate mayHold) {
        this(mayHold, false);
    }

    /** @param anyTerminator whether any two bytes end a block, as in RESP */
    public BlockReader(LongPredicate mayHold, boolean anyTerminator) {
        this.mayHold = mayHold;
        this.anyTerminator = anyTerminator;
    }

    public void start(int blockLength, boolean retain) {
        length = blockLength;
        keep = retain;
        read = 0;
        block = EMPTY;
    }

    public Progress read(ByteBuf in) {
        int chunkBytes = Math.min(length - read, in.readableBytes());
        if (chunkBytes > 0 && !readChunk(in, chunkBytes)) {
            return Progress.OVER_BUDGET;
        }
        return read < length ? Progress.MORE : lineEnd(in);
    }

    /** Returns the complete block, or null if it was skipped. */
    public byte @Nullable [] block() {
        byte[] done = block;
        block = EMPTY;
        return keep ? done : null;
    }

    /** Returns the memory that an incomplete block uses so far. */
    public int heldBytes() {
        return block.length;
    }

    /** Returns the memory that the rest of an incomplete block will need. */
    public int announcedBytes() {
        return keep && read < length ? length - block.length : 0;
    }

    /** Frees the memory of the block. */
    public void drop() {
        block = EMPTY;
    }

    private boolean readChunk(ByteBuf in, int chunkBytes) {
        if (keep) {
            if (!ensureCapacity(read + chunkBytes)) {
                return false;
            }
            in.readBytes(block, read, chunkBytes);
        } else {
            in.skipBytes(chunkBytes);
        }
        read += chunkBytes;
        return true;
    }

    private boolean ensureCapacity(int needed) {
        if (needed <= block.length) {
            return true;
        }
        int grown = Math.max(
                needed, Math.max(INITIAL_CAPACITY, (int) Math.min(length, 4L * block.length)));
        int size = needed == length ? length : Math.min(length, grown);
        // A block that has arrived completely is passed on immediately, so it is not charged to the
        // budget.
        boolean arrivedComplete = read == 0 && needed == length;
        if (!arrivedComplete && !mayHold.test(size)) {
            return false;
        }
        block = Arrays.copyOf(block, size);
        return true;
    }

    /** Consumes a line end only when it is complete: a CR alone waits for its LF. */
    private Progress lineEnd(ByteBuf in) {
        if (anyTerminator) {
            boolean complete = in.readableBytes() >= 2;
            in.skipBytes(complete ? 2 : 0);
            return complete ? Progress.DONE : Progress.MORE;
        }
        if (!in.isReadable()) {
            return Progress.MORE;
        }
        int at = in.readerIndex();
        byte first = in.getByte(at);
        if (first == '\n') {
            in.skipBytes(1);
            return Progress.DONE;
        }
        if (first != '\r') {
            return Progress.BROKEN;
        }
        if (in.readableBytes() == 1) {
            return Progress.MORE;
        }
        if (in.getByte(at + 1) != '\n') {
            return Progress.BROKEN;
        }
        in.skipBytes(2);
        return Progress.DONE;
    }
}
