package io.ringkv.simulation.check;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

class AppendHistoryTest {
    private final AppendHistory history = new AppendHistory();
    private final AppendHistory.Entry both = history.begin(10, List.of("a", "b"));
    private final List<String> written = List.of(both.id());
    private final Map<String, List<String>> applied = Map.of("a", written, "b", written);

    private void read(long called, String ofA, String ofB) {
        AppendHistory.Entry reader = history.begin(called, List.of());
        reader.read("a", ofA);
        reader.read("b", ofB);
        reader.succeeded(called + 1);
    }

    @Test
    void an_unknown_outcome_may_be_all_or_nothing_but_not_half() {
        assertThat(history.violations(applied)).isEmpty();
        assertThat(history.violations(Map.of("a", List.of(), "b", List.of()))).isEmpty();
        assertThat(history.violations(Map.of("a", written, "b", List.of()))).hasSize(1);
    }

    @Test
    void a_failed_transaction_is_absent_and_none_is_applied_twice() {
        assertThat(history.violations(Map.of("a", written, "b", List.of(both.id(), both.id()))))
                .hasSize(1);
        both.failed();
        assertThat(history.violations(applied)).isNotEmpty();
    }

    @Test
    void a_reader_sees_no_half() {
        read(15, AppendHistory.NOTHING, AppendHistory.NOTHING);
        read(17, both.id(), both.id());
        assertThat(history.violations(applied)).isEmpty();

        read(15, both.id(), AppendHistory.NOTHING);
        assertThat(history.violations(applied))
                .singleElement()
                .asString()
                .contains("no serial order");
    }

    @Test
    void a_reader_sees_what_was_acknowledged_before_it_began() {
        both.succeeded(20);
        read(21, AppendHistory.NOTHING, AppendHistory.NOTHING);

        assertThat(history.violations(applied))
                .singleElement()
                .asString()
                .contains("no serial order");
    }

    @Test
    void a_reader_sees_nothing_that_is_lost() {
        read(15, both.id(), both.id());

        assertThat(history.violations(Map.of("a", List.of(), "b", List.of()))).hasSize(2);
    }
}
