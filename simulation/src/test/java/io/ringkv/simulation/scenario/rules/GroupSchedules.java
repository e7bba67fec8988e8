package io.ringkv.simulation.scenario.rules;

import io.ringkv.hashing.Slots;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The schedules of {@link RuleScheduleTest} for the replicas of the consistency group. Each sets one key and deletes another,
 * because a replica without space refuses only the first.
 */
final class GroupSchedules {
    private static final int RUN_INCREMENTS = 20;
    private static final long NEVER_NANOS = 60_000_000_000L;
    private static final String BEFORE = "[old, old]";
    private static final String BETWEEN = "[new, old]";
    private static final String AFTER = "[new, nil]";

    private final Script script;
    private final SimCluster cluster;
    private final SimHost primary;
    private final List<SimHost> others;
    private final String written;
    private final String deleted;
    private final RedisClient client;

    GroupSchedules(Script script) {
        this.script = script;
        cluster = script.cluster();
        primary = cluster.member(
                Objects.requireNonNull(cluster.view().primaryOf(Slots.TRANSACTION_LOG))
                        .id());
        others = cluster.nodes().stream().filter(node -> node != primary).toList();
        written = script.keyOf(primary);
        deleted = script.keyOf(others.get(0));
        script.colocate();
        script.redis(primary, "MSET " + written + " old " + deleted + " old");
        client = script.redis(primary);
        script.seconds(1);
    }

    void theReplicasRefuseHalfOfATransaction() {
        others.forEach(node -> cluster.diskExhausted(node, true));
        sendTransaction();
        killPrimary();
        expect(BEFORE, AFTER);
    }

    void theReplicasRefuseTheFirstWriteOfAPipeline() {
        others.forEach(node -> cluster.diskExhausted(node, true));
        client.send("SET " + written + " new").send("DEL " + deleted);
        script.seconds(0.05);
        killPrimary();
        expect(BEFORE, BETWEEN, AFTER);
    }

    /**
     * One of the two nodes does not become the primary, and so has to wait for its lookups. An error then splits each client's first run, which
     * gives the second one time to overtake it.
     */
    void runsAreLostWithThePrimary() {
        others.forEach(node -> script.cutOneWay(node, primary));
        List<RedisClient> clients = new ArrayList<>();
        for (SimHost node : others) {
            String key = "{" + written + "}" + node.name();
            RedisClient each = script.redis(node);
            script.seconds(0.02);
            each.pipeline(Stream.generate(() -> Stream.of("INCR " + key, "LLEN " + key))
                    .limit(RUN_INCREMENTS)
                    .flatMap(pair -> pair)
                    .toList());
            script.seconds(0.02);
            clients.add(each.pipeline(Collections.nCopies(RUN_INCREMENTS, "INCR " + key)));
        }
        script.seconds(0.02);
        killPrimary();
        List<String> expected = IntStream.rangeClosed(1, 2 * RUN_INCREMENTS)
                .mapToObj(Integer::toString)
                .toList();
        for (RedisClient each : clients) {
            List<String> counts = each.received().stream()
                    .filter(reply -> !reply.startsWith("WRONGTYPE"))
                    .toList();
            if (!counts.equals(expected)) {
                script.violated("a client has counted " + counts);
            }
        }
    }

    void onlyAPartialReplicaHasAWrite() {
        script.cut(primary, others.get(1));
        cluster.diskExhausted(others.get(0), true);
        RedisClient deleter = script.redis(primary);
        deleteDuringCatchUp(deleter);
        boolean isAcknowledged = deleter.received().contains("1");
        killPrimary();
        expect(isAcknowledged ? AFTER : BEFORE);
    }

    /** The case in which the group needs its old primary back. */
    void thePartialReplicaWasAhead() {
        script.cut(primary, others.get(1));
        script.redis(primary, "SET " + written + " acknowledged");
        cluster.diskExhausted(others.get(0), true);
        deleteDuringCatchUp(client);
        // A restart loses the records from which the other replica could catch up.
        cluster.kill(others.get(0));
        cluster.startNode(others.get(0), StoreHealth.INTACT);
        killPrimary();
        cluster.startNode(primary, StoreHealth.INTACT);
        script.heal();
        script.seconds(3);
        expect("[acknowledged, old]", BETWEEN, AFTER);
    }

    void bothReplicasMustCatchUp() {
        others.forEach(node -> cluster.diskExhausted(node, true));
        deleteDuringCatchUp(client);
        killPrimary();
        expect(BEFORE);
    }

    void theSlotsSpreadBeforeASync() {
        stopSyncs();
        sendTransaction();
        cluster.coordinators().colocate("off");
        cutPowerAfterMoves();
    }

    void aTransactionRunsWhileTheGroupCloses() {
        cluster.coordinators().colocate("off");
        while (cluster.view().group().isOpen()) {
            script.seconds(0.0005);
        }
        script.cutOneWay(primary, cluster.coordinators().first());
        script.seconds(0.2);
        stopSyncs();
        sendTransaction();
        script.heal();
        cutPowerAfterMoves();
    }

    private void stopSyncs() {
        cluster.disks().of(primary).syncAll();
        cluster.disks().of(primary).delaySyncs(NEVER_NANOS);
    }

    private void cutPowerAfterMoves() {
        script.seconds(10);
        cluster.disks().of(primary).loseUnsynced();
        cluster.disks().of(primary).delaySyncs(0);
        cluster.startNode(primary, cluster.powerCut(primary));
        script.seconds(20);
        expect(BEFORE, AFTER);
    }

    private void sendTransaction() {
        client.send("MULTI")
                .send("SET " + written + " new")
                .send("DEL " + deleted)
                .send("EXEC");
        script.seconds(0.05);
    }

    private void deleteDuringCatchUp(RedisClient deleter) {
        client.send("SET " + written + " new");
        script.seconds(0.1);
        deleter.send("DEL " + deleted);
        script.seconds(0.05);
    }

    private void killPrimary() {
        cluster.kill(primary);
        others.forEach(node -> cluster.diskExhausted(node, false));
        script.seconds(5);
    }

    private void expect(String... allowed) {
        String found = script.redis(others.get(0), "MGET " + written + " " + deleted);
        if (!List.of(allowed).contains(found)) {
            script.violated("found " + found + " instead of " + String.join(" or ", allowed));
        }
    }
}
