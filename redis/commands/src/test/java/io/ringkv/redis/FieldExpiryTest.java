package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Limits;
import io.ringkv.redis.collection.StringLimits;
import io.ringkv.redis.wire.RespValue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

class FieldExpiryTest {
    private final MapServer server = new MapServer();

    private List<String> texts(String command) {
        return server.call(command).elements().stream().map(RespValue::text).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 300})
    void no_command_counts_or_shows_an_expired_field(int fields) {
        server.keys.setLimits(new StringLimits(Limits.DEFAULT, 64));
        SplittableRandom random = new SplittableRandom(fields);
        Map<String, Long> deadlines = new TreeMap<>();
        for (int round = 0; round < 1_500; round++) {
            String field = "f" + random.nextInt(fields);
            long deadline = server.keys.nowMs() + random.nextInt(1, 4 * fields);
            boolean exists = deadlines.containsKey(field);
            switch (random.nextInt(8)) {
                case 0 ->
                    assertThat(server.run("HSET h", field, 1))
                            .isEqualTo(deadlines.put(field, Long.MAX_VALUE) == null ? "1" : "0");
                case 1 ->
                    assertThat(server.run("HDEL h", field))
                            .isEqualTo(deadlines.remove(field) == null ? "0" : "1");
                case 2 -> {
                    assertThat(server.run("HINCRBY h", field, 0)).isEqualTo(exists ? "1" : "0");
                    server.run("HSETEX h KEEPTTL FIELDS 1", field, 1);
                    deadlines.putIfAbsent(field, Long.MAX_VALUE);
                }
                case 3 -> {
                    assertThat(server.run("HPEXPIREAT h", deadline, "FIELDS", 1, field))
                            .isEqualTo(exists ? "(1)" : "(-2)");
                    deadlines.replace(field, deadline);
                }
                case 4, 5 -> {
                    server.run("HSETEX h PXAT", deadline, "FIELDS", 1, field, 1);
                    deadlines.put(field, deadline);
                }
                default -> server.keys.passTime(random.nextInt(20));
            }
            deadlines.values().removeIf(each -> each <= server.keys.nowMs());
            assertShows(deadlines, field);
        }
    }

    private void assertShows(Map<String, Long> deadlines, String field) {
        Long deadline = deadlines.get(field);
        assertThat(server.run("HPEXPIRETIME h FIELDS 1", field))
                .isEqualTo(
                        "(" + (deadline == null ? -2 : deadline == Long.MAX_VALUE ? -1 : deadline)
                                + ")");
        assertThat(server.run("HLEN h")).isEqualTo(Integer.toString(deadlines.size()));
        assertThat(server.run("EXISTS h")).isEqualTo(deadlines.isEmpty() ? "0" : "1");
        assertThat(new TreeSet<>(texts("HKEYS h"))).isEqualTo(deadlines.keySet());
        assertThat(deadlines.keySet()).containsAll(texts("HRANDFIELD h -3"));
        assertThat(server.call("HSCAN h 0 COUNT 1000 NOVALUES")
                        .elements()
                        .get(1)
                        .elements())
                .hasSize(deadlines.size());
    }

    private void fill(String expiry, int from, int to) {
        for (int first = from; first < to; first += 500) {
            server.run(
                    "HSETEX h " + expiry + " FIELDS 500",
                    IntStream.range(first, first + 500)
                            .boxed()
                            .flatMap(i -> Stream.of("f" + i, "v"))
                            .toArray());
        }
    }

    @Test
    void counting_and_removing_read_pages_for_the_expired_fields_only() {
        fill("EX 1000", 0, 20_000);
        server.run("HPEXPIRE h 5 FIELDS 3 f1 f9000 f19000");
        server.keys.passTime(5);
        int before = server.keys.pagesRead();
        assertThat(server.run("HLEN h")).isEqualTo("19997");
        server.run("HEXPIRE h 1000 FIELDS 1 f2");
        assertThat(server.keys.pagesRead() - before).isLessThan(50);
        assertThat(server.keys.pages()).isGreaterThan(1_000);
    }

    @Test
    void a_field_stays_expired_when_the_clock_goes_back() {
        server.run("HSET h lasting v");
        fill("PX 100", 0, 500);
        server.keys.passTime(100);
        server.run("HSET h lasting w");
        server.keys.passTime(-50);
        assertThat(server.run("HLEN h")).isEqualTo("1");
    }

    @Test
    void deadlines_move_with_a_dump_a_copy_and_a_rename() {
        server.run("HSET h lasting v");
        fill("PX 100", 0, 500);
        server.run("RESTORE restored 0", (Object) server.call("DUMP h").bytes());
        server.run("COPY restored copy");
        server.run("RENAME copy renamed");
        assertThat(server.run("HPTTL renamed FIELDS 2 lasting f7")).isEqualTo("(-1 100)");
        server.keys.passTime(100);
        assertThat(server.run("HGETALL renamed")).isEqualTo("(lasting v)");
    }
}
