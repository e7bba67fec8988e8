package io.ringkv.integration.faults;

import io.ringkv.integration.harness.RealServer;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;

/** Processes are killed with SIGKILL, or stopped gracefully, one after the other. */
class KillTest extends FaultTestBase {
    private static final int EVERY_SECONDS = 5;

    @Test
    @Tag("faults-short")
    void primariesAreKilledOneAfterTheOther() throws Exception {
        run("kill -9 of a primary every 5 s", () -> {
            for (int i = 0; hasTimeLeft(); i++) {
                RealServer primary =
                        cluster.primaryOf("k" + i % RecordedLoad.keys().size());
                primary.kill9();
                hold(EVERY_SECONDS - 1);
                primary.start();
                hold(1);
            }
        });
    }

    @Test
    void theCoordinatorIsKilledAgainAndAgain() throws Exception {
        run("kill -9 of the coordinator every 5 s", () -> {
            while (hasTimeLeft()) {
                cluster.coordinator().kill9();
                hold(EVERY_SECONDS / 2.0);
                cluster.coordinator().start();
                hold(EVERY_SECONDS / 2.0);
            }
        });
    }

    @Test
    void everyProcessIsKilledAtOnce() throws Exception {
        run("kill -9 of every process at once", () -> {
            while (hasTimeLeft()) {
                cluster.killAll();
                cluster.startAll();
                cluster.awaitHealthy();
                hold(EVERY_SECONDS);
            }
        });
    }

    @Test
    void aPrimaryIsKilledWhileTheCoordinatorIsDown() throws Exception {
        run("kill -9 of the coordinator, then of a node", () -> {
            for (int i = 0; hasTimeLeft(); i++) {
                cluster.coordinator().kill9();
                node(i).kill9();
                hold(EVERY_SECONDS);
                cluster.startAll();
                cluster.awaitHealthy();
                hold(1);
            }
        });
    }

    @Test
    void allServersDoARollingRestart() throws Exception {
        run("rolling restart", () -> {
            while (hasTimeLeft()) {
                for (RealServer server : cluster.all()) {
                    server.stop(Duration.ofSeconds(60));
                    server.start();
                    cluster.awaitHealthy();
                }
            }
        });
    }
}
