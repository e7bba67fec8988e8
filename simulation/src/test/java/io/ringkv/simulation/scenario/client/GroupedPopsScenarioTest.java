package io.ringkv.simulation.scenario.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The blocking pops of workers that find a backlog share log entries, and behave as if each had its own. */
@Tag("thorough")
class GroupedPopsScenarioTest extends Scenario {
    private static final int SLOT = Slots.of(KEY.getBytes(StandardCharsets.UTF_8));
    private static final int WORKERS = 30;

    private final SimHost primary = replicas.get(0);
    private final SimHost home = replicas.get(1);
    private final List<RedisClient> workers =
            Stream.generate(() -> script.redis(home)).limit(WORKERS).toList();

    private void push(int from, int to) {
        script.redis(
                primary,
                "RPUSH " + KEY,
                IntStream.range(from, to).mapToObj(Integer::toString).toArray(String[]::new));
        script.seconds(0.1);
    }

    /** The pause makes their node read all commands in one turn. */
    private void popTogether() {
        script.cluster().pause(home);
        workers.forEach(worker -> worker.send("BLPOP " + KEY + " 0"));
        script.seconds(0.01);
        script.cluster().resume(home);
        script.seconds(0.1);
    }

    private List<String> received() {
        return workers.stream().flatMap(worker -> worker.received().stream()).toList();
    }

    private static List<String> jobs(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(job -> "[" + KEY + ", " + job + "]")
                .toList();
    }

    @Test
    void pops_share_the_write_of_their_list_and_release_their_request_ids() {
        int rounds = 5;
        for (int round = 0; round < rounds; round++) {
            push(round * WORKERS, (round + 1) * WORKERS);
            long before = script.cluster().core(primary).position(SLOT);
            popTogether();
            assertThat(script.cluster().core(primary).position(SLOT) - before)
                    .as("log positions, of which each pop alone takes at least two")
                    .isLessThan(2 * WORKERS);
        }

        assertThat(received()).containsExactlyInAnyOrderElementsOf(jobs(0, rounds * WORKERS));
        assertThat(script.cluster().core(primary).requestIds(SLOT)).isLessThanOrEqualTo(WORKERS);
    }

    @Test
    void the_workers_that_find_nothing_wait() {
        push(0, 10);
        popTogether();
        assertThat(received()).containsExactlyInAnyOrderElementsOf(jobs(0, 10));

        push(10, WORKERS);
        assertThat(received()).containsExactlyInAnyOrderElementsOf(jobs(0, WORKERS));
    }

    @Test
    void a_group_leaves_the_element_that_is_reserved_for_an_older_waiter() {
        RedisClient older = script.redis(replicas.get(2)).send("BLPOP " + KEY + " 0");
        script.seconds(0.1);
        script.cluster().pause(replicas.get(2));
        push(0, 5);
        popTogether();
        script.cluster().resume(replicas.get(2));
        script.seconds(0.1);

        assertThat(received()).containsExactlyInAnyOrderElementsOf(jobs(0, 4));
        assertThat(older.received()).isEqualTo(jobs(4, 5));
    }

    @Test
    void each_worker_gets_its_job_although_the_replies_of_the_group_are_lost() {
        push(0, 2 * WORKERS);
        script.cutOneWay(primary, home);
        popTogether();
        assertThat(received()).isEmpty();
        script.cluster().kill(primary);
        script.heal();
        script.seconds(5);

        assertThat(received()).containsExactlyInAnyOrderElementsOf(jobs(0, WORKERS));
        assertThat(script.redis(home, "LLEN " + KEY)).isEqualTo(Integer.toString(WORKERS));
    }

    @Test
    void retries_that_arrive_together_get_their_stored_replies() {
        push(0, 2 * WORKERS);
        script.cutOneWay(primary, home);
        popTogether();
        script.cluster().coordinators().kill();
        script.seconds(4);
        script.heal();
        script.seconds(5);

        assertThat(received()).containsExactlyInAnyOrderElementsOf(jobs(0, WORKERS));
        assertThat(script.redis(home, "LLEN " + KEY)).isEqualTo(Integer.toString(WORKERS));
    }
}
