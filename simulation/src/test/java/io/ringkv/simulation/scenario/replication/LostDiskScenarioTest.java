package io.ringkv.simulation.scenario.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimDisks;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimLogMember;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.function.Supplier;

/** Disks that are wiped, or restored from an older copy. */
@Tag("thorough")
class LostDiskScenarioTest extends Scenario {
    @Test
    void a_wiped_disk_is_resynced_before_it_counts() {
        script.put(replicas.get(0), KEY, "first");
        SimHost wiped = replicas.get(1);
        script.cluster().kill(wiped);
        script.cluster().disks().wipe(wiped);
        script.cluster().startNode(wiped, StoreHealth.EMPTY);
        script.waitFor(
                "the wiped replica to be resynced",
                () -> script.cluster().replicas().firstOutOfSyncSlot() < 0);
        script.cluster().kill(replicas.get(2));
        script.waitFor(
                "the remaining nodes to serve",
                () -> script.serves(replicas.get(0)) && script.serves(wiped));
        assertThat(value()).isEqualTo("first");
    }

    private void startWiped(SimHost node) {
        script.cluster().disks().wipe(node);
        script.cluster().startNode(node, StoreHealth.EMPTY);
    }

    private Reply acceptLoss() {
        SimHost coordinator = script.cluster().coordinators().first();
        String epoch = script.call(coordinator, Request.of(Verb.STATUS)).field("epoch");
        return script.call(
                coordinator, Request.builder(Verb.ACCEPT_LOSS).argument(epoch).build());
    }

    @Test
    void after_losing_a_majority_of_disks_the_slots_continue_from_the_surviving_one() {
        script.put(replicas.get(0), KEY, "first");
        SimHost survivor = replicas.get(2);
        script.waitFor(
                "all replicas to be in sync",
                () -> script.cluster().replicas().firstOutOfSyncSlot() < 0);
        assertThat(acceptLoss().text()).contains("no slot has lost a majority");
        replicas.forEach(script.cluster()::kill);
        startWiped(replicas.get(0));
        startWiped(replicas.get(1));
        script.seconds(8);
        assertThat(acceptLoss().text())
                .contains(survivor.name() + " may still have the lost writes");
        script.cluster().startNode(survivor, StoreHealth.INTACT);
        script.seconds(8);
        assertThat(script.get(survivor, KEY).isError())
                .as("the loss is never accepted automatically")
                .isTrue();
        script.cut(survivor, replicas.get(0));
        script.cut(survivor, replicas.get(1));
        assertThat(acceptLoss().field("slots")).isEqualTo(Integer.toString(script.slotCount()));
        script.cluster().kill(survivor);
        script.seconds(8);
        assertThat(replicas.subList(0, 2))
                .as("the empty replicas must not serve without the survivor")
                .noneMatch(script::serves);
        script.heal();
        script.cluster().startNode(survivor, StoreHealth.INTACT);
        script.waitFor("all nodes to serve", () -> replicas.stream().allMatch(script::serves));
        script.waitFor(
                "all replicas to be in sync again",
                () -> script.cluster().replicas().firstOutOfSyncSlot() < 0);
        script.cluster().kill(survivor);
        script.waitFor("the remaining nodes to serve", () -> script.serves(replicas.get(0)));
        assertThat(value()).isEqualTo("first");
    }

    @Test
    void after_losing_every_disk_the_cluster_continues_empty_once_the_loss_is_accepted() {
        script.put(replicas.get(0), KEY, "first");
        replicas.forEach(script.cluster()::kill);
        replicas.forEach(this::startWiped);
        script.seconds(8);
        assertThat(acceptLoss().isOk()).isTrue();
        script.waitFor("all nodes to serve", () -> replicas.stream().allMatch(script::serves));
        assertThat(script.call(
                                replicas.get(1),
                                Request.builder(Verb.GET).argument(KEY).build())
                        .status())
                .isEqualTo(Status.NOT_FOUND);
        assertThat(script.broken())
                .as("the invariant checker detects the lost write")
                .isNotEmpty()
                .allSatisfy(
                        lost -> assertThat(lost).hasMessageContaining("NoAcknowledgedWriteLost"));
        script.broken().clear();
        assertThat(script.call(script.cluster().coordinators().first(), Request.of(Verb.STATUS))
                        .items())
                .filteredOn(note -> note.line().text().contains("acknowledge-loss"))
                .singleElement()
                .satisfies(note -> assertThat(note.word(0)).isEqualTo("NOTE"));
    }

