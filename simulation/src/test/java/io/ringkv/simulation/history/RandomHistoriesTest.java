package io.ringkv.simulation.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.simulation.history.Operation.Kind;
import io.ringkv.simulation.history.Operation.Status;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Compares the checker with the brute-force definition, and tests how large a history may be. */
class RandomHistoriesTest {
    private static final int HISTORIES = 5_000;
    private static final int LARGE = Integer.getInteger("ringkv.history.size", 50_000);

    private static RandomHistories small(Random random) {
        return new RandomHistories(
                1 + random.nextInt(5),
                random.nextInt(4),
                random.nextInt(3) * 20,
                30 + random.nextInt(70));
    }

    @Test
    void the_checker_agrees_with_the_definition() {
        int bad = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            Random random = new Random(seed);
            List<Operation> history = small(random).draw(random, "k", 1 + random.nextInt(8));
            for (int changes = random.nextInt(4); changes > 0; changes--) {
                history = RandomHistories.mutated(random, history);
            }
            List<Operation> drawn = history;
            boolean linearizable = BruteForce.linearizable(history);
            bad += linearizable ? 0 : 1;
            KeyHistory key = KeyHistory.of(history);
            assertThat(LinearizationSearch.findViolation(key, Budget.standard()) == null)
                    .as(() -> drawn.toString())
                    .isEqualTo(linearizable);
            assertThat(new LinearizationSearch(key, Effort.EXHAUSTIVE, Budget.standard())
                                    .findViolation()
                            == null)
                    .as(() -> "exhaustive search of " + drawn)
                    .isEqualTo(linearizable);
        }
        assertThat(bad)
                .as("the number of non-linearizable histories")
                .isBetween(HISTORIES / 10, HISTORIES / 2);
    }

    /**
     * Few values and so many unknown outcomes that they must be counted. Compares each {@code Effort} with the
     * definition.
     */
    @Test
    void the_checker_agrees_with_the_definition_where_unknown_outcomes_must_be_counted() {
        int bad = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            Random random = new Random(seed);
            BusyHistories busy = new BusyHistories(
                    3 + random.nextInt(4),
                    1 + random.nextInt(3),
                    30 + random.nextInt(40),
                    60 + random.nextInt(30),
                    random.nextInt(90),
                    300);
            List<Operation> drawn = busy.draw(random, 5 + random.nextInt(4));
            List<Operation> history = busy.withChangedResults(random, drawn, 0, random.nextInt(4));
            boolean linearizable = BruteForce.linearizable(history);
            bad += linearizable ? 0 : 1;
            assertThat(LinearizationSearch.findViolation(KeyHistory.of(history), Budget.standard())
                            == null)
                    .as(history::toString)
                    .isEqualTo(linearizable);
            assertThat(findsLinearization(history, Effort.EXHAUSTIVE))
                    .as(() -> "exhaustive search of " + history)
                    .isEqualTo(linearizable);
            if (linearizable) {
                assertThat(findsLinearization(history, Effort.RELAXED_UNLIMITED))
                        .as(history::toString)
                        .isTrue();
                assertThat(findsLinearization(history, Effort.RELAXED_BY_WEIGHT))
                        .as(history::toString)
                        .isTrue();
            } else {
                assertThat(findsLinearization(history, Effort.WIDE_BEAM_BY_UNKNOWNS))
                        .as(history::toString)
                        .isFalse();
                assertThat(findsLinearization(history, Effort.LOWEST_WEIGHT))
                        .as(history::toString)
                        .isFalse();
            }
        }
        assertThat(bad)
                .as("the number of non-linearizable histories")
                .isBetween(HISTORIES / 10, HISTORIES / 2);
    }

    private static boolean findsLinearization(List<Operation> history, Effort effort) {
        return new LinearizationSearch(KeyHistory.of(history), effort, Budget.standard())
                        .findViolation()
                == null;
    }

    @Test
    void the_reported_operation_is_the_first_return_that_cannot_be_linearized() {
        for (int seed = 0; seed < HISTORIES / 10; seed++) {
            Random random = new Random(seed);
            List<Operation> history = small(random).draw(random, "k", 1 + random.nextInt(8));
            history = RandomHistories.mutated(random, history);
            for (Linearizability.Violation violation : Linearizability.check(history)) {
                long named = violation.unexplained().returned();
                assertThat(BruteForce.linearizable(until(history, named)))
                        .as("seed " + seed + ": " + violation)
                        .isFalse();
                assertThat(BruteForce.linearizable(until(history, named - 1)))
                        .as("seed " + seed + ": " + violation)
                        .isTrue();
            }
        }
    }

    /** Returns the history as it was known at a moment. */
    private static List<Operation> until(List<Operation> history, long moment) {
        List<Operation> part = new ArrayList<>();
        for (Operation operation : history) {
            if (operation.returned() <= moment) {
                part.add(operation);
            } else if (operation.called() <= moment && operation.status() != Status.CONFLICT) {
                part.add(new Operation(
                        operation.client(),
                        operation.kind(),
                        operation.key(),
                        operation.input(),
                        operation.expect(),
                        null,
                        Status.UNKNOWN,
                        operation.called(),
                        Long.MAX_VALUE));
            }
        }
        return part;
    }

    @Test
    @Tag("slow")
    void a_large_history_of_many_keys_gets_a_verdict() {
        Random random = new Random(1);
        RandomHistories histories = new RandomHistories(15, 0, 1, 60);
        List<Operation> all = new ArrayList<>();
        for (int key = 0; key < 50; key++) {
            all.addAll(histories.draw(random, "k" + key, LARGE / 50));
        }
        assertThat(Linearizability.check(all)).isEmpty();
    }

    @Test
    @Tag("slow")
    void a_large_history_of_one_key_gets_a_verdict_whether_good_or_bad() {
        Random random = new Random(2);
        List<Operation> all = new RandomHistories(15, 0, 1, 60).draw(random, "k", LARGE);
        assertThat(Linearizability.check(all)).isEmpty();

        Operation last = all.get(LARGE - 1);
        Operation stale = new Operation(
                99,
                Kind.GET,
                "k",
                null,
                null,
                all.stream()
                        .filter(operation -> operation.kind() == Kind.PUT)
                        .findFirst()
                        .orElseThrow()
                        .input(),
                Status.OK,
                last.called(),
                last.called() + 1);
        all.add(stale);
        assertThat(Linearizability.check(all))
                .singleElement()
                .satisfies(operation -> assertThat(operation.unexplained()).isSameAs(stale));
    }

    @Test
    @Tag("slow")
    void a_large_history_of_few_values_and_many_unknown_outcomes_gets_a_verdict() {
        Random random = new Random(0);
        BusyHistories busy = new BusyHistories(10, 5, 20, 60, 30, 300);
        List<Operation> all = busy.draw(random, LARGE);
        assertThat(Linearizability.check(all)).isEmpty();
    }

    /** Borderline histories, which neither a bounded search proves nor a search without counts refutes. */
    @Test
    @Tag("slow")
    void borderline_histories_get_a_verdict() {
        BusyHistories busy = new BusyHistories(10, 5, 5, 60, 30, 300);
        int bad = 0;
        for (int seed = 0; seed < 3; seed++) {
            Random random = new Random(seed);
            List<Operation> drawn = busy.draw(random, 1_000);
            List<Operation> history = busy.withChangedResults(random, drawn, 500, 100 + 40 * seed);
            KeyHistory key = KeyHistory.of(history);
            bad += LinearizationSearch.findViolation(key, Budget.standard()) == null ? 0 : 1;
        }
        assertThat(bad).as("the number of non-linearizable histories").isBetween(1, 2);
    }

    @Test
    void an_exhausted_budget_gives_no_verdict() {
        Random random = new Random(3);
        List<Operation> history = new RandomHistories(20, 2, 10, 90).draw(random, "k", 500);
        assertThatThrownBy(() -> new LinearizationSearch(
                                KeyHistory.of(history), Effort.EXHAUSTIVE, new Budget(1_000, 500))
                        .findViolation())
                .isInstanceOf(GaveUpException.class);
    }
}
