package io.ringkv.integration.faults;

import io.ringkv.integration.harness.RealServer;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/** Processes are paused with SIGSTOP, and resume with stale state. */
class PauseTest extends FaultTestBase {
    private static final int[] PAUSE_SECONDS = {1, 4, 10, 2, 20};
    private static final int LONGEST_SECONDS = 60;
    private static final double SLOW_PAUSED_SECONDS = 0.4;
    private static final double SLOW_RUNNING_SECONDS = 0.1;

    private void pauseFor(RealServer server, double seconds) {
        server.pause();
        hold(seconds);
        server.resume();
    }

    private void pauseNodesInTurn() {
        for (int i = 0; hasTimeLeft(); i++) {
            pauseFor(node(i), PAUSE_SECONDS[i % PAUSE_SECONDS.length]);
            hold(1);
        }
    }

    @Test
    void aNodeIsPausedAndResumed() throws Exception {
        run("SIGSTOP of a node for 1 to 20 s", this::pauseNodesInTurn);
    }

    /** The node resumes with leases that had not expired when it was paused. */
    @Test
    void aNodeWithLeaseReadsIsPausedAndResumed() throws Exception {
        List<String> byLeases = List.of("KV_READS=lease");
        start(Map.of("n1", byLeases, "n2", byLeases, "n3", byLeases));
        run("SIGSTOP of a node for 1 to 20 s, with `--reads=lease`", this::pauseNodesInTurn);
    }

    @Test
    void theCoordinatorIsPausedAndResumed() throws Exception {
        run("SIGSTOP of the coordinator for 1 to 20 s", () -> {
            for (int i = 0; hasTimeLeft(); i++) {
                pauseFor(cluster.coordinator(), PAUSE_SECONDS[i % PAUSE_SECONDS.length]);
                hold(1);
            }
        });
    }

    @Test
    void aNodeIsPausedForAMinute() throws Exception {
        run("SIGSTOP of a node for 60 s", () -> pauseFor(node(0), LONGEST_SECONDS));
    }

    @Test
    void theCoordinatorIsPausedForAMinute() throws Exception {
        run(
                "SIGSTOP of the coordinator for 60 s",
                () -> pauseFor(cluster.coordinator(), LONGEST_SECONDS));
    }

    /** Each pause is too short for the node to be declared DOWN, so requests that need it wait repeatedly. */
    @Test
    void aNodeIsSlow() throws Exception {
        run("a node that runs for 0.1 s of every 0.5 s", () -> {
            while (hasTimeLeft()) {
                pauseFor(node(1), SLOW_PAUSED_SECONDS);
                hold(SLOW_RUNNING_SECONDS);
            }
        });
    }
}