    private SimDisks.DiskCopy copyFromBeforeItsLastStart(SimHost node) {
        script.cluster().kill(node);
        SimDisks.DiskCopy copy = script.cluster().disks().copy(node);
        script.cluster().startNode(node, StoreHealth.INTACT);
        script.waitFor("all nodes to serve", () -> replicas.stream().allMatch(script::serves));
        script.waitFor(
                "the restarted node to be in sync",
                () -> script.cluster().replicas().firstOutOfSyncSlot() < 0);
        return copy;
    }

    /** The reply to the registration is lost with the process, so its disk has no record of it. */
    private void startAndKillAfterRegistration(SimHost node) {
        long before = script.memberOf(node).incarnation();
        script.cluster().startNode(node, StoreHealth.INTACT);
        script.killAfter(node, request -> {
            boolean isLast = request.verb() == Verb.REGISTER_NODE;
            if (isLast) {
                script.cutOneWay(script.cluster().coordinators().first(), node);
            }
            return isLast;
        });
        script.heal();
        script.waitFor("the registration", () -> script.memberOf(node).incarnation() != before);
        assertThat(script.cluster().disks().of(node).lastRegistered())
                .isNotEqualTo(script.memberOf(node).incarnation());
    }

    @Test
    void a_node_that_is_killed_while_it_registers_is_no_old_copy() {
        SimHost killed = replicas.get(1);
        script.put(replicas.get(0), KEY, "first");
        script.cluster().kill(killed);
        script.cluster().kill(replicas.get(2));
        startAndKillAfterRegistration(killed);
        startAndKillAfterRegistration(killed);
        script.cluster().startNode(killed, StoreHealth.INTACT);
        script.waitFor(
                "a write with two nodes",
                () -> script.put(killed, KEY, "second").isOk());
        assertThat(script.logged()).noneMatch(line -> line.contains("older copy"));
    }

    @Test
    void an_old_copy_that_is_killed_while_it_registers_stays_one() {
        SimHost copied = replicas.get(1);
        SimDisks.DiskCopy copy = copyFromBeforeItsLastStart(copied);
        script.cluster().kill(copied);
        script.cluster().disks().restore(copied, copy);
        startAndKillAfterRegistration(copied);
        assertThat(script.logged()).noneMatch(line -> line.contains("older copy"));
        script.cluster().startNode(copied, StoreHealth.INTACT);
        script.waitFor(
                "the old copy to be found",
                () -> script.logged().stream().anyMatch(line -> line.contains("older copy")));
    }

    /** The only other replica with the last write is down, and the remaining replica never had it. */
    @Test
    void an_old_copy_of_a_disk_cannot_outvote_what_was_acknowledged_after_it() {
        SimHost copied = replicas.get(1);
        script.put(replicas.get(0), KEY, "first");
        SimDisks.DiskCopy copy = copyFromBeforeItsLastStart(copied);
        SimHost primary = script.primaryOf(KEY);
        SimHost other = primary == replicas.get(0) ? replicas.get(2) : replicas.get(0);
        script.cluster().kill(other);
        script.waitFor(
                "an acknowledged write",
                () -> script.put(primary, KEY, "second").isOk());
        script.cluster().kill(primary);
        script.cluster().kill(copied);
        script.cluster().disks().restore(copied, copy);
        script.cluster().startNode(other, StoreHealth.INTACT);
        script.cluster().startNode(copied, StoreHealth.INTACT);
        script.seconds(10);
        script.cluster().startNode(primary, StoreHealth.INTACT);
        script.waitFor("all nodes to serve", () -> replicas.stream().allMatch(script::serves));
        assertThat(value()).isEqualTo("second");
    }

