package io.ringkv.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.settings.MutationSettings;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * For each safety rule that the simulator can disable, a fixed schedule that shows why the rule is needed. With the
 * rule, all checks pass; without it, the same steps lose or invent data, and the checks detect that.
 */
class RuleScheduleTest {
    private static final String KEY = RuleFixture.KEY;
    /** Another key of the same slot. */
    private static final String SAME_SLOT_KEY = "{" + KEY + "}:beside";

    private static final int SLOT = Slots.of(KEY.getBytes(StandardCharsets.UTF_8));

    /** The tombstone purge interval in the schedules about tombstones: a quarter of a session's lifetime. */
    private static final long PURGE_NANOS = 5_000_000_000L;

    @TestFactory
    Stream<DynamicTest> a_rule_is_needed() {
        return Arrays.stream(Rule.values())
                .flatMap(rule -> Stream.of(true, false)
                        .map(enabled -> DynamicTest.dynamicTest(
                                rule + (enabled ? ": " : " disabled: ") + rule.meaning(),
                                () -> runSchedule(rule, enabled))));
    }

    private static void runSchedule(Rule rule, boolean enabled) {
        RuleFixture stage =
                new RuleFixture(settings(rule, enabled ? Rules.ALL : Rules.without(rule)));
        switch (rule) {
            case E2 -> aPrimaryRestartsAndReusesLogPositions(stage);
            case E3 -> aReplicaForgetsWhatItPromised(stage);
            case E4 -> theOldPrimaryWritesToAReplicaInANewerTerm(stage);
            case E6 -> aPrimaryReadsByALeaseAndIsCutOff(stage);
            case T1 -> aNewPrimaryMissedAWrite(stage);
            case T2 -> aLongerTailOfAnOlderTermComesBack(stage);
            case T4 -> aLearnerAloneHasAWrite(stage);
            case T8 -> aWriteThatNoRecoveryFoundIsLeftOnADisk(stage);
            case W0 -> aReplicaIsWrittenToBeforeItIsInSync(stage);
            case W2 -> aPrimaryIsAloneWithAWrite(stage);
            case W3 -> aWriteTimesOutAndArrivesLater(stage);
            case Q1 -> aPartitionedPrimaryGetsARead(stage);
            case Q1_LEFT -> aStalePrimaryConfirmsAReadAtAReplica(stage);
            case Q1_OWN -> aReadWaitsWhileItsTermEnds(stage);
            case I1 -> aRequestIsRetriedAtTheNextPrimary(stage);
            case I4 -> aConditionIsDecidedOnAWriteThatIsLost(stage);
            case D1 -> aTombstoneIsPurgedBeforeAllHaveIt(stage);
            case D2 -> aTombstoneIsPurged(stage);
            case B2 -> aReplicaIsComparedWhileItIsWrittenTo(stage);
            case B3 -> BackupSchedules.aPrimaryTakesItsSnapshotLate(stage);
            case F1 -> FollowSchedules.aSubscriberIsAtAPartitionedPrimary(stage);
            case DOUBT -> aDiskLosesItsTailWithThePower(stage);
            case G1 -> MultiKeySchedules.aReplicaHasNoSpaceForHalfOfAnOperation(stage);
            case G2 -> MultiKeySchedules.anOperationIsRefusedInItsMiddle(stage);
            case G3 -> MultiKeySchedules.thePrimaryDiesDuringASlotTransfer(stage);
            case G4 -> MultiKeySchedules.aKeyIsReadTogetherWithAnUncommittedOne(stage);
            case G5 -> MultiKeySchedules.anOperationIsRetried(stage);
            case G6 -> MultiKeySchedules.aLockExpiresAndIsGivenToAnother(stage);
            case G7 -> MultiKeySchedules.aWatchedKeyChanges(stage);
        }
        int differing = stage.cluster().replicas().differingSlot();
        if (differing >= 0) {
            stage.script.violated("replicas of slot " + differing + " differ, though in sync");
        }
        if (stage.cluster().mismatches() > 0) {
            stage.script.violated("intact replicas were found to differ");
        }
        if (enabled) {
            assertThat(stage.script.violations()).isEmpty();
        } else {
            assertThat(stage.script.violations()).as("without " + rule).isNotEmpty();
        }
    }

