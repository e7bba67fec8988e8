package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Formats;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Random;

class DeliveryIndexTest {
    private static final List<String> COMMANDS = List.of(
            "XREADGROUP GROUP g C COUNT 3 CLAIM N STREAMS k >",
            "XREADGROUP GROUP g C COUNT 9 STREAMS k >",
            "XREADGROUP GROUP g C COUNT 2 STREAMS k N",
            "XACK k g N",
            "XDEL k N",
            "XDELEX k DELREF IDS 1 N",
            "XCLAIM k g C 0 N IDLE N FORCE",
            "XAUTOCLAIM k g C N N COUNT 2",
            "XGROUP SETID k g N",
            "XGROUP DELCONSUMER k g c0");

    private final MapServer indexed = new MapServer();
    private final MapServer scanning = new MapServer();

    private void runOnBoth(String command) {
        assertThat(indexed.run(command)).as(command).isEqualTo(scanning.run(command));
        indexed.keys.passTime(1);
        scanning.keys.passTime(1);
    }

    private void createStream(int entries) {
        scanning.keys.setFormat(Formats.DELIVERY_INDEX - 1);
        for (int id = 1; id <= entries; id++) {
            runOnBoth("XADD k " + id + " f v");
        }
        runOnBoth("XGROUP CREATE k g 0");
    }

    @Test
    void a_claim_finds_the_same_entries_with_and_without_the_index() {
        Random random = new Random(1);
        createStream(500);
        for (int i = 0; i < 2_000; i++) {
            runOnBoth(COMMANDS.get(random.nextInt(COMMANDS.size()))
                    .replace(" C ", " c" + random.nextInt(5) + " ")
                    .replace(" N", " " + random.nextInt(500)));
        }
        assertThat(indexed.keys.pages()).isGreaterThan(scanning.keys.pages());
        runOnBoth("XGROUP DESTROY k g");
        runOnBoth("MEMORY USAGE k");
    }

    @Test
    void the_claim_that_builds_the_index_may_name_its_stream_twice() {
        createStream(100);
        runOnBoth("XREADGROUP GROUP g c STREAMS k >");

        runOnBoth("XREADGROUP GROUP g c CLAIM 999999 STREAMS k k 0 >");

        runOnBoth("XACK k g 1");
        runOnBoth("XREADGROUP GROUP g c CLAIM 0 STREAMS k >");
    }

    @Test
    void entries_may_change_while_a_large_index_is_incomplete() {
        createStream(10_010);
        runOnBoth("XREADGROUP GROUP g c STREAMS k >");
        runOnBoth("XREADGROUP GROUP g c COUNT 1 CLAIM 0 STREAMS k >");

        runOnBoth("XACK k g 5 10000 10005");
        runOnBoth("XCLAIM k g c 0 9999 10001 10010 IDLE 50");

        runOnBoth("XREADGROUP GROUP g c COUNT 5 CLAIM 0 STREAMS k >");
        runOnBoth("XREADGROUP GROUP g c CLAIM 0 STREAMS k >");
    }
}
