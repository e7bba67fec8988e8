package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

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
        // A restored stream has no index, so each claim starts from the entries.
        assertThat(scanning.run("RESTORE k 0", scanning.call("DUMP k").bytes(), "REPLACE"))
                .isEqualTo("OK");
        indexed.keys.passTime(1);
        scanning.keys.passTime(1);
    }

    private static long memory(MapServer server) {
        return Long.parseLong(server.run("MEMORY USAGE k"));
    }

    private void createStream(int entries) {

        for (int id = 1; id <= entries; id++) {
            indexed.run("XADD k " + id + " f v");
            scanning.run("XADD k " + id + " f v");
        }
        runOnBoth("XGROUP CREATE k g 0");
    }

    @Test
    void a_claim_finds_the_same_entries_with_a_maintained_index_as_with_a_new_one() {
        Random random = new Random(1);
        createStream(500);
        for (int i = 0; i < 500; i++) {
            runOnBoth(COMMANDS.get(random.nextInt(COMMANDS.size()))
                    .replace(" C ", " c" + random.nextInt(5) + " ")
                    .replace(" N", " " + random.nextInt(500)));
        }
        assertThat(memory(indexed)).isGreaterThan(memory(scanning));
        runOnBoth("XGROUP DESTROY k g");
        // The pages of a restored stream are fuller.
        assertThat(memory(indexed)).isCloseTo(memory(scanning), withinPercentage(1));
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
