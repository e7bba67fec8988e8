package io.ringkv.simulation.check;

import io.ringkv.protocol.record.Version;
import io.ringkv.redis.collection.StringValue;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Every value that any disk ever stored. Some replies omit the value that a write produced; the stored row has it. */
public final class StoredValues extends Invariant {
    /**
     * @param value for a paged string, its head
     * @param expiryMs when the value expires, or {@link io.ringkv.model.record.Row#NEVER}
     * @param pagedBytes the length of a paged string; otherwise 0
     */
    public record Stored(String value, long expiryMs, int pagedBytes) {
        public boolean matches(byte[] bytes) {
            return pagedBytes > 0
                    ? bytes.length == pagedBytes
                    : value.equals(new String(bytes, StandardCharsets.UTF_8));
        }
    }

    private final Map<String, NavigableMap<Version, Stored>> valuesByKey = new TreeMap<>();
    private final Map<String, Set<Version>> tombstones = new TreeMap<>();
    /** The versions of all rows of a slot, and the slot of each key. */
    private final Map<Integer, NavigableSet<Version>> versionsBySlot = new TreeMap<>();

    private final Map<String, Integer> slots = new TreeMap<>();

    /** Versions that are known to be committed, by slot. */
    private final Map<Integer, Set<Version>> acknowledged = new TreeMap<>();

    @Override
    void stored(StoredRow stored) {
        String name = stored.name();
        slots.put(name, stored.slot());
        versionsBySlot
                .computeIfAbsent(stored.slot(), slot -> new TreeSet<>())
                .add(stored.row().version());
        if (stored.row().isTombstone()) {
            tombstones
                    .computeIfAbsent(name, key -> new TreeSet<>())
                    .add(stored.row().version());
        } else if (stored.row().isPut()) {
            valuesByKey
                    .computeIfAbsent(name, key -> new TreeMap<>())
                    .computeIfAbsent(
                            stored.row().version(),
                            version -> new Stored(
                                    new String(stored.row().value(), StandardCharsets.UTF_8),
                                    stored.row().expiryMs(),
                                    stored.row().holdsPagedString()
                                            ? StringValue.lengthOf(stored.row())
                                            : 0));
        }
    }

    @Override
    void replied(CompletedRequest replied) {
        AcknowledgedWrites.Write write = replied.lastAcknowledged();
        if (write != null) {
            acknowledged
                    .computeIfAbsent(replied.request().slot(), slot -> new TreeSet<>())
                    .add(write.version());
        }
    }

    /** Returns the keys that ever had a value. */
    public Collection<String> keys() {
        return valuesByKey.keySet();
    }

    /** Returns the values of a key, oldest version first. */
    public Collection<Stored> of(String key) {
        Map<Version, Stored> versions = valuesByKey.get(key);
        return versions == null ? List.of() : versions.values();
    }

    /**
     * Returns the values of a key that may have been deleted, for whatever reason: some disk had the tombstone, or a
     * write replaced the tombstone before any disk stored it.
     */
    public Collection<Stored> deleted(String key) {
        Map<Version, Stored> deleted = new TreeMap<>();
        NavigableMap<Version, Stored> versions = valuesByKey.getOrDefault(key, new TreeMap<>());
        for (Version tombstone : tombstones.getOrDefault(key, Set.of())) {
            deleted.putAll(possiblyReplacedBy(key, tombstone));
        }
        for (Version version : versions.keySet()) {
            Version before = versions.lowerKey(version);
            if (before != null && hasGapBetween(key, before, version)) {
                deleted.putAll(possiblyReplacedBy(key, version));
            }
        }
        return deleted.values();
    }

    /** A new term may have dropped the versions of older terms that were never acknowledged. */
    private Map<Version, Stored> possiblyReplacedBy(String key, Version newer) {
        Set<Version> committed = acknowledged.getOrDefault(slots.getOrDefault(key, 0), Set.of());
        Map<Version, Stored> replaced = new TreeMap<>();
        for (Map.Entry<Version, Stored> older : valuesByKey
                .getOrDefault(key, new TreeMap<>())
                .headMap(newer, false)
                .descendingMap()
                .entrySet()) {
            replaced.put(older.getKey(), older.getValue());
            if (older.getKey().term() == newer.term() || committed.contains(older.getKey())) {
                break;
            }
        }
        return replaced;
    }

    /**
     * Whether a log position between the two versions, in the newer version's term, was never stored. That happens
     * because an event loop turn stores only the last row of each key.
     */
    private boolean hasGapBetween(String key, Version older, Version newer) {
        boolean isOneTerm = older.term() == newer.term();
        Version from = isOneTerm ? older : new Version(newer.term(), 0);
        NavigableSet<Version> all =
                versionsBySlot.getOrDefault(slots.getOrDefault(key, 0), new TreeSet<>());
        return all.subSet(from, false, newer, false).size()
                < newer.sequence() - from.sequence() - 1;
    }

    /** Returns the values of a key from one version (inclusive) to another (exclusive). */
    Collection<Stored> between(String key, Version from, Version to) {
        return valuesByKey.getOrDefault(key, new TreeMap<>()).subMap(from, to).values();
    }

    /** Returns the value of one version; null if no disk ever stored it. */
    public @Nullable Stored of(String key, Version version) {
        Map<Version, Stored> versions = valuesByKey.get(key);
        return versions == null ? null : versions.get(version);
    }
}
