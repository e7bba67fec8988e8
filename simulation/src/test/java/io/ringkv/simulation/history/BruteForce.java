package io.ringkv.simulation.history;

import io.ringkv.simulation.history.Operation.Kind;
import io.ringkv.simulation.history.Operation.Status;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A reference checker that follows the definition of linearizability literally: it tries every order of every subset of
 * the unknown operations. Only for a handful of operations.
 */
final class BruteForce {
    private BruteForce() {}

    /** Checks the operations of one key. */
    static boolean linearizable(List<Operation> operations) {
        return hasLinearization(new ArrayList<>(operations), null);
    }

    private static boolean hasLinearization(List<Operation> remaining, String value) {
        if (remaining.stream()
                .allMatch(operation ->
                        operation.status() == Status.UNKNOWN || hasNoEffect(operation))) {
            return true;
        }
        for (Operation next : List.copyOf(remaining)) {
            boolean first = remaining.stream().noneMatch(other -> before(other, next));
            if (first && !hasNoEffect(next) && isLegal(next, value)) {
                remaining.remove(next);
                boolean explained = hasLinearization(remaining, after(next, value));
                remaining.add(next);
                if (explained) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean before(Operation operation, Operation other) {
        boolean returned = operation.status() != Status.UNKNOWN && !hasNoEffect(operation);
        return returned && operation.returned() < other.called();
    }

    private static boolean hasNoEffect(Operation operation) {
        return operation.status() == Status.FAIL
                || operation.kind() == Kind.GET && operation.status() == Status.UNKNOWN;
    }

    private static boolean isLegal(Operation operation, String value) {
        return switch (operation.kind()) {
            case PUT, DELETE -> true;
            case GET -> Objects.equals(operation.output(), value);
            case CAS ->
                operation.status() == Status.CONFLICT
                        ? !Objects.equals(operation.expect(), value)
                                && (operation.output() == null
                                        || operation.output().equals(value))
                        : Objects.equals(operation.expect(), value);
        };
    }

    private static String after(Operation operation, String value) {
        boolean writes = operation.kind() != Kind.GET && operation.status() != Status.CONFLICT;
        return writes ? operation.input() : value;
    }
}
