package io.ringkv.integration.commands;

import io.ringkv.integration.harness.RespTable;
import io.ringkv.integration.harness.SharedClusterTestBase;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;

/** A Redis client gets the same reply bytes as from Redis, through any node. */
@Tag("process")
class RespRepliesTest extends SharedClusterTestBase {
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void commandsAreAnsweredAsByRedis(int version) throws IOException {
        RespTable.check(
                cluster.nodes().get(version - 1).port(),
                "commands|collections|databases|upgraded",
                version);
    }

    @Test
    void brokenAndUnusualRequestsAreAnsweredAsByRedis() throws IOException {
        RespTable.checkBytes(node.port(), "bytes");
        assertOthersAreServed();
    }

    @Test
    void unsupportedCommandsGetRedisStyleErrors() throws IOException {
        RespTable.check(node.port(), "here", 2);
    }
}
