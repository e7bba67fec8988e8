package io.ringkv.simulation.check;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.view.Disk;

import java.nio.charset.StandardCharsets;

/**
 * A key's row on a disk.
 *
 * @param disk the disk that stores the row
 * @param synced whether the row survives a power cut
 */
public record StoredRow(Disk disk, int slot, byte[] key, Row row, boolean synced) {
    String name() {
        return nameOf(slot, key);
    }

    /** Returns the key as text, with its database if that is not 0. */
    static String nameOf(int slot, byte[] key) {
        String name = new String(key, StandardCharsets.UTF_8);
        int database = Slots.databaseOf(slot);
        return database == 0 ? name : name + " in database " + database;
    }
}
