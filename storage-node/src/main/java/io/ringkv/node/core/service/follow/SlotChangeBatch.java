package io.ringkv.node.core.service.follow;

import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.service.scan.KeyPage;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Changes read from one slot, buffered until they may be sent to the subscriber. That is when all writes that the slot
 * had at the time of the read are committed. Otherwise a failover could roll back a newer value and restore an older
 * one that the subscriber never received (rule F1).
 */
final class SlotChangeBatch {
    private static final int ITEM_OVERHEAD_BYTES = 100;

    private final PrimaryRole role;

    /** Must be committed before these changes are sent. */
    private final long sequenceAtRead;

    private final List<Item> items = new ArrayList<>();
    private final boolean isAfterGap;
    private int bytes = ITEM_OVERHEAD_BYTES;
    private @Nullable Version through;

    /** @param isAfterGap whether the subscriber may have missed earlier changes, so that all keys of the slot are sent */
    SlotChangeBatch(PrimaryRole role, boolean isAfterGap) {
        this.role = role;
        this.sequenceAtRead = role.lastSequence();
        this.isAfterGap = isAfterGap;
    }

    int slot() {
        return role.slot().number();
    }

    List<Item> items() {
        return items;
    }

    int bytes() {
        return bytes;
    }

    boolean isAfterGap() {
        return isAfterGap;
    }

    /** @param change has no type if it is a delete */
    void add(ListedKey change) {
        items.add(KeyPage.described(change.type() == null ? "DELETED" : "CHANGED", change));
        bytes += ITEM_OVERHEAD_BYTES + change.bytes();
    }

    /** @param version the subscriber's position once it has received these changes */
    void advanceTo(Version version) {
        through = version;
    }

    /** Returns the subscriber's position after these changes; null if more changes of the slot follow. */
    @Nullable
    Version through() {
        return through;
    }

    boolean isCommitted() {
        return role.committed() >= sequenceAtRead;
    }
}