    private static SimSettings settings(Rule rule, Rules rules) {
        SimSettings quiet = Script.fewSlots(rules);
        if (rule == Rule.E6) {
            return quiet.cluster(quiet.cluster().withLeases(MutationSettings.LONG_LEASE));
        }
        if (rule == Rule.G6) {
            return quiet.cluster(MutationSettings.withOneClockBehind(quiet.cluster()));
        }
        return rule == Rule.D1 || rule == Rule.D2
                ? quiet.cluster(quiet.cluster().withSessionLife(4 * PURGE_NANOS))
                : quiet;
    }

    /** The restarted primary reuses log positions, so a replica that was down appears to have every write. */
    private static void aPrimaryRestartsAndReusesLogPositions(RuleFixture stage) {
        Script script = stage.script;
        stage.put(stage.primary, "first");
        stage.put(stage.primary, "second");
        stage.cluster().kill(stage.successor);
        stage.cluster().kill(stage.primary);
        stage.cluster().startNode(stage.primary, StoreHealth.INTACT);
        script.waitFor("the primary to serve", () -> script.serves(stage.primary));
        script.put(stage.primary, SAME_SLOT_KEY, "third");
        script.put(stage.primary, SAME_SLOT_KEY, "fourth");
        stage.cluster().startNode(stage.successor, StoreHealth.INTACT);
        script.seconds(2);
        stage.cluster().kill(stage.primary);
        stage.waitForPrimaryOtherThan(stage.primary);
        script.get(script.primaryOf(KEY), SAME_SLOT_KEY);
    }

    /** The old primary still serves reads under its lease after the new one has written. Only clients can reach it. */
    private static void aPrimaryReadsByALeaseAndIsCutOff(RuleFixture stage) {
        Script script = stage.script;
        stage.put(stage.primary, "first");
        script.get(stage.primary, KEY);
        stage.cutOff(stage.primary);
        stage.waitForPrimaryOtherThan(stage.primary);
        stage.put(script.primaryOf(KEY), "second");
        script.get(stage.primary, KEY);
    }

    /** One of the two replicas that promised the next term restarts, and only the old primary can reach it. */
    private static void aReplicaForgetsWhatItPromised(RuleFixture stage) {
        Script script = stage.script;
        stage.put(stage.primary, "first");
        stage.writeAtNewPrimaryUnseenByOld();
        stage.cluster().kill(stage.third);
        script.cut(stage.third, stage.successor);
        script.cut(stage.third, stage.cluster().coordinators().first());
        stage.cluster().startNode(stage.third, StoreHealth.INTACT);
        script.seconds(1);
        script.get(stage.primary, KEY);
    }

    /** Like {@link #theOldPrimaryWritesToAReplicaInANewerTerm}, but for a read: the replica knows of the next term. */
    private static void aStalePrimaryConfirmsAReadAtAReplica(RuleFixture stage) {
        Script script = stage.script;
        stage.put(stage.primary, "first");
        stage.writeAtNewPrimaryUnseenByOld();
        script.get(stage.primary, KEY);
    }

    /**
     * A read starts at the old primary, which then learns of the next term and repeats the confirmation in that term.
     */
    private static void aReadWaitsWhileItsTermEnds(RuleFixture stage) {
        Script script = stage.script;
        stage.put(stage.primary, "first");
        stage.writeAtNewPrimaryUnseenByOld();
        Supplier<Reply> pending = script.beginGet(stage.primary, KEY);
        script.seconds(0.05);
        script.heal();
        pending.get();
    }

    private static void theOldPrimaryWritesToAReplicaInANewerTerm(RuleFixture stage) {
        Script script = stage.script;
        stage.put(stage.primary, "first");
        stage.cutOffFromAllButTheThird();
        script.waitFor("another primary", () -> script.primaryOf(KEY) == stage.successor);
        script.waitFor("the primary to serve", () -> script.serves(stage.successor));
        script.put(stage.primary, KEY, "second");
        script.get(stage.successor, KEY);
    }

    private static void aNewPrimaryMissedAWrite(RuleFixture stage) {
        Script script = stage.script;
        stage.put(stage.primary, "first");
        script.seconds(0.2);
        script.cut(stage.primary, stage.successor);
        stage.put(stage.primary, "second");
        stage.cluster().kill(stage.primary);
        script.waitFor("the successor to become primary", () -> script.primaryOf(KEY) == stage.successor);
        script.waitFor("the primary to serve", () -> script.serves(stage.successor));
        script.heal();
        script.get(stage.successor, KEY);
    }

