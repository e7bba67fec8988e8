package io.ringkv.simulation.scenario.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * An exhaustive model of one colocated batch on three replicas, which shows the syncs that rule X4 needs. The power may
 * fail in any state. A replica that keeps its power is modelled as one that has just synced.
 */
@Tag("thorough")
final class ColocatedCommitModelTest {

    private static final int INTENT = 1;
    private static final int CHANGES = 2;
    private static final int DECISION = 1;

    /** How far a store has come in the slots A and B, and in the transaction log. */
    private record Store(int a, int b, int log) {

        Store merge(Store other) {
            return new Store(Math.max(a, other.a), Math.max(b, other.b), Math.max(log, other.log));
        }

        boolean commits(int slot) {
            return slot == CHANGES || slot == INTENT && log == DECISION;
        }

        boolean isAtomic() {
            return commits(a) == commits(b);
        }
    }

    private record Replica(Store memory, Store disk) {}

    private static final Store EMPTY = new Store(0, 0, 0);
    private static final Store PREPARED = new Store(INTENT, INTENT, 0);
    private static final Store DECIDED = new Store(INTENT, INTENT, DECISION);
    private static final List<Store> WRITE_ORDER = List.of(
            EMPTY,
            new Store(INTENT, 0, 0),
            PREPARED,
            DECIDED,
            new Store(CHANGES, INTENT, DECISION),
            new Store(CHANGES, CHANGES, DECISION));

    private boolean syncsIntents = true;
    private boolean syncsDecision = true;
    private boolean replicasLag = true;
    private boolean slotsRecoverSeparately = true;

    @Test
    void with_both_syncs_every_power_cut_leaves_the_whole_batch_or_nothing() {
        assertThat(recoveredStates()).containsAll(WRITE_ORDER).allMatch(Store::isAtomic);
    }

    @Test
    void without_the_sync_of_the_intents_a_slot_loses_its_half() {
        syncsIntents = false;
        replicasLag = false;

        assertThat(recoveredStates()).contains(new Store(INTENT, 0, DECISION));
    }

    @Test
    void without_the_sync_of_the_decision_a_slot_aborts_its_half() {
        syncsDecision = false;
        replicasLag = false;

        assertThat(recoveredStates()).contains(new Store(CHANGES, INTENT, 0));
    }

    @Test
    @Tag("slow")
    void recovery_from_one_majority_replaces_the_syncs_only_while_no_replica_lags() {
        syncsIntents = false;
        syncsDecision = false;
        slotsRecoverSeparately = false;
        assertThat(recoveredStates()).anyMatch(store -> !store.isAtomic());

        replicasLag = false;
        assertThat(recoveredStates()).containsAll(WRITE_ORDER).allMatch(Store::isAtomic);
    }

    private Set<Store> recoveredStates() {
        Replica empty = new Replica(EMPTY, EMPTY);
        Deque<List<Replica>> open = new ArrayDeque<>(List.of(List.of(empty, empty, empty)));
        Set<List<Replica>> seen = new HashSet<>(open);
        Set<Store> recovered = new HashSet<>();
        while (!open.isEmpty()) {
            List<Replica> cluster = open.remove();
            recovered.addAll(recover(cluster, Replica::disk));
            for (int node = 0; node < cluster.size(); node++) {
                for (Replica next : stepsOf(cluster, node)) {
                    List<Replica> successor = new ArrayList<>(cluster);
                    successor.set(node, next);
                    if (seen.add(successor)) {
                        open.add(successor);
                    }
                }
            }
        }
        return recovered;
    }

    /** Node 0 is the primary of all three slots. */
    private List<Replica> stepsOf(List<Replica> cluster, int node) {
        Replica replica = cluster.get(node);
        Store primary = cluster.get(0).memory;
        int written = WRITE_ORDER.indexOf(primary) + (node == 0 && mayWrite(cluster) ? 2 : 1);
        List<Store> received =
                new ArrayList<>(WRITE_ORDER.subList(0, Math.min(written, WRITE_ORDER.size())));
        if (replicasLag) {
            // A replica catches up slot by slot.
            received.addAll(List.of(
                    new Store(primary.a, 0, 0),
                    new Store(0, primary.b, 0),
                    new Store(0, 0, primary.log)));
        }
        List<Replica> steps = new ArrayList<>(List.of(new Replica(replica.memory, replica.memory)));
        received.forEach(rows -> steps.add(new Replica(replica.memory.merge(rows), replica.disk)));
        return steps;
    }

    private boolean mayWrite(List<Replica> cluster) {
        Store primary = cluster.get(0).memory;
        if (primary.equals(PREPARED)) {
            return recover(cluster, syncsIntents ? Replica::disk : Replica::memory).stream()
                    .allMatch(PREPARED::equals);
        }
        return !primary.equals(DECIDED)
                || recover(cluster, syncsDecision ? Replica::disk : Replica::memory).stream()
                        .allMatch(DECIDED::equals);
    }

    /** Returns what new terms can start with. What all of these have is on a majority. */
    private List<Store> recover(List<Replica> cluster, Function<Replica, Store> kept) {
        List<Store> majorities = new ArrayList<>();
        for (int node = 0; node < cluster.size(); node++) {
            majorities.add(kept.apply(cluster.get(node))
                    .merge(kept.apply(cluster.get((node + 1) % cluster.size()))));
        }
        if (!slotsRecoverSeparately) {
            return majorities;
        }
        List<Store> mixed = new ArrayList<>();
        for (Store forA : majorities) {
            for (Store forB : majorities) {
                majorities.forEach(forLog -> mixed.add(new Store(forA.a, forB.b, forLog.log)));
            }
        }
        return mixed;
    }
}
