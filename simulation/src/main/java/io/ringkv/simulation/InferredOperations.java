package io.ringkv.simulation;

import io.ringkv.model.record.Row;
import io.ringkv.simulation.check.SafetyViolation;
import io.ringkv.simulation.check.StoredValues;
import io.ringkv.simulation.check.StoredValues.Stored;
import io.ringkv.simulation.client.IncrOrAppend;
import io.ringkv.simulation.client.SimClient;
import io.ringkv.simulation.history.Operation;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Infers the operations of a history that no reply described completely. They are reconstructed from the stored rows,
 * and the linearizability checker then treats them like all others.
 *
 * <p>An expiry is a compare-and-set from one value to absent, at any time after its deadline, or never. So the checker
 * finds a value that reappears, and an expiry that deletes a newer value. {@link
 * io.ringkv.simulation.check.NoEarlyExpiry} finds expiries at a deadline that was changed or removed. No check finds a
 * value that expires too late.
 *
 * <p>An eviction is the same compare-and-set, at any time. Each tombstone that a disk ever held may be an eviction.
 *
 * <p>An increment or an append is a compare-and-set from the old value to the new one. If its outcome is unknown, each
 * stored value that it may have produced yields a compare-and-set of unknown outcome. That is almost always one value
 * at most, because the clients add random numbers.
 */
final class InferredOperations {
    /** Expiries and evictions belong to no client. */
    private static final int NO_CLIENT = -1;

    private final StoredValues stored;
    private final long clockErrorMs;
    private final boolean evicts;

    /**
     * @param clockErrorMs how far the clock that checks a deadline may be ahead
     * @param evicts whether nodes evict keys when they reach their store limit
     */
    InferredOperations(StoredValues stored, long clockErrorMs, boolean evicts) {
        this.stored = stored;
        this.clockErrorMs = clockErrorMs;
        this.evicts = evicts;
    }

    List<Operation> operations(List<IncrOrAppend> additions) {
        List<Operation> operations = new ArrayList<>();
        for (String key : stored.keys()) {
            if (SimClient.mayExpire(key)) {
                addExpiries(key, operations);
            }
            if (evicts) {
                stored.deleted(key)
                        .forEach(value -> operations.add(compareAndSet(
                                NO_CLIENT, key, value.value(), null, 0, Long.MAX_VALUE)));
            }
        }
        additions.forEach(addition -> add(addition, operations));
        return operations;
    }

    private void addExpiries(String key, List<Operation> to) {
        for (Stored value : stored.of(key)) {
            if (value.expiryMs() != Row.NEVER) {
                long from = Math.max(0, value.expiryMs() - clockErrorMs) * 1_000_000;
                to.add(compareAndSet(NO_CLIENT, key, value.value(), null, from, Long.MAX_VALUE));
            }
        }
    }

    private void add(IncrOrAppend addition, List<Operation> to) {
        String key = addition.key();
        if (addition.version() != null) {
            Stored result = stored.of(key, addition.version());
            String before = result == null ? null : addition.before(result.value());
            if (result == null || before == null) {
                throw new SafetyViolation(
                        addition + " was acknowledged, and its version holds " + result);
            }
            to.add(compareAndSet(addition, before, result.value()));
            return;
        }
        Set<String> values = new HashSet<>();
        stored.of(key).forEach(storedValue -> values.add(storedValue.value()));
        Map<String, String> previousValues = new TreeMap<>();
        for (String value : values) {
            String before = addition.before(value);
            if (before != null && (before.isEmpty() || values.contains(before))) {
                previousValues.put(value, before);
            }
        }
        previousValues.forEach((value, before) -> {
            // If the same request also produced the previous value, it was applied twice: a bug
            // that must not be explained away.
            if (!previousValues.containsKey(before)) {
                to.add(compareAndSet(addition, before, value));
            }
        });
    }

    private static Operation compareAndSet(IncrOrAppend addition, String before, String after) {
        return compareAndSet(
                addition.client(),
                addition.key(),
                before.isEmpty() ? null : before,
                after,
                addition.called(),
                addition.returned());
    }

    private static Operation compareAndSet(
            int client,
            String key,
            @Nullable String before,
            @Nullable String after,
            long called,
            long returned) {
        Operation.Status status =
                returned == Long.MAX_VALUE ? Operation.Status.UNKNOWN : Operation.Status.OK;
        return new Operation(
                client, Operation.Kind.CAS, key, after, before, null, status, called, returned);
    }
}
