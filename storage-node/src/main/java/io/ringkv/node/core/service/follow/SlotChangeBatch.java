package io.ringkv.node.core.service.follow;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.execution.buffer.WholeStrings;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.service.scan.KeyPage;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.record.ValueType;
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
    private final List<Item> items = new ArrayList<>();
    private boolean isGap;
    private int bytes = ITEM_OVERHEAD_BYTES;
    private long sequenceAtRead;
    private @Nullable Version through;

    SlotChangeBatch(PrimaryRole role) {
        this.role = role;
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

    /** Marks that the subscriber may have missed earlier changes, so all keys of the slot are sent. */
    void markAfterGap() {
        isGap = true;
    }

    boolean isAfterGap() {
        return isGap;
    }

    void add(byte[] key, Row row, WholeStrings strings) {
        ValueType type = row.type();
        Item item = KeyPage.named(type == null ? "DELETED" : "CHANGED", key)
                .with("v", row.version().toString());
        if (row.expiryMs() != Row.NEVER) {
            item = item.with("until-ms", row.expiryMs());
        }
        bytes += ITEM_OVERHEAD_BYTES + key.length;
        byte[] value = strings.read(slot(), row);
        if (value != null) {
            items.add(item.withBlock(value));
            bytes += value.length;
        } else {
            items.add(type == null ? item : item.with("type", type.typeName()));
        }
    }

    /** Adds a delete whose tombstone is gone already. */
    void addDelete(byte[] key, Version version) {
        items.add(KeyPage.named("DELETED", key).with("v", version.toString()));
        bytes += ITEM_OVERHEAD_BYTES + key.length;
    }

    /** Records the slot's current sequence, which must be committed before these changes are sent. */
    void markRead() {
        sequenceAtRead = role.lastSequence();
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