    /** In between, the node ran with an empty disk, so the coordinator has recorded another data id. */
    @Test
    void an_old_copy_that_returns_after_another_disk_cannot_outvote_either() {
        SimHost copied = replicas.get(1);
        script.put(replicas.get(0), KEY, "first");
        SimDisks.DiskCopy copy = copyFromBeforeItsLastStart(copied);
        SimHost primary = replicas.get(0);
        SimHost downNode = replicas.get(2);
        script.cluster().kill(downNode);
        script.waitFor(
                "an acknowledged write",
                () -> script.put(primary, KEY, "second").isOk());
        script.cluster().kill(primary);
        script.cluster().kill(copied);
        script.cluster().disks().wipe(copied);
        script.cluster().startNode(copied, StoreHealth.EMPTY);
        script.seconds(5);
        script.cluster().kill(copied);
        script.cluster().disks().restore(copied, copy);
        script.cluster().startNode(copied, StoreHealth.INTACT);
        script.cluster().startNode(downNode, StoreHealth.INTACT);
        script.seconds(10);
        script.cluster().startNode(primary, StoreHealth.INTACT);
        script.waitFor("all nodes to serve", () -> replicas.stream().allMatch(script::serves));
        assertThat(value()).isEqualTo("second");
    }

    /**
     * Gets "second" acknowledged in a term that an older copy of the coordinator's disk does not know, and then
     * restores that copy.
     *
     * @return one of the two nodes that have the write; the other is down, and the third, which lacks the write, is
     *     restarted
     */
    private SimHost restoreOldCopyOfTheLog(long lostEpochSkip, long restoredEpochSkip) {
        SimHost behind = replicas.get(0);
        script.put(behind, KEY, "first");
        script.cluster().coordinators().kill();
        SimLogMember.Copy copy = script.cluster()
                .coordinators()
                .member(script.cluster().coordinators().first())
                .copy();
        script.cluster().coordinators().setEpochSkip(lostEpochSkip);
        script.cluster().coordinators().start();
        script.seconds(3);
        script.cluster().kill(behind);
        script.waitFor("another primary", () -> script.primaryOf(KEY) != behind);
        SimHost next = script.primaryOf(KEY);
        script.waitFor(
                "an acknowledged write", () -> script.put(next, KEY, "second").isOk());
        SimHost downNode = next == replicas.get(1) ? replicas.get(2) : replicas.get(1);
        script.cluster().coordinators().kill();
        script.cluster().kill(downNode);
        script.cluster()
                .coordinators()
                .member(script.cluster().coordinators().first())
                .restore(copy);
        script.cluster().coordinators().setEpochSkip(restoredEpochSkip);
        script.cluster().coordinators().start();
        // With the newer view of its peer, the node would refuse the coordinator and exit.
        script.cut(behind, next);
        script.cluster().startNode(behind, StoreHealth.INTACT);
        script.seconds(2);
        script.heal(behind, next);
        return next;
    }

    @Test
    void a_restored_coordinator_with_a_higher_epoch_is_not_followed() {
        SimHost upToDate = restoreOldCopyOfTheLog(2_000, 5_000);
        SimHost behind = replicas.get(0);
        Supplier<Reply> third = script.begin(behind, put("third").build());
        script.seconds(20);
        assertThat(third.get())
                .as("a majority rejects the restored coordinator's view")
                .matches(reply -> !reply.isOk());
        assertThat(script.cluster().view().epoch()).isGreaterThan(5_000);
        assertThat(script.cluster().core(upToDate).epoch()).isBetween(2_000L, 5_000L);
        script.cluster().coordinators().kill();
        replicas.stream()
                .filter(node -> node != upToDate && node != behind)
                .forEach(downNode -> script.cluster().startNode(downNode, StoreHealth.INTACT));
        script.cluster().coordinators().rebuild();
        script.waitFor("all nodes to serve", () -> replicas.stream().allMatch(script::serves));
        assertThat(value()).isEqualTo("second");
    }

    @Test
    void a_restored_coordinator_with_a_lower_epoch_is_rejected_permanently() {
        SimHost upToDate = restoreOldCopyOfTheLog(5_000, 2_000);
        script.seconds(10);
        assertThat(script.cluster().core(upToDate).epoch()).isGreaterThan(5_000);
        script.cluster().kill(upToDate);
        script.cluster().startNode(upToDate, StoreHealth.INTACT);
        script.seconds(5);
        assertThat(upToDate.running()).isFalse();
        assertThat(script.logged())
                .anyMatch(line -> line.startsWith(upToDate.name() + " ends: ")
                        && line.contains("data directory is an older copy"));
    }
}
