package io.ringkv.integration.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.LargeCommandWriter;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.SharedClusterTestBase;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Commands and replies that are too large for one message, on a cluster of processes. */
@Tag("process")
@Tag("full")
class LargeCollectionsTest extends SharedClusterTestBase {
    private static final int ELEMENTS = 2_000;

    private static String element(int index) {
        return index + "-".repeat(10_000);
    }

    @Test
    void aReplyAbove16MiBArrivesWholeFromOneSnapshotAndKeepsItsPlaceInThePipeline()
            throws IOException {

        RealServer primary = cluster.primaryOf("long");
        try (RespWire wire = new RespWire(cluster.others(primary).get(0).port(), Tool.TIMEOUT)) {

            StringBuilder expected = new StringBuilder("*" + ELEMENTS + "\r\n");
            for (int first = 0; first < ELEMENTS; first += 20) {
                List<String> elements = IntStream.range(first, first + 20)
                        .mapToObj(LargeCollectionsTest::element)
                        .toList();
                assertThat(wire.call(Stream.concat(Stream.of("RPUSH", "long"), elements.stream())
                                .toList()))
                        .startsWith(":");
                expected.append(RespWire.command(elements).substring("*20\r\n".length()));
            }
            try (Wire typed = primary.wire()) {
                assertThat(typed.call("LRANGE long 0 -1").text())
                        .contains("too many for one message");
            }
            try (RespWire leaving = new RespWire(primary.port(), Tool.TIMEOUT)) {
                leaving.send(RespWire.command(List.of("LRANGE", "long", "0", "-1"))
                        + RespWire.command(List.of("QUIT")));
                assertThat(leaving.readToEnd()).startsWith("-").endsWith("\r\n+OK\r\n");
            }
            // The replies that nobody has read are dropped after a while.
            Await.until("there is memory for another reply", Tool.TIMEOUT, () -> {
                String reply = wire.call("LRANGE", "long", "0", "-1");
                if (!reply.startsWith("*")) {
                    assertThat(reply).contains("memory budget has no space");
                }
                return reply.startsWith("*");
            });
            wire.send(RespWire.command(List.of("LRANGE", "long", "0", "-1"))
                    + RespWire.command(List.of("DEL", "long"))
                    + RespWire.command(List.of("PING")));
            assertThat(wire.readReply().contentEquals(expected))
                    .as("the reply has all elements")
                    .isTrue();
            assertThat(wire.readReply() + wire.readReply()).isEqualTo(":1\r\n+PONG\r\n");
            assertThat(wire.call("LLEN", "long")).isEqualTo(":0\r\n");
        }
    }

    @Test
    void aLargeCommandIsAtomicAndLeaksNoPageWhenItsPrimaryIsKilled() throws IOException {
        LargeCommandWriter writer = new LargeCommandWriter(cluster.nodes());
        try (writer) {
            writer.awaitMore();
            RealServer primary = cluster.primaryOf(LargeCommandWriter.KEY);
            primary.kill9();
            writer.awaitMore();
            primary.start();
            writer.awaitMore();
        }
        cluster.awaitHealthy();
        writer.check(node);
    }

    @Test
    void aScriptListsTheKeysOfItsDatabaseWithItsOwnChanges() throws IOException {
        try (RespWire wire = new RespWire(cluster.nodes().get(0).port(), Tool.TIMEOUT)) {
            assertThat(wire.call("SELECT", "7")).isEqualTo("+OK\r\n");
            wire.call(
                    "EVAL",
                    "for i = 1, 2500 do redis.call('set', 'n:' .. i, i) end redis.call('set', 'o', 1)",
                    "0");
            assertThat(wire.call(
                            "EVAL",
                            "redis.call('sadd', 'n:set', 'a') redis.call('del', 'n:1', 'n:2') redis.call('set', 'n:3', 0)"
                                    + " return #redis.call('keys', 'n:*')",
                            "0"))
                    .isEqualTo(":2499\r\n");
            assertThat(wire.call(
                            "EVAL_RO",
                            "return redis.call('scan', 0, 'type', 'set', 'count', 3000)",
                            "0"))
                    .isEqualTo("*2\r\n$1\r\n0\r\n*1\r\n$5\r\nn:set\r\n");
            String deletePage = "local page = redis.call('scan', ARGV[1], 'match', 'n:*')"
                    + " redis.call('del', unpack(page[2])) return tonumber(page[1])";
            String cursor = "0";
            for (int page = 1; page <= 3; page++) {
                cursor = wire.call("EVAL", deletePage, "0", cursor).substring(1).strip();
                assertThat(cursor.equals("0")).isEqualTo(page == 3);
            }
            assertThat(wire.call("KEYS", "*")).isEqualTo("*1\r\n$1\r\no\r\n");
            assertThat(wire.call("DEL", "o")).isEqualTo(":1\r\n");
        }
    }
}
