package io.ringkv.simulation.scale;

import io.ringkv.protocol.view.ViewCodec;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * The cost of a cluster of this size for its coordinator: the size of a view, the view change and log entries that a
 * node's death causes, and the time to process a heartbeat. Times depend on this machine.
 *
 * @param viewBytes the size of the whole view
 * @param ranges the number of slot sets with the same assignment
 * @param pushBytes the size of the largest push to a node when another one dies
 * @param entries the number of log entries for that death
 * @param entryBytes the size of all these entries
 * @param deathMillis the coordinator's time from the last heartbeat of the dead node to the push, with one subscriber
 */
public record ScaleMeasurement(
        int nodes,
        int viewBytes,
        int ranges,
        int pushBytes,
        int entries,
        int entryBytes,
        long deathMillis,
        int heartbeatBytes,
        double heartbeatMicros) {
    private static final int ROUNDS = 5;
    private static final double MICRO = 1e3;
    private static final long MILLI = 1_000_000L;

    public static ScaleMeasurement measure(int size) {
        ScriptedNodes cluster = new ScriptedNodes(size);
        cluster.seconds(10);
        cluster.subscribe(1);
        int viewBytes = ViewCodec.encode(cluster.view()).length;
        int ranges = cluster.view().assignedSlots().size();
        int heartbeatBytes = cluster.heartbeatBytes();
        long startedAt = System.nanoTime();
        for (int i = 0; i < ROUNDS; i++) {
            cluster.heartbeats();
        }
        double micros = (System.nanoTime() - startedAt) / MICRO / ROUNDS / size;
        cluster.takePushes();
        cluster.takeEntries();
        long death = System.nanoTime();
        cluster.die(size);
        long deathMillis = (System.nanoTime() - death) / MILLI;
        List<Integer> entries = cluster.takeEntries();
        return new ScaleMeasurement(
                size,
                viewBytes,
                ranges,
                cluster.takePushes().stream().max(Comparator.naturalOrder()).orElse(0),
                entries.size(),
                entries.stream().mapToInt(Integer::intValue).sum(),
                deathMillis,
                heartbeatBytes,
                micros);
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%d nodes: a view has %d ranges in %d bytes; a node's death is %d entries of "
                        + "the log in %d bytes, a push of %d bytes to each node, and %d ms on the "
                        + "coordinator, including four seconds of heartbeats; a heartbeat has %d bytes "
                        + "and takes %.1f us",
                nodes,
                ranges,
                viewBytes,
                entries,
                entryBytes,
                pushBytes,
                deathMillis,
                heartbeatBytes,
                heartbeatMicros);
    }
}
