package io.ringkv.integration.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.ProductionHeap;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RespWire;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Requests and replies that are larger than two values of the largest size, which only the heap limits. */
@Tag("process")
@Tag("full")
class LargeMessagesTest {
    /** Random, because a dump is compressed. */
    private static final String VALUE = new Random(1)
            .ints(500_000, 'a', 'z')
            .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
            .toString();

    private static final String BULK = "$" + VALUE.length() + "\r\n" + VALUE + "\r\n";

    /** About 200 MiB of values. */
    private static final int FITTING = 420;

    /** More than two values of the largest size, and within the working memory of DUMP. */
    private static final int DUMPED = 280;

    private static final int TOO_MANY = 520;

    private static RealCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = RealCluster.start(3, RealCluster.Options.NONE, new ProductionHeap());
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    /** At least one of two nodes has to forward a request. */
    private static RespWire connect(int node, int database) throws IOException {
        RespWire wire = new RespWire(cluster.nodes().get(node).port(), Duration.ofMinutes(2));
        assertThat(wire.call("SELECT", "" + database)).isEqualTo("+OK\r\n");
        return wire;
    }

    private static List<String> keys(int count) {
        return IntStream.range(0, count).mapToObj(i -> "key:" + i % 8).toList();
    }

    private static void expectValues(RespWire wire, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            assertThat(wire.readReply().equals(BULK)).as("value %d", i).isTrue();
        }
    }

    private static void sendIncrAndReads(RespWire wire, int reads) throws IOException {
        wire.call("MULTI");
        wire.call("INCR", "counter");
        for (String key : keys(reads)) {
            wire.call("GET", key);
        }
        wire.send(RespWire.command(List.of("EXEC")));
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 0", "0, 1", "1, 1"})
    void the_replies_of_mget_and_exec_grow_with_the_heap(int node, int database)
            throws IOException {
        try (RespWire wire = connect(node, database)) {
            for (String key : keys(8)) {
                wire.call("SET", key, VALUE);
            }
            wire.call("DEL", "counter");
            List<String> mget = new ArrayList<>(List.of("MGET"));
            mget.addAll(keys(FITTING));

            assertThat(wire.send(RespWire.command(mget)).line()).isEqualTo("*" + FITTING + "\r\n");
            expectValues(wire, FITTING);

            sendIncrAndReads(wire, FITTING);
            assertThat(wire.line()).isEqualTo("*" + (1 + FITTING) + "\r\n");
            assertThat(wire.readReply()).isEqualTo(":1\r\n");
            expectValues(wire, FITTING);

            sendIncrAndReads(wire, TOO_MANY);
            assertThat(wire.line()).startsWith("-ERR").contains("nothing was written", "-Xmx");
            assertThat(wire.call("GET", "counter")).isEqualTo("$1\r\n1\r\n");
        }
    }

    @Test
    void restore_takes_a_large_dump() throws IOException {
        try (RespWire first = connect(0, 2);
                RespWire second = connect(1, 2)) {
            List<String> push = new ArrayList<>(List.of("RPUSH", "list"));
            push.addAll(Collections.nCopies(DUMPED, VALUE));
            assertThat(first.call(push)).isEqualTo(":" + DUMPED + "\r\n");
            String bulk = first.call("DUMP", "list");
            String dump = bulk.substring(bulk.indexOf('\n') + 1, bulk.length() - 2);

            for (RespWire wire : List.of(first, second)) {
                assertThat(wire.call("RESTORE", "copy", "0", dump, "REPLACE")).isEqualTo("+OK\r\n");
                assertThat(wire.call("LLEN", "copy")).isEqualTo(":" + DUMPED + "\r\n");
                assertThat(wire.call("RPOP", "copy").equals(BULK)).isTrue();
            }
        }
    }

    @Test
    void a_payload_beyond_the_budget_names_the_option() throws IOException {
        try (RespWire wire = connect(0, 3)) {
            wire.send("*4\r\n$7\r\nRESTORE\r\n$1\r\nk\r\n$1\r\n0\r\n$" + TOO_MANY * VALUE.length()
                    + "\r\n");
            for (int i = 0; i < TOO_MANY; i++) {
                wire.send(VALUE);
            }

            assertThat(wire.send("\r\n").line())
                    .startsWith("-ERR")
                    .contains("nothing was written", "-Xmx");
        }
    }
}
