package io.ringkv.integration.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.simulation.history.HistoryFile;
import io.ringkv.simulation.history.Linearizability;
import io.ringkv.simulation.history.Linearizability.Violation;
import io.ringkv.simulation.history.Operation;
import io.ringkv.simulation.history.Operation.Status;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The operations that the clients of one test recorded, the result of the linearizability check, and a summary line.
 */
final class History {
    private final List<Operation> operations;
    private final List<Violation> violations;

    History(List<Operation> operations) {
        this.operations = List.copyOf(operations);
        violations = Linearizability.check(operations);
    }

    long count(Status status) {
        return operations.stream()
                .filter(operation -> operation.status() == status)
                .count();
    }

    double seconds() {
        long first = operations.stream().mapToLong(Operation::called).min().orElse(0);
        long last = operations.stream().mapToLong(Operation::called).max().orElse(0);
        return (last - first) / 1e9;
    }

    /** Returns the longest time, over all keys, during which no operation on one key succeeded. */
    Duration longestGap() {
        Map<String, Long> last = new HashMap<>();
        long longest = 0;
        List<Operation> answered = new ArrayList<>(operations);
        answered.removeIf(operation ->
                operation.status() != Status.OK && operation.status() != Status.CONFLICT);
        answered.sort(Comparator.comparingLong(Operation::returned));
        for (Operation operation : answered) {
            Long before = last.put(operation.key(), operation.returned());
            longest = before == null ? longest : Math.max(longest, operation.returned() - before);
        }
        return Duration.ofNanos(longest);
    }

    boolean linearizable() {
        return violations.isEmpty();
    }

    void write(Path file) throws IOException {
        HistoryFile.write(operations, file);
    }

    void printSummary(String fault) {
        System.out.printf(
                "| %s | %.0f s | %,d | %.1f s | %,d | %d |%n",
                fault,
                seconds(),
                count(Status.OK) + count(Status.CONFLICT),
                longestGap().toMillis() / 1e3,
                count(Status.UNKNOWN),
                violations.size());
    }

    void assertLinearizableAndLive() {
        assertThat(violations).isEmpty();
        long answered = count(Status.OK) + count(Status.CONFLICT);
        assertThat(answered / seconds()).as("completed operations per second").isGreaterThan(10);
    }
}
