package io.ringkv.simulation.history;

import io.ringkv.simulation.history.Linearizability.Violation;
import io.ringkv.simulation.history.Operation.Kind;
import io.ringkv.simulation.history.Operation.Status;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Explains why a key is not linearizable. It finds the shortest prefix of the history, in the order of returns, that
 * has no linearization. It also finds the values that the last operation of that prefix could have observed instead.
 * The original search stops earlier, because it looks ahead at later operations. So the search runs again on prefixes
 * of the history, and on the failing prefix with other results.
 */
// Two different operations may be equal in all fields.
@SuppressWarnings("ReferenceEquality")
final class Explanation {
    private static final int CANDIDATES_MAX = 12;

    /** Each value costs a search, so a long history gets only the likeliest ones. */
    private static final int SEARCHED_OPERATIONS_MAX = 400_000;

    private static final int PRECEDING_WRITES_MAX = 3;

    private final List<Operation> operations;
    private final List<Operation> returns;
    private final Budget budget = Budget.standard();

    private Explanation(List<Operation> operations) {
        this.operations = operations;
        returns = operations.stream()
                .filter(op -> op.status() == Status.OK || op.status() == Status.CONFLICT)
                .sorted(Comparator.comparingLong(Operation::returned)
                        .thenComparingLong(Operation::called))
                .toList();
    }

    /** @param stopped the operation at whose return the search failed */
    static Violation of(String key, List<Operation> operations, Operation stopped) {
        Explanation explanation = new Explanation(operations);
        try {
            return explanation.violation(key, stopped);
        } catch (GaveUpException e) {
            // The key is known not to be linearizable, even without the details.
            return new Violation(key, stopped, List.of(), true, explanation.context(stopped));
        }
    }

    private Violation violation(String key, Operation stopped) {
        int last = firstOffendingReturn(stopped);
        Operation offending = returns.get(last);
        List<Operation> before = prefix(last - 1, offending);
        List<@Nullable String> possible = new ArrayList<>();
        List<@Nullable String> candidates = candidates(before);
        int affordable = Math.max(2, SEARCHED_OPERATIONS_MAX / (before.size() + 1));
        int tried = Math.min(Math.min(CANDIDATES_MAX, affordable), candidates.size());
        for (@Nullable String value : candidates.subList(0, tried)) {
            if (couldSee(before, offending, value)) {
                possible.add(value);
            }
        }
        return new Violation(
                key, offending, possible, candidates.size() > tried, context(offending));
    }

    /**
     * Returns the index of the first return that cannot be linearized. It is near the index where the search stopped,
     * so the method uses an exponential search from there, and then a binary search.
     */
    private int firstOffendingReturn(Operation stopped) {
        int near = identityIndexOf(stopped);
        boolean later = isLinearizable(prefix(near, null));
        int low = later ? near + 1 : 0;
        int high = later ? returns.size() - 1 : near;
        for (int step = 1; high - low > step; step *= 4) {
            int tried = later ? low + step - 1 : high - step;
            boolean isLinearizable = isLinearizable(prefix(tried, null));
            low = isLinearizable ? tried + 1 : low;
            high = isLinearizable ? high : tried;
            if (isLinearizable != later) {
                break;
            }
        }
        while (low < high) {
            int middle = (low + high) >>> 1;
            boolean isLinearizable = isLinearizable(prefix(middle, null));
            low = isLinearizable ? middle + 1 : low;
            high = isLinearizable ? high : middle;
        }
        return low;
    }

    private int identityIndexOf(Operation operation) {
        int index = 0;
        while (returns.get(index) != operation) {
            index++;
        }
        return index;
    }

    private boolean isLinearizable(List<Operation> prefix) {
        return LinearizationSearch.findViolation(KeyHistory.of(prefix), budget) == null;
    }

    /**
     * Returns the operations that had been called at the time of a return. Those that had not returned by then have an
     * unknown outcome.
     */
    private List<Operation> prefix(int last, @Nullable Operation excluded) {
        long until = (excluded == null ? returns.get(last) : excluded).returned();
        List<Operation> prefix = new ArrayList<>(returns.subList(0, last + 1));
        for (Operation later : returns.subList(last + 1, returns.size())) {
            if (later.called() <= until
                    && later != excluded
                    && later.kind() != Kind.GET
                    && later.status() == Status.OK) {
                prefix.add(pending(later));
            }
        }
        for (Operation unknown : operations) {
            if (unknown.status() == Status.UNKNOWN && unknown.called() <= until) {
                prefix.add(unknown);
            }
        }
        return prefix;
    }

    private static Operation pending(Operation op) {
        return new Operation(
                op.client(),
                op.kind(),
                op.key(),
                op.input(),
                op.expect(),
                null,
                Status.UNKNOWN,
                op.called(),
                Long.MAX_VALUE);
    }

    private boolean couldSee(List<Operation> before, Operation offending, @Nullable String value) {
        List<Operation> tried = new ArrayList<>(before);
        tried.add(Operation.read(
                offending.client(),
                offending.key(),
                value,
                offending.called(),
                offending.returned()));
        return isLinearizable(tried);
    }

    /** Returns the written values, the latest first, and null for absent. */
    private static List<@Nullable String> candidates(List<Operation> before) {
        List<@Nullable String> values = new ArrayList<>();
        before.stream()
                .filter(Explanation::writes)
                .sorted(Comparator.comparing((Operation op) -> op.status() == Status.UNKNOWN)
                        .thenComparing(Operation::called, Collections.reverseOrder()))
                .map(Operation::input)
                .filter(value -> value != null)
                .distinct()
                .forEach(values::add);
        values.add(Math.min(2, values.size()), null);
        return values;
    }

    /**
     * Returns the last writes before the operation, the last ones with an unknown outcome, and the operations that
     * overlap it.
     */
    private List<Operation> context(Operation offending) {
        List<Operation> context = new ArrayList<>();
        context.addAll(last(returns, op -> writes(op) && op.returned() < offending.called()));
        context.addAll(last(
                operations,
                op -> writes(op)
                        && op.status() == Status.UNKNOWN
                        && op.called() <= offending.returned()));
        returns.stream()
                .filter(op -> op != offending
                        && op.called() <= offending.returned()
                        && op.returned() >= offending.called())
                .sorted(Comparator.comparingLong(Operation::called))
                .forEach(context::add);
        return context;
    }

    private static boolean writes(Operation op) {
        return op.kind() != Kind.GET && op.status() != Status.CONFLICT;
    }

    private static List<Operation> last(List<Operation> all, Predicate<Operation> predicate) {
        List<Operation> matching = all.stream().filter(predicate).toList();
        return matching.subList(
                Math.max(0, matching.size() - PRECEDING_WRITES_MAX), matching.size());
    }
}
