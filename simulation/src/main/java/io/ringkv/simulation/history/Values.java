package io.ringkv.simulation.history;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The values of one key, distinguished by time as well as by content. In every linearization, a written value is gone
 * once a later write that is known to have taken effect has returned. So two writes of "a" far from each other count as
 * different values here. A write whose value no access can have observed writes {@link #UNOBSERVED}.
 *
 * <p>Therefore most values are written once, which keeps the search small: such a value cannot be overwritten before
 * all accesses that require it have seen it.
 */
final class Values {
    /** Any value that no access observes. */
    static final int UNOBSERVED = 0;

    /** One value: the part of the timeline in which it may be observed, and how many accesses observe or write it. */
    private static final class Span {
        private final int number;
        private int lastIndex;
        private int writers;
        private int observers;
        private int required;
        private int lastObserved = RegisterAccess.NONE;
        private int lastHeld = RegisterAccess.NONE;

        Span(int number) {
            this.number = number;
        }

        int end() {
            return Math.min(lastObserved, lastHeld);
        }
    }

    private final List<Span> spans = new ArrayList<>();
    private final @Nullable Span[] current;
    private final int[] overwrittenAt;
    private final int[] requiredLater;
    private final boolean[] retired;
    private final List<RegisterAccess> accesses;
    private final RegisterAccess[] timeline;
    private final int first;

    Values(KeyHistory history) {
        current = new @Nullable Span[history.valueCount() + 1];
        overwrittenAt = overwrittenAt(history.timeline());
        spans.add(new Span(UNOBSERVED));
        Span initial = span(KeyHistory.ABSENT, RegisterAccess.NONE, overwrittenAt[0]);
        initial.writers++;
        initial.lastHeld = overwrittenAt[0];
        List<RegisterAccess> renumbered = new ArrayList<>(history.accesses());
        renumbered.replaceAll(this::renumbered);
        renumbered.replaceAll(
                access -> access.writesValue() && spans.get(access.writes()).observers == 0
                        ? access.withValues(access.observes(), UNOBSERVED)
                        : access);
        accesses = renumbered;
        timeline = new RegisterAccess[history.timeline().length];
        for (RegisterAccess access : accesses) {
            timeline[access.called()] = access;
            if (access.known()) {
                timeline[access.returned()] = access;
            }
        }
        first = initial.observers == 0 ? UNOBSERVED : initial.number;
        requiredLater = spans.stream().mapToInt(span -> span.required).toArray();
        retired = new boolean[spans.size()];
    }

    /** Returns, for each timeline index, the first return of a known write that is called there or later. */
    private static int[] overwrittenAt(RegisterAccess[] line) {
        int[] after = new int[line.length + 1];
        after[line.length] = RegisterAccess.NEVER;
        for (int at = line.length - 1; at >= 0; at--) {
            RegisterAccess access = line[at];
            boolean replaces = access.called() == at && access.writesValue() && access.known();
            after[at] = replaces ? Math.min(access.returned(), after[at + 1]) : after[at + 1];
        }
        return after;
    }

    private RegisterAccess renumbered(RegisterAccess access) {
        int observes = RegisterAccess.NONE;
        int writes = RegisterAccess.NONE;
        if (access.kind() != RegisterAccess.Kind.WRITE) {
            int literal = Math.min(access.observes(), current.length - 1);
            Span span = span(literal, access.called(), access.returned());
            span.observers++;
            span.required += access.requiresValue() && access.known() ? 1 : 0;
            span.lastObserved = Math.max(span.lastObserved, access.returned());
            observes = span.number;
        }
        if (access.writesValue()) {
            int held = access.known() ? overwrittenAt[access.returned() + 1] : RegisterAccess.NEVER;
            Span span = span(access.writes(), access.called(), held);
            span.writers++;
            span.lastHeld = Math.max(span.lastHeld, held);
            writes = span.number;
        }
        return access.withValues(observes, writes);
    }

    private Span span(int literal, int from, int to) {
        Span span = current[literal];
        if (span == null || span.lastIndex < from) {
            span = new Span(spans.size());
            spans.add(span);
            current[literal] = span;
        }
        span.lastIndex = Math.max(span.lastIndex, to);
        return span;
    }

    RegisterAccess[] timeline() {
        return timeline;
    }

    /** Returns the value of the register before the first call. */
    int first() {
        return first;
    }

    /**
     * Records the call of an access. If it requires a value, it now counts as pending instead of as a future reader.
     */
    void called(RegisterAccess access) {
        if (access.requiresValue() && access.known()) {
            requiredLater[access.observes()]--;
        }
    }

    boolean requiredLater(int value) {
        return requiredLater[value] > 0;
    }

    /**
     * Whether only one write produces the value, so that all accesses that require the value must read it from that
     * write.
     */
    boolean isWrittenOnce(int value) {
        return spans.get(value).writers == 1;
    }

    boolean required(int value) {
        return spans.get(value).required > 0;
    }

    /** Returns the canonical id of a value: all values that no access can observe any more are treated as one. */
    int canonical(int value) {
        return retired[value] ? UNOBSERVED : value;
    }

    void end(int value) {
        retired[value] = true;
    }

    /** Returns, for each timeline index, the values that no access can observe after it. */
    int[][] retirements() {
        int[][] retirements = new int[timeline.length][];
        int[] none = {};
        Arrays.fill(retirements, none);
        for (Span span : spans) {
            int end = span.end();
            if (span.number != UNOBSERVED
                    && span.observers > 0
                    && end >= 0
                    && end < retirements.length) {
                int[] more = Arrays.copyOf(retirements[end], retirements[end].length + 1);
                more[more.length - 1] = span.number;
                retirements[end] = more;
            }
        }
        return retirements;
    }
}
