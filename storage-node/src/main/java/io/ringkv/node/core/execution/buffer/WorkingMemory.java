package io.ringkv.node.core.execution.buffer;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

/**
 * Everything that one evaluation holds: rows, pages, intermediate results, Lua values and the reply. An evaluation has no
 * effects, so it is simply stopped when there is no more, and can run again later.
 */
public final class WorkingMemory {
    /** A thread runs one evaluation at a time. Small cross-slot transactions must not wait for large operations. */
    private static final long GUARANTEED_BYTES = 256 << 10;

    private final @Nullable Reservation reservation;
    private final long bytesMax;
    private boolean isLifted;
    private long bytes;
    private long scriptBytes;
    private long wantedBytes;

    private WorkingMemory(@Nullable Reservation reservation, long bytesMax) {
        this.reservation = reservation;
        this.bytesMax = bytesMax;
    }

    /** An event loop evaluates one operation at a time, so its small allowance needs a reservation only if the result is kept. */
    static WorkingMemory onEventLoop(long bytesMax, @Nullable Reservation reservation) {
        return new WorkingMemory(reservation, bytesMax);
    }

    /** The caller must {@link #release} the result. */
    public static WorkingMemory reservedFrom(MemoryAccount account) {
        // Other purposes always hold a little, so a retry would not help an operation that needs
        // the whole limit.
        long bytesMax = account.budget().limitAlone(Purpose.COMMANDS) / 8 * 7;
        return new WorkingMemory(account.reservation(Purpose.COMMANDS), bytesMax);
    }

    /** Lets an evaluation on the event loop finish, whatever it still needs. */
    public void liftLimit() {
        isLifted = true;
    }

    /** Starts again for another evaluation. Only for memory without a reservation. */
    public void restart() {
        isLifted = false;
        bytes = 0;
        scriptBytes = 0;
        wantedBytes = 0;
    }

    /** Reserves memory before it is allocated, or throws {@link StoppedException}. */
    public void require(long more) {
        if (!tryAdd(more)) {
            throw new StoppedException();
        }
    }

    /** Makes sure of this much for Lua values in total. The scripts of an operation use it one after the other. */
    public boolean tryHoldForScript(long total) {
        long more = Math.max(0, total - scriptBytes);
        boolean fits = tryAdd(more);
        scriptBytes += fits ? more : 0;
        return fits;
    }

    private boolean tryAdd(long more) {
        boolean fits = (isLifted || bytes + more <= bytesMax)
                && (reservation == null || tryReserve(reservation, more));
        wantedBytes = fits ? 0 : bytes + more;
        bytes += fits ? more : 0;
        return fits;
    }

    private boolean tryReserve(Reservation from, long more) {
        if (bytes + more > GUARANTEED_BYTES) {
            return from.tryAdd(more);
        }
        from.add(more);
        return true;
    }

    /** Returns how much the evaluation needed when it was stopped for memory; otherwise 0. */
    public long wantedBytes() {
        return wantedBytes;
    }

    /** Whether the evaluation was stopped because it would not fit even on an idle node. */
    boolean isExceeded() {
        return wantedBytes > bytesMax;
    }

    public void release() {
        if (reservation != null) {
            reservation.releaseAll();
        }
    }
}