    /** The old primary has many writes that no other node has. Then the new primary dies, and the old one is back. */
    private static void aLongerTailOfAnOlderTermComesBack(RuleFixture stage) {
        Script script = stage.script;
        stage.put(stage.primary, "first");
        stage.cutOff(stage.primary);
        for (int i = 0; i < 5; i++) {
            script.putAndForget(stage.primary, KEY, "lost" + i);
        }
        stage.waitForPrimaryOtherThan(stage.primary);
        SimHost next = script.primaryOf(KEY);
        stage.put(next, "second");
        stage.cluster().kill(next);
        script.heal();
        stage.readAfterFailover(next);
    }

    /** The slot is moving to a fourth node, and the old primary reaches only that learner. */
    private static void aLearnerAloneHasAWrite(RuleFixture stage) {
        Script script = stage.script;
        SimCluster cluster = stage.cluster();
        // A cluster without any data would simply form again, without learners.
        script.put(stage.primary, script.keys("another", 1).get(0), "first");
        script.seconds(1);
        cluster.startNode(cluster.addNode(), StoreHealth.EMPTY);
        script.waitFor(
                "a learner", () -> !cluster.view().assignment(SLOT).learners().isEmpty());
        Request pause = Request.builder(Verb.REBALANCE).argument("PAUSE").build();
        assertThat(script.call(cluster.coordinators().first(), pause).isOk()).isTrue();
        script.seconds(1);
        stage.cutOffFromNodes(stage.primary);
        script.put(stage.primary, KEY, "second");
        cluster.kill(stage.primary);
        stage.readAfterFailover(stage.primary);
    }

    private static void aWriteThatNoRecoveryFoundIsLeftOnADisk(RuleFixture stage) {
        Script script = stage.script;
        stage.put(stage.primary, "first");
        stage.cutOff(stage.primary);
        script.putAndForget(stage.primary, SAME_SLOT_KEY, "left");
        stage.waitForPrimaryOtherThan(stage.primary);
        stage.put(script.primaryOf(KEY), "second");
        script.heal();
        script.waitFor(
                "the old primary to be in sync",
                () -> stage.cluster().core(stage.primary).syncedTerm(SLOT)
                        == stage.cluster().view().assignment(SLOT).term());
    }

    /** The replica misses one write, receives the next one, and then becomes primary. */
    private static void aReplicaIsWrittenToBeforeItIsInSync(RuleFixture stage) {
        Script script = stage.script;
        stage.put(stage.primary, "first");
        stage.cluster().kill(stage.successor);
        script.seconds(6);
        script.put(stage.primary, SAME_SLOT_KEY, "second");
        stage.cluster().startNode(stage.successor, StoreHealth.INTACT);
        while (stage.cluster().core(stage.primary).describe(SLOT).contains("unreachable")) {
            script.seconds(0.001);
        }
        script.cut(stage.primary, stage.third);
        stage.put(stage.primary, "third");
        stage.cluster().kill(stage.primary);
        script.waitFor("the successor to become primary", () -> script.primaryOf(KEY) == stage.successor);
        script.waitFor(
                "a successful read", () -> !script.get(stage.successor, SAME_SLOT_KEY).isError());
    }

    private static void aPrimaryIsAloneWithAWrite(RuleFixture stage) {
        stage.put(stage.primary, "first");
        stage.cutOffFromNodes(stage.primary);
        stage.script.put(stage.primary, KEY, "second");
        stage.cluster().kill(stage.primary);
        stage.readAfterFailover(stage.primary);
    }

    /** Without a coordinator there is no failover. */
    private static void aWriteTimesOutAndArrivesLater(RuleFixture stage) {
        Script script = stage.script;
        stage.put(stage.primary, "first");
        stage.cluster().coordinators().kill();
        stage.cutOffFromNodes(stage.primary);
        script.put(stage.primary, KEY, "second");
        script.heal();
        script.waitFor("a successful read", () -> !script.get(stage.primary, KEY).isError());
    }

    private static void aPartitionedPrimaryGetsARead(RuleFixture stage) {
        Script script = stage.script;
        stage.put(stage.primary, "first");
        stage.cutOff(stage.primary);
        script.waitFor("another primary", () -> script.primaryOf(KEY) != stage.primary);
        stage.put(script.primaryOf(KEY), "second");
        script.get(stage.primary, KEY);
    }

    private static void aRequestIsRetriedAtTheNextPrimary(RuleFixture stage) {
        Script script = stage.script;
        Request first = Request.builder(Verb.PUT)
                .option(Option.REQUEST_ID, script.session() + "-a-1")
                .argument(KEY)
                .value("first".getBytes(StandardCharsets.UTF_8))
                .build();
        Reply applied = script.call(stage.primary, first);
        stage.put(stage.primary, "second");
        stage.cluster().kill(stage.primary);
        stage.waitForPrimaryOtherThan(stage.primary);
        Reply again = script.call(script.primaryOf(KEY), first);
        assertThat(again.isOk()).isTrue();
        assertThat(applied.isOk()).isTrue();
        script.get(script.primaryOf(KEY), KEY);
    }

