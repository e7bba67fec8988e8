package io.ringkv.simulation.history;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/**
 * Checks whether each key behaved like one register. That requires a linearization: an order of its operations that
 * respects real time and is consistent with every reply. An operation with an unknown outcome may take effect at any
 * time after its call, or never. Keys are checked separately: a history is linearizable if the history of each key is.
 */
public final class Linearizability {
    /**
     * A key that is not linearizable, with the first return that shows it. Everything that returned earlier can be
     * linearized. If that return takes too long to find, the return at which the search failed is reported instead,
     * without possible values.
     *
     * @param unexplained the operation whose reply fits no linearization
     * @param possible the values that it could have observed, with null for absent; at most a few
     * @param more whether it could have observed others
     * @param around related operations: those that overlap it, and the writes right before
     */
    public record Violation(
            String key,
            Operation unexplained,
            List<@Nullable String> possible,
            boolean more,
            List<Operation> around) {

        private static final int AROUND_MAX = 16;

        @Override
        public String toString() {
            StringBuilder text = new StringBuilder("key " + Texts.quoted(key)
                    + " is not linearizable: no order explains\n  " + Texts.describe(unexplained)
                    + "\n  possible values: ");
            possible.forEach(value -> text.append(Texts.quoted(value)).append(", "));
            boolean none = possible.isEmpty();
            text.append(
                    more
                            ? none ? "unknown (search limit exceeded), " : "and others, "
                            : none ? "nothing, " : "");
            text.setLength(text.length() - 2);
            text.append(around.isEmpty() ? "\n" : "\n  around it:\n");
            around.stream()
                    .limit(AROUND_MAX)
                    .forEach(one ->
                            text.append("    ").append(Texts.describe(one)).append('\n'));
            if (around.size() > AROUND_MAX) {
                text.append("    and ").append(around.size() - AROUND_MAX).append(" more\n");
            }
            return text.toString();
        }
    }

    private Linearizability() {}

    /**
     * Returns the keys that are not linearizable. Throws {@link GaveUpException} if the search grows too large to
     * finish.
     */
    public static List<Violation> check(List<Operation> history) {
        return check(history, progress -> {});
    }

    /** Like {@link #check(List)}. Also reports, after each key, how many operations have been checked. */
    public static List<Violation> check(List<Operation> history, IntConsumer progress) {
        Map<String, List<Operation>> byKey = new TreeMap<>();
        for (Operation operation : history) {
            byKey.computeIfAbsent(operation.key(), key -> new ArrayList<>()).add(operation);
        }
        List<Violation> violations = new ArrayList<>();
        List<String> tooLarge = new ArrayList<>();
        Budget budget = Budget.standard();
        int done = 0;
        for (Map.Entry<String, List<Operation>> key : byKey.entrySet()) {
            try {
                RegisterAccess offending =
                        LinearizationSearch.findViolation(KeyHistory.of(key.getValue()), budget);
                if (offending != null) {
                    violations.add(
                            Explanation.of(key.getKey(), key.getValue(), offending.operation()));
                }
            } catch (GaveUpException e) {
                tooLarge.add(key.getKey());
            }
            done += key.getValue().size();
            progress.accept(done);
        }
        if (violations.isEmpty() && !tooLarge.isEmpty()) {
            throw new GaveUpException(tooLarge.get(0));
        }
        return violations;
    }
}
