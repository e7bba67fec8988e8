package io.ringkv.simulation.history;

import io.ringkv.simulation.history.Operation.Status;
import io.ringkv.simulation.history.RegisterAccess.Kind;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The operations of one key that carry information, as register accesses on a timeline of calls and returns. At the
 * same instant, calls are ordered before returns, so operations that touch count as overlapping.
 */
final class KeyHistory {
    static final int ABSENT = 0;

    private final Map<String, Integer> valueIds = new HashMap<>();
    private final List<RegisterAccess> accesses = new ArrayList<>();
    private final RegisterAccess[] timeline;

    private KeyHistory(List<Operation> operations) {
        for (Operation operation : operations) {
            RegisterAccess access = access(operation);
            if (access != null) {
                accesses.add(access);
            }
        }
        new UnknownWritePruner(accesses, valueIds.size() + 1).prune();
        timeline = buildTimeline();
    }

    static KeyHistory of(List<Operation> operations) {
        return new KeyHistory(operations);
    }

    /** Returns the accesses in the order of their calls. */
    List<RegisterAccess> accesses() {
        return accesses;
    }

    /** Returns the timeline. Each access appears at its call and, unless its outcome is unknown, at its return. */
    RegisterAccess[] timeline() {
        return timeline;
    }

    boolean allKnown() {
        return accesses.stream().allMatch(RegisterAccess::known);
    }

    int valueCount() {
        return valueIds.size() + 1;
    }

    private int valueId(@Nullable String value) {
        return value == null
                ? ABSENT
                : valueIds.computeIfAbsent(value, added -> valueIds.size() + 1);
    }

    private @Nullable RegisterAccess access(Operation operation) {
        Status status = operation.status();
        boolean unknown = status == Status.UNKNOWN;
        if (status == Status.FAIL || unknown && operation.kind() == Operation.Kind.GET) {
            return null;
        }
        int returned = unknown ? RegisterAccess.NEVER : 0;
        return switch (operation.kind()) {
            case GET -> observing(operation, Kind.READ, valueId(operation.output()));
            case PUT, DELETE ->
                new RegisterAccess(
                        operation,
                        Kind.WRITE,
                        RegisterAccess.NONE,
                        valueId(operation.input()),
                        0,
                        returned);
            case CAS -> status == Status.CONFLICT ? conflict(operation) : swap(operation, returned);
        };
    }

    private static RegisterAccess observing(Operation operation, Kind kind, int value) {
        return new RegisterAccess(operation, kind, value, RegisterAccess.NONE, 0, 0);
    }

    /**
     * Returns the access for a failed compare-and-set. If it reported the current value, it is a read of that value. If
     * that was the expected value, the operation contradicts itself.
     */
    private RegisterAccess conflict(Operation operation) {
        int expected = valueId(operation.expect());
        if (operation.output() == null) {
            return observing(operation, Kind.DIFFERS, expected);
        }
        int seen = valueId(operation.output());
        return observing(operation, Kind.READ, seen == expected ? Integer.MAX_VALUE : seen);
    }

    private @Nullable RegisterAccess swap(Operation operation, int returned) {
        int expected = valueId(operation.expect());
        int written = valueId(operation.input());
        if (expected != written) {
            return new RegisterAccess(operation, Kind.SWAP, expected, written, 0, returned);
        }
        return returned == RegisterAccess.NEVER ? null : observing(operation, Kind.READ, expected);
    }

    private RegisterAccess[] buildTimeline() {
        accesses.sort(Comparator.comparingLong(access -> access.operation().called()));
        Integer[] returns = new Integer[accesses.size()];
        Arrays.setAll(returns, i -> i);
        returns =
                Arrays.stream(returns).filter(i -> accesses.get(i).known()).toArray(Integer[]::new);
        Arrays.sort(
                returns,
                Comparator.comparingLong(i -> accesses.get(i).operation().returned()));
        RegisterAccess[] line = new RegisterAccess[accesses.size() + returns.length];
        int[] called = new int[accesses.size()];
        int[] returned = new int[accesses.size()];
        Arrays.fill(returned, RegisterAccess.NEVER);
        int[] owners = new int[line.length];
        int calls = 0;
        int ends = 0;
        for (int at = 0; at < line.length; at++) {
            boolean call = calls < accesses.size()
                    && (ends == returns.length
                            || accesses.get(calls).operation().called()
                                    <= accesses.get(returns[ends]).operation().returned());
            int access = call ? calls++ : returns[ends++];
            (call ? called : returned)[access] = at;
            owners[at] = access;
        }
        for (int i = 0; i < called.length; i++) {
            RegisterAccess access = accesses.get(i);
            accesses.set(
                    i,
                    new RegisterAccess(
                            access.operation(),
                            access.kind(),
                            access.observes(),
                            access.writes(),
                            called[i],
                            returned[i]));
        }
        Arrays.setAll(line, at -> accesses.get(owners[at]));
        return line;
    }
}
