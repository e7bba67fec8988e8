package io.ringkv.node.core.execution.write;

import java.util.BitSet;

/** The slots whose requests wait until maintenance has caught up with their writes. */
public final class MaintenanceLocks {
    private final BitSet locked = new BitSet();

    MaintenanceLocks() {}

    public boolean isLocked(int slot) {
        return locked.get(slot);
    }

    public void lock(int slot) {
        locked.set(slot);
    }

    public void unlock(int slot) {
        locked.clear(slot);
    }
}
