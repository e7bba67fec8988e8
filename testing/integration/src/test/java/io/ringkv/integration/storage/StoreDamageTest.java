package io.ringkv.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs the damage tests with the default store, and adds tests of whole disks that are lost or replaced. */
@Tag("process")
@Tag("full")
class StoreDamageTest extends StoreDamageTestBase {
    StoreDamageTest() throws IOException {
        super(List.of());
    }

    private Tool.Result kv(String... words) {
        return Tool.kv(cluster.dir(), "127.0.0.1:" + cluster.coordinator().port(), "", words);
    }

    @Test
    void aWipedDirectoryRejoinsAsANewDisk() throws IOException {
        RealServer node = cluster.nodes().get(1);
        write();
        node.kill9();
        Tool.delete(files(node).data());
        restart(node);
        assertAllKeysPresent();
        for (RealServer other : cluster.others(node)) {
            other.kill9();
            restart(other);
        }
        assertAllKeysPresent();
    }

    @Test
    void twoDamagedReplicasOfThreeWaitForAnOperatorAndThenContinueWithTheThird()
            throws IOException {
        write();
        List<RealServer> damaged = cluster.nodes().subList(0, 2);
        for (RealServer node : cluster.nodes()) {
            node.kill9();
        }
        for (RealServer node : damaged) {
            files(node).flipABitInTheLog();
        }
        cluster.nodes().forEach(RealServer::start);
        Await.until(
                "the status reports the lost majority",
                Tool.TIMEOUT,
                () -> kv("status").out().contains("kv accept-loss"));
        assertThat(kv("doctor").out())
                .contains("a majority of the stores of these slots is gone", "kv accept-loss");
        Tool.Result unconfirmed = kv("accept-loss");
        assertThat(unconfirmed.exitCode()).isEqualTo(2);
        assertThat(unconfirmed.err()).contains("16399 slots", "--yes");
        Await.until(
                "accept-loss succeeds once the third replica is up",
                Tool.TIMEOUT,
                () -> kv("accept-loss", "--yes").exitCode() == 0);
        cluster.awaitHealthy();
        assertAllKeysPresent();
        assertThat(kv("status").out()).contains("NOTE", "kv acknowledge-loss");
        assertThat(kv("acknowledge-loss").exitCode()).isZero();
        write();
    }

    @Test
    void anOldCopyOfTheDiskIsBroughtInSyncByTheOthers() throws IOException {
        RealServer node = cluster.nodes().get(2);
        write();
        assertThat(node.stop(Duration.ofSeconds(15))).isZero();
        Path copy = cluster.dir().resolve("copy");
        Tool.runOrFail(cluster.dir(), "cp", "-a", files(node).data().toString(), copy.toString());
        restart(node);
        write();
        node.kill9();
        Tool.delete(files(node).data());
        Files.move(copy, files(node).data());
        restart(node);
        Await.until(
                "the old copy is detected and resynchronized",
                Duration.ofSeconds(20),
                () -> node.logText().contains("so it is an older copy")
                        && node.logText().contains("in sync again and no longer suspect"));
        assertAllKeysPresent();
    }
}
