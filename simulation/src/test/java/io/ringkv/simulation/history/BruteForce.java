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
        return ordered(new ArrayList<>(operations), null);
    }

    private static boolean ordered(List<Operation> remaining, String value) {
        if (remaining.stream()
                .allMatch(one -> one.status() == Status.UNKNOWN || hasNoEffect(one))) {
            return true;
        }
        for (Operation next : List.copyOf(remaining)) {
            boolean first = remaining.stream().noneMatch(other -> before(other, next));
            if (first && !hasNoEffect(next) && isLegal(next, value)) {
                remaining.remove(next);
                boolean explained = ordered(remaining, after(next, value));
                remaining.add(next);
                if (explained) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean before(Operation one, Operation other) {
        boolean returned = one.status() != Status.UNKNOWN && !hasNoEffect(one);
        return returned && one.returned() < other.called();
    }

    private static boolean hasNoEffect(Operation one) {
        return one.status() == Status.FAIL
                || one.kind() == Kind.GET && one.status() == Status.UNKNOWN;
    }

    private static boolean isLegal(Operation one, String value) {
        return switch (one.kind()) {
            case PUT, DELETE -> true;
            case GET -> Objects.equals(one.output(), value);
            case CAS ->
                one.status() == Status.CONFLICT
                        ? !Objects.equals(one.expect(), value)
                                && (one.output() == null || one.output().equals(value))
                        : Objects.equals(one.expect(), value);
        };
    }

    private static String after(Operation one, String value) {
        boolean writes = one.kind() != Kind.GET && one.status() != Status.CONFLICT;
        return writes ? one.input() : value;
    }
}
