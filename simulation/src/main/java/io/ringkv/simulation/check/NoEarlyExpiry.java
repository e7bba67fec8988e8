package io.ringkv.simulation.check;

import io.ringkv.model.record.Row;
import io.ringkv.protocol.record.Version;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * A key that no client deletes disappears only after its value's deadline. A deadline that was changed or removed no
 * longer counts once that change was acknowledged.
 */
public final class NoEarlyExpiry extends Invariant {
    private final StoredValues values;
    private final Predicate<String> onlyExpires;
    private final LongSupplier latestMs;
    private final Map<String, Version> acknowledged = new HashMap<>();
    private final Set<Version> seen = new HashSet<>();

    /**
     * @param onlyExpires selects the keys that only expiry deletes
     * @param latestMs the latest time that a node's clock can show now
     */
    public NoEarlyExpiry(
            StoredValues values, Predicate<String> onlyExpires, LongSupplier latestMs) {
        this.values = values;
        this.onlyExpires = onlyExpires;
        this.latestMs = latestMs;
    }

    @Override
    void stored(StoredRow stored) {
        String key = stored.name();
        Version tombstone = stored.row().version();
        if (!stored.row().isTombstone() || !onlyExpires.test(key) || !seen.add(tombstone)) {
            return;
        }
        Version from = acknowledged.getOrDefault(key, Version.NONE);
        if (from.compareTo(tombstone) > 0) {
            return;
        }
        long now = latestMs.getAsLong();
        Collection<StoredValues.Stored> candidates = values.between(key, from, tombstone);
        boolean due = candidates.stream()
                .anyMatch(value -> value.expiryMs() != Row.NEVER && value.expiryMs() <= now);
        if (!due) {
            throw broken(
                    stored.disk() + " deleted " + key + " in " + tombstone + ", and no value since "
                            + from + " was to expire by " + now + ": " + candidates);
        }
    }

    @Override
    void replied(CompletedRequest completed) {
        Version version = completed.version();
        if (completed.request().verb().writes() && completed.reply().isOk() && version != null) {
            acknowledged.merge(completed.key(), version, Invariant::newer);
        }
    }
}
