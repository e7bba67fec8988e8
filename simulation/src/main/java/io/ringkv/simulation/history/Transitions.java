package io.ringkv.simulation.history;

import io.ringkv.simulation.history.RegisterAccess.Kind;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * The transitions of the linearizability search: the possible next steps from a configuration. A read is linearized as
 * soon as the register's value allows it, because it does not affect other accesses. A write is deferred until a
 * pending access needs its value, or until it returns. A write that is overwritten at once (a covered write) need not
 * be linearized explicitly. So configurations differ in what was observed, not in every order of writes.
 *
 * <p>A slot here is the index of a pending access in the bit sets of a {@link SearchState}.
 */
final class Transitions {
    private final Values values;
    private final Unknowns unknowns;
    private final List<@Nullable RegisterAccess> slots = new ArrayList<>();
    private final AwaitedValues awaitedValues = new AwaitedValues();

    private final int words;

    /** @param pendingMax the maximum number of accesses with a known outcome that are pending at once */
    Transitions(Values values, Unknowns unknowns, int pendingMax) {
        words = (pendingMax + 63) / 64;
        this.values = values;
        this.unknowns = unknowns;
    }

    /** Assigns the lowest free slot to the access. */
    int open(RegisterAccess access) {
        int slot = slots.indexOf(null);
        if (slot < 0) {
            slots.add(access);
            return slots.size() - 1;
        }
        slots.set(slot, access);
        return slot;
    }

    void close(int slot) {
        slots.set(slot, null);
    }

    int slotOf(RegisterAccess access) {
        int slot = 0;
        for (RegisterAccess open = slots.get(slot);
                open == null || open.called() != access.called();
                open = slots.get(slot)) {
            slot++;
        }
        return slot;
    }

    /** Returns the slots of the pending accesses of one kind, as a bit set. */
    long[] slotsOf(Kind kind) {
        long[] bits = new long[words];
        for (int slot = 0; slot < slots.size(); slot++) {
            RegisterAccess access = slots.get(slot);
            if (access != null && access.kind() == kind) {
                bits[slot >> 6] |= 1L << slot;
            }
        }
        return bits;
    }

    /** Marks a read that was just called as done, if the register's value allows it. */
    Configuration called(Configuration before, int slot, RegisterAccess access) {
        if (access.writesValue() || !access.isEnabledBy(before.value())) {
            return before;
        }
        long[] changed = before.state().copyOfSlots();
        SearchState.setDone(changed, slot);
        return before.withState(new SearchState(before.value(), changed));
    }

    /** Linearizes a pending access now. Returns null if that overwrites a value that other accesses still need. */
    @Nullable
    Configuration linearize(Configuration before, int slot, RegisterAccess access) {
        long[] changed = before.state().copyOfSlots();
        SearchState.setDone(changed, slot);
        return applyWrite(before.withState(new SearchState(before.value(), changed)), access);
    }

    private @Nullable Configuration applyWrite(Configuration before, RegisterAccess access) {
        int old = before.value();
        int value = values.canonical(access.writes());
        if (value != old && values.isWrittenOnce(old) && isStillRequired(before, old)) {
            return null;
        }
        long[] changed = before.state().copyOfSlots();
        for (int slot = 0; slot < slots.size(); slot++) {
            RegisterAccess open = slots.get(slot);
            if (open == null || before.done(slot)) {
                continue;
            }
            if (open.kind() == Kind.WRITE && access.kind() == Kind.WRITE) {
                SearchState.setCovered(changed, slot);
            } else if (!open.writesValue() && open.isEnabledBy(value)) {
                SearchState.setDone(changed, slot);
            }
        }
        return before.withState(new SearchState(value, changed));
    }

    boolean isStillRequired(Configuration configuration, int value) {
        if (values.requiredLater(value)) {
            return true;
        }
        for (int slot = 0; slot < slots.size(); slot++) {
            RegisterAccess open = slots.get(slot);
            if (open != null
                    && open.requiresValue()
                    && open.observes() == value
                    && !configuration.done(slot)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the configurations after one more step. Steps that linearize {@code returning} only because it returns
     * are omitted.
     */
    List<Configuration> next(
            Configuration current, RegisterAccess returning, boolean usesUnknowns) {
        collectAwaitedValues(current);
        List<Configuration> next = new ArrayList<>();
        for (int slot = 0; slot < slots.size(); slot++) {
            RegisterAccess access = slots.get(slot);
            if (access != null
                    && access.writesValue()
                    && !current.done(slot)
                    && access.isEnabledBy(current.value())) {
                boolean isWorthTrying = access.kind() == Kind.SWAP
                        || access.called() != returning.called() && useful(current, access);
                if (isWorthTrying) {
                    add(next, linearize(current, slot, access));
                }
            }
        }
        for (Unknowns.EquivalenceClass unknownClass :
                usesUnknowns ? unknowns.live() : List.<Unknowns.EquivalenceClass>of()) {
            RegisterAccess access = unknownClass.access();
            if (access.isEnabledBy(current.value())
                    && useful(current, access)
                    && unknownClass.isAvailable(current)) {
                add(next, applyWrite(unknownClass.use(current), access));
            }
        }
        return next;
    }

    private static void add(List<Configuration> all, @Nullable Configuration successor) {
        if (successor != null) {
            all.add(successor);
        }
    }

    private void collectAwaitedValues(Configuration current) {
        awaitedValues.clear();
        for (int slot = 0; slot < slots.size(); slot++) {
            RegisterAccess open = slots.get(slot);
            if (open != null && !current.done(slot)) {
                awaitedValues.add(open);
            }
        }
        for (Unknowns.EquivalenceClass unknownClass : unknowns.live()) {
            RegisterAccess access = unknownClass.access();
            if (access.kind() == Kind.SWAP && unknownClass.isAvailable(current)) {
                awaitedValues.add(access);
            }
        }
    }

    /**
     * Whether another access needs the value that this one writes, right after it. A write of the current value keeps
     * that value for a compare-and-set, and covers other writes.
     */
    private boolean useful(Configuration current, RegisterAccess access) {
        int value = values.canonical(access.writes());
        return value == current.value()
                ? access.kind() == Kind.WRITE
                        && awaitedValues.isAwaitedBySwap(value)
                        && hasUncoveredWrite(current)
                : awaitedValues.includes(value);
    }

    private boolean hasUncoveredWrite(Configuration current) {
        for (int slot = 0; slot < slots.size(); slot++) {
            RegisterAccess open = slots.get(slot);
            if (open != null
                    && open.kind() == Kind.WRITE
                    && !current.done(slot)
                    && !current.covered(slot)) {
                return true;
            }
        }
        return false;
    }
}
