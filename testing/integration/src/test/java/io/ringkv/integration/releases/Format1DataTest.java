package io.ringkv.integration.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.Release;
import io.ringkv.integration.harness.Wire;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Files that release 0.1.0 wrote open without loss. The archive has the directories of a coordinator and three nodes,
 * without their lock files, ballast files and RocksDB's own logs. n1 was stopped and the others were killed, so n2 and
 * n3 have one more key.
 */
@Tag("process")
class Format1DataTest {
    private static final String SESSION = "1797902009718-6d9df90552f09c86";
    private static final byte[] BINARY_KEY = {0, -1, '\n', ' ', '\r'};
    private static final byte[] BINARY_VALUE = {1, 0, -1, '\n', -2, '\r'};
    private static final int LARGE_BYTES = 102_400;

    @Test
    void everything_that_a_released_version_stored_is_there() throws IOException {
        try (RealCluster cluster = RealCluster.start(
                        3, RealCluster.Options.NONE, Release.V0_1_0.installDataDirectories());
                Wire wire = cluster.nodes().get(0).wire()) {
            assertThat(wire.call("PUT --request-id=" + SESSION + "-1 request-60 again")
                            .field("v"))
                    .isEqualTo("53.1");
            assertThat(wire.call("PUT --request-id=" + SESSION + "-2 request-64 again")
                            .field("v"))
                    .isEqualTo("53.1");
            assertThat(read(wire, "request-60")).isEqualTo("first");
            assertThat(read(wire, "request-64")).isEqualTo("second");
            assertThat(read(wire, "after-the-stop")).isEqualTo("1");
            assertThat(wire.call(get(BINARY_KEY)).block()).isEqualTo(BINARY_VALUE);
            assertThat(wire.call("GET large").block()).isEqualTo(large());
            for (int i = 0; i < 400; i++) {
                assertThat(read(wire, "key-" + i)).as("key-%d", i).isEqualTo(expectedValue(i));
            }
            assertThat(cluster.nodes().get(0).logText())
                    .as("the store of a cleanly stopped node is not suspect")
                    .doesNotContain("may have lost its newest writes");
            cluster.nodes()
                    .forEach(node -> assertThat(
                                    cluster.dir().resolve(node.name()).resolve("quarantine"))
                            .doesNotExist());
        }
    }

    private static Request get(byte[] key) {
        return Request.builder(Verb.GET).key(key).build();
    }

    /** Returns null for an absent key. */
    private static String read(Wire wire, String key) throws IOException {
        Reply reply = wire.call(get(key.getBytes(StandardCharsets.UTF_8)));
        byte[] value = reply.block();
        assertThat(value != null || reply.status() == Status.NOT_FOUND)
                .as("%s: %s", key, reply)
                .isTrue();
        return value == null ? null : new String(value, StandardCharsets.UTF_8);
    }

    /** Returns the value after the key's last operation in the archive: put, delete, second put, or second delete. */
    private static String expectedValue(int i) {
        if (i < 300 && i % 50 == 3) {
            return null;
        }
        if (i < 300 && i % 7 == 1) {
            return "newer-" + i;
        }
        return i < 300 && i % 10 == 0 ? null : "value-" + i;
    }

    private static byte[] large() {
        byte[] value = new byte[LARGE_BYTES];
        for (int i = 0; i < LARGE_BYTES; i++) {
            value[i] = (byte) i;
        }
        return value;
    }
}
