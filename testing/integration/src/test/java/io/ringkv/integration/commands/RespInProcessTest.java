package io.ringkv.integration.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.embedded.EmbeddedRingKv;
import io.ringkv.integration.harness.RespTable;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;
import io.ringkv.protocol.view.ViewCodec;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;

/** The reply tables against one server in this JVM. {@link RespRepliesTest} runs them through a cluster of processes. */
@Tag("thorough")
class RespInProcessTest {
    private static final int REDIS_PORT = Tool.freePort();

    private static EmbeddedRingKv server;

    @BeforeAll
    static void start(@TempDir Path dir) {
        server = EmbeddedRingKv.builder()
                .directory(dir)
                .options("--redis-port=" + REDIS_PORT)
                .start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void commands_get_the_replies_of_redis(int version) throws IOException {
        RespTable.check(
                version == 2 ? server.port() : REDIS_PORT,
                "commands|collections|databases|upgraded",
                version);
    }

    @ParameterizedTest
    @CsvSource({"MULTI, 2", "MULTI, 3", "SCRIPT, 2", "SCRIPT, 3"})
    void commands_get_the_same_replies_in_a_transaction_and_from_a_script(
            RespTable.Mode mode, int version) throws IOException {
        RespTable.check(server.port(), "commands|collections", version, mode);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void functions_get_the_replies_of_redis(int version) throws IOException {
        RespTable.check(server.port(), "functions", version);
    }

    @Test
    void commands_that_differ_from_redis_say_so() throws IOException {
        RespTable.check(server.port(), "here", 2);
    }

    @Test
    void malformed_requests_get_the_replies_of_redis_on_both_ports() throws IOException {
        RespTable.checkBytes(server.port(), "bytes");
        RespTable.checkBytes(REDIS_PORT, "bytes");
    }

    @Test
    void the_redis_port_takes_inline_commands_from_the_first_line_on() throws IOException {
        RespTable.checkBytes(REDIS_PORT, "inline");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET a b",
                "GET a",
                "MGET a b",
                "DBSIZE",
                "KEYS *",
                "SCAN 0",
                "FLUSHALL",
                "EVAL return 0",
                "INFO"
            })
    void a_coordinator_names_a_node_to_redis_clients(String command) throws IOException {
        try (Wire node = Wire.open(server.port());
                RespWire wire =
                        new RespWire(ViewCodec.decode(node.call("GET_VIEW").block())
                                .coordinators()
                                .get(0)
                                .port())) {
            assertThat(wire.call(command.split(" ")))
                    .startsWith("-ERR this is a coordinator")
                    .endsWith(" 127.0.0.1:" + server.port() + "\r\n");
        }
    }
}
