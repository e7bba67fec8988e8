package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.redis.command.Args;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Origin;
import io.ringkv.redis.request.Route;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

class PushOrderTest {

    private final PushOrder order = new PushOrder();

    private static DataRequest call(String line) {
        return call(line, 0);
    }

    private static DataRequest call(String line, int database) {
        List<byte[]> words =
                Stream.of(line.split(" ")).map(word -> word.getBytes(UTF_8)).toList();
        Args args = new Args(Objects.requireNonNull(RedisCommands.TABLE.find(words)), words);
        return new DataRequest(new CommandAction(args, false), Route.in(database), Origin.DEFAULT);
    }

    private List<Long> startedAfterReplyTo(long sequence) {
        List<Long> started = new ArrayList<>();
        order.replied(sequence);
        order.startReady((request, each) -> started.add(each));
        return started;
    }

    @Test
    void pushes_wait_neither_for_each_other_nor_for_reads() {
        assertThat(order.tryStart(0, call("HGET a f"))).isTrue();
        assertThat(order.tryStart(1, call("LPUSH b v"))).isTrue();
        assertThat(order.tryStart(2, call("XADD c * f v"))).isTrue();
    }

    @Test
    void each_job_of_an_endless_pipeline_waits_only_for_the_data_before_it() {
        for (long i = 0; i < 40_000; i += 2) {
            assertThat(order.tryStart(i, call("HSET job f v"))).isTrue();
            assertThat(order.tryStart(i + 1, call("LPUSH queue job"))).isFalse();
            if (i >= 100) {
                assertThat(startedAfterReplyTo(i - 100)).containsExactly(i - 99);
            }
        }
    }

    @Test
    void a_database_of_one_slot_needs_no_wait_but_another_database_does() {
        assertThat(order.tryStart(0, call("HSET job f v", 1))).isTrue();
        assertThat(order.tryStart(1, call("LPUSH queue job", 1))).isTrue();
        assertThat(order.tryStart(2, call("LPUSH queue job", 2))).isFalse();
    }

    @Test
    void a_push_waits_for_an_mset_whose_first_key_is_in_its_slot() {
        assertThat(order.tryStart(0, wholeMset("{t}a 1 b 2"))).isTrue();
        assertThat(order.tryStart(1, call("LPUSH {t}queue job"))).isFalse();
    }

    @Test
    void an_mset_passes_a_deferred_push_unless_they_share_a_slot() {
        assertThat(order.tryStart(0, call("HSET job f v"))).isTrue();
        assertThat(order.tryStart(1, call("LPUSH {t}queue job"))).isFalse();

        assertThat(order.mustPauseFor(wholeMset("a 1 b 2"))).isFalse();
        assertThat(order.mustPauseFor(wholeMset("a 1 {t}b 2"))).isTrue();
    }

    private static DataRequest wholeMset(String pairs) {
        return call("MSET " + pairs).with(Route.Scope.PER_PRIMARY);
    }

    @Test
    void a_blocking_pop_does_not_overtake_a_deferred_push() {
        assertThat(order.tryStart(0, call("HSET job f v"))).isTrue();
        assertThat(order.tryStart(1, call("LPUSH queue job"))).isFalse();
        assertThat(order.mustPauseFor(call("BLPOP queue 1"))).isTrue();
    }

    @Test
    void a_blocking_pop_waits_for_an_earlier_write() {
        assertThat(order.tryStart(0, call("DEL queue"))).isTrue();
        assertThat(order.mustPauseFor(call("BLPOP queue 1"))).isTrue();

        order.replied(0);
        assertThat(order.mustPauseFor(call("BLPOP queue 1"))).isFalse();
    }

    @Test
    void an_abandoned_push_never_starts() {
        List<Long> dropped = new ArrayList<>();
        assertThat(order.tryStart(0, call("HSET job f v"))).isTrue();
        assertThat(order.tryStart(1, call("LPUSH queue job"))).isFalse();
        order.abandon(dropped::add);
        assertThat(dropped).containsExactly(1L);
        assertThat(startedAfterReplyTo(0)).isEmpty();
    }

    @Test
    void a_push_waits_neither_for_its_own_slot_nor_for_the_trimming_of_another_list() {
        assertThat(order.tryStart(0, call("LPUSH feed v"))).isTrue();
        assertThat(order.tryStart(1, call("LTRIM feed 0 9"))).isTrue();
        assertThat(order.tryStart(2, call("HSET {t}job f v"))).isTrue();
        assertThat(order.tryStart(3, call("LPUSH {t}queue job"))).isTrue();
    }

    @Test
    void writes_to_the_slot_of_the_queue_do_not_break_the_batch() {
        assertThat(order.tryStart(0, call("HSET job f v"))).isTrue();
        assertThat(order.tryStart(1, call("LPUSH {t}queue job"))).isFalse();
        assertThat(order.tryStart(2, call("INCR {t}count"))).isFalse();
        assertThat(order.tryStart(3, call("LPUSH {t}queue job"))).isFalse();
        assertThat(startedAfterReplyTo(0)).containsExactly(1L, 2L, 3L);
    }

    @Test
    void a_blocking_move_waits_for_earlier_data() {
        assertThat(order.tryStart(0, call("HSET job f v"))).isTrue();
        assertThat(order.mustPauseFor(call("BRPOPLPUSH {t}a {t}b 1"))).isTrue();
    }

    @Test
    void deferred_pushes_count_as_input_and_pause_the_connection_once_they_are_large() {
        assertThat(order.tryStart(0, call("HSET job f v"))).isTrue();
        assertThat(order.tryStart(1, call("LPUSH queue " + "j".repeat(300_000))))
                .isFalse();
        assertThat(order.deferredBytes()).isGreaterThan(300_000);
        assertThat(order.mustPauseFor(call("LPUSH queue job"))).isTrue();
    }
}