    private static void aConditionIsDecidedOnAWriteThatIsLost(RuleFixture stage) {
        stage.cutOffFromNodes(stage.primary);
        stage.script.putAndForget(stage.primary, KEY, "first");
        stage.script.seconds(0.1);
        stage.script.putIfAbsent(stage.primary, KEY, "second");
        stage.cluster().kill(stage.primary);
        // The old primary's messages are still held by the partition. They must not arrive before
        // the new term fences them.
        stage.waitForPrimaryOtherThan(stage.primary);
        stage.readAfterFailover(stage.primary);
    }

    /** A replica that missed the delete is brought in sync without the tombstone, and acknowledges the delete. */
    private static void aTombstoneIsPurgedBeforeAllHaveIt(RuleFixture stage) {
        Script script = stage.script;
        stage.put(stage.primary, "first");
        script.put(stage.primary, SAME_SLOT_KEY, "second");
        script.cut(stage.primary, stage.third);
        Request delete = Request.builder(Verb.DELETE)
                .option(Option.LEVEL, "all")
                .option(Option.TIMEOUT, "30s")
                .argument(SAME_SLOT_KEY)
                .build();
        Supplier<@Nullable Reply> pending = script.begin(stage.primary, delete);
        script.seconds(0.1);
        stage.cluster().kill(stage.third);
        script.heal();
        script.seconds(3.0 * PURGE_NANOS / 1_000_000_000);
        stage.cluster().startNode(stage.third, StoreHealth.INTACT);
        script.waitFor("the reply to the delete", () -> pending.get() != null);
    }

    private static void aTombstoneIsPurged(RuleFixture stage) {
        stage.put(stage.primary, "first");
        Request delete = Request.builder(Verb.DELETE).argument(SAME_SLOT_KEY).build();
        stage.script.put(stage.primary, SAME_SLOT_KEY, "second");
        assertThat(stage.script.call(stage.primary, delete).isOk()).isTrue();
        stage.script.seconds(3.0 * PURGE_NANOS / 1_000_000_000);
    }

    /**
     * The replica reports its state from before the second write, and the primary receives that report after the write.
     */
    private static void aReplicaIsComparedWhileItIsWrittenTo(RuleFixture stage) {
        Script script = stage.script;
        stage.put(stage.primary, "first");
        script.seconds(0.1);
        stage.cluster().pause(stage.successor);
        Request atAll = Request.builder(Verb.GET)
                .option(Option.LEVEL, "all")
                .argument(KEY)
                .build();
        assertThat(script.call(stage.primary, atAll).isError()).isFalse();
        script.seconds(0.1);
        stage.put(stage.primary, "second");
        stage.cluster().resume(stage.successor);
        script.seconds(1);
    }

    private static void aDiskLosesItsTailWithThePower(RuleFixture stage) {
        Script script = stage.script;
        stage.put(stage.primary, "first");
        stage.cluster().disks().of(stage.successor).syncAll();
        stage.cluster().kill(stage.third);
        for (int i = 0; i < 50; i++) {
            stage.put(stage.primary, "v" + i);
        }
        StoreHealth health = stage.cluster().powerCut(stage.successor);
        stage.cluster().kill(stage.primary);
        script.seconds(1);
        stage.cluster().startNode(stage.third, StoreHealth.INTACT);
        stage.cluster().startNode(stage.successor, health);
        script.seconds(15);
        stage.cluster().startNode(stage.primary, StoreHealth.INTACT);
        script.waitFor(
                "all nodes to serve",
                () -> stage.cluster().nodes().stream().allMatch(script::serves));
        script.get(stage.primary, KEY);
    }

    @Test
    void a_slot_without_a_majority_replies_unavailable_and_applies_nothing() {
        Script script = new Script(Rules.ALL);
        List<SimHost> replicas = script.replicasOf(KEY);
        script.put(replicas.get(0), KEY, "first");
        script.cluster().kill(replicas.get(1));
        script.cluster().kill(replicas.get(2));
        script.seconds(1);
        assertThat(script.put(replicas.get(0), KEY, "second").errorCode()).isEqualTo("UNAVAILABLE");
        assertThat(script.violations()).isEmpty();
    }
}
