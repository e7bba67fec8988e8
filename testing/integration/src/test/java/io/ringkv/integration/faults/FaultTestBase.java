package io.ringkv.integration.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The base class of the fault tests: starts a cluster in its own network, applies load, injects the fault, heals it,
 * and checks the result.
 */
@Tag("faults")
abstract class FaultTestBase {
    private static final int DEFAULT_SECONDS = 30;

    /** How long a fault lasts. */
    protected static final int SECONDS =
            Integer.getInteger("ringkv.faults.seconds", DEFAULT_SECONDS);

    private static final int WARM_UP_OPERATIONS = 300;

    /** The fault that is injected while clients work. */
    @FunctionalInterface
    interface Fault {
        void inject() throws Exception;
    }

    protected Network network;
    protected RealCluster cluster;
    protected RecordedLoad load;
    private long deadline;

    /** Returns a number of rounds or writes. A run with shorter faults has fewer, down to a third. */
    static int scaled(int byDefault) {
        return Math.max(byDefault / 3, (int) ((long) byDefault * SECONDS / DEFAULT_SECONDS));
    }

    /** Starts the cluster with these environment variables, by process name. */
    protected void start(Map<String, List<String>> variables) throws IOException {
        Network isolated = new Network(variables);
        start(isolated, isolated, Network.options());
    }

    protected void startWithThreeCoordinators() throws IOException {
        network = new Network(Map.of());
        cluster = RealCluster.start(3, 3, Network.options(), network);
    }

    /** @param machines the network, or machines that wrap it */
    protected void start(
            Network testNetwork, RealCluster.Machines machines, RealCluster.Options options)
            throws IOException {
        network = testNetwork;
        cluster = RealCluster.start(3, options, machines);
    }

    /**
     * Runs the load from before the fault until the cluster is healthy again, then checks the history and the replicas.
     */
    protected History run(String name, Fault fault) throws Exception {
        if (cluster == null) {
            start(Map.of());
        }
        History history = runAndCheck(name, fault);
        assertThat(cluster.all()).allMatch(RealServer::isRunning);
        compareReplicas();
        return history;
    }

    /** With more nodes than three, each stores only some of the slots, so their files cannot be compared. */
    private void compareReplicas() throws IOException {
        if (cluster.nodes().size() > 3) {
            ReplicaComparison.verify(cluster);
        } else {
            ReplicaComparison.assertEqual(cluster);
        }
    }

    private History runAndCheck(String name, Fault fault) throws Exception {
        load = new RecordedLoad(cluster.all(), List.copyOf(cluster.nodes()));
        load.awaitMore(WARM_UP_OPERATIONS);
        deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
        fault.inject();
        network.heal();
        cluster.all().stream().filter(RealServer::isRunning).forEach(RealServer::resume);
        cluster.startAll();
        cluster.awaitHealthy();
        load.awaitMore(WARM_UP_OPERATIONS);
        History history = load.finish();
        history.printSummary(name);
        if (!history.linearizable()) {
            history.write(Tool.TARGET.resolve(name.replaceAll("\\W+", "-") + ".jsonl"));
        }
        history.assertLinearizableAndLive();
        return history;
    }

    /** Whether there is time for another round of the fault; always true for the first round. */
    protected boolean hasTimeLeft() {
        return deadline - System.nanoTime() > 0;
    }

    /** Sleeps for this long, while the clients keep working. */
    protected static void hold(double seconds) {
        long until = System.nanoTime() + (long) (seconds * 1e9);
        for (long left = until - System.nanoTime(); left > 0; left = until - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    protected void holdUntilDeadline() {
        while (hasTimeLeft()) {
            hold(0.1);
        }
    }

    protected RealServer node(int index) {
        return cluster.nodes().get(index % cluster.nodes().size());
    }

    @AfterEach
    void stop() throws IOException {
        if (load != null) {
            load.abandon();
        }
        if (cluster != null) {
            cluster.close();
        }
    }
}
