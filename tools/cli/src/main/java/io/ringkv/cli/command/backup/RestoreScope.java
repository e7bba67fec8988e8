package io.ringkv.cli.command.backup;

import io.ringkv.model.index.IndexDefinition;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/**
 * The keys that a restore writes.
 *
 * @param database null for all
 * @param prefix empty for all keys
 */
record RestoreScope(@Nullable Integer database, byte[] prefix) {
    boolean isEverything() {
        return database == null && prefix.length == 0;
    }

    boolean hasDatabase(int number) {
        return database == null || database == number;
    }

    /** Whether the index covers any of the keys. */
    boolean overlaps(IndexDefinition index) {
        return hasDatabase(0)
                && index.prefixes().stream()
                        .anyMatch(covered ->
                                hasKey(covered) || new RestoreScope(0, covered).hasKey(prefix));
    }

    boolean hasKey(byte[] key) {
        return key.length >= prefix.length
                && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }
}
