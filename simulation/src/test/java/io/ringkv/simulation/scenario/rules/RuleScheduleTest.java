package io.ringkv.simulation.scenario.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.Layout;
import io.ringkv.simulation.settings.MutationSettings;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumSet;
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
    @Tag("slow")
    Stream<DynamicTest> a_rule_is_needed() {
        return Arrays.stream(Rule.values())
                .flatMap(rule -> Stream.of(true, false)
                        .map(enabled -> DynamicTest.dynamicTest(
                                rule + (enabled ? ": " : " disabled: ") + rule.meaning(),
                                () -> runSchedule(rule, enabled))));
    }

    private static void runSchedule(Rule rule, boolean enabled) {
        RuleFixture fixture =
                new RuleFixture(settings(rule, enabled ? Rules.ALL : Rules.without(rule)));
        switch (rule) {
            case E2 -> aPrimaryRestartsAndReusesLogPositions(fixture);
            case E3 -> aReplicaForgetsWhatItPromised(fixture);
            case E4 -> theOldPrimaryWritesToAReplicaInANewerTerm(fixture);
            case E6 -> aCutOffPrimaryServesLeaseReads(fixture);
            case T1 -> aNewPrimaryMissedAWrite(fixture);
            case T2 -> aLongerTailOfAnOlderTermComesBack(fixture);
            case T4 -> aLearnerAloneHasAWrite(fixture);
            case T8 -> aWriteThatNoRecoveryFoundIsLeftOnADisk(fixture);
            case W0 -> aReplicaIsWrittenToBeforeItIsInSync(fixture);
            case W2 -> onlyThePrimaryHasAWrite(fixture);
            case W3 -> aWriteTimesOutAndArrivesLater(fixture);
            case Q1 -> aPartitionedPrimaryGetsARead(fixture);
            case Q1_LEFT -> aStalePrimaryConfirmsAReadAtAReplica(fixture);
            case Q1_OWN -> aReadWaitsWhileItsTermEnds(fixture);
            case I1 -> aRequestIsRetriedAtTheNextPrimary(fixture);
            case I4 -> aConditionIsDecidedOnAWriteThatIsLost(fixture);
            case D1 -> aTombstoneIsPurgedBeforeAllHaveIt(fixture);
            case D2 -> aTombstoneIsPurged(fixture);
            case B2 -> aReplicaIsComparedWhileItIsWrittenTo(fixture);
            case B3 -> BackupSchedules.aPrimaryTakesItsSnapshotLate(fixture);
            case F1 -> FollowSchedules.aSubscriberIsAtAPartitionedPrimary(fixture);
            case DOUBT -> aPowerCutLosesUnsyncedWrites(fixture);
            case G1 -> MultiKeySchedules.aReplicaHasNoSpaceForHalfOfAnOperation(fixture);
            case G2 -> MultiKeySchedules.anOperationIsRefusedInItsMiddle(fixture);
            case G3 -> MultiKeySchedules.thePrimaryDiesDuringASlotTransfer(fixture);
            case G4 -> MultiKeySchedules.aKeyIsReadTogetherWithAnUncommittedOne(fixture);
            case G5 -> MultiKeySchedules.anOperationIsRetried(fixture);
            case G6 -> MultiKeySchedules.anExpiredLockIsAcquiredByAnotherClient(fixture);
            case C1 -> CollectionSchedules.aSetIsOverwritten(fixture);
            case C3 -> CollectionSchedules.thePrimaryDiesWhileItAppliesRows(fixture);
            case C2 -> CollectionSchedules.thePrimaryDiesWhileItStagesPages(fixture);
            case K2 -> MessagingSchedules.thePrimaryOfABlockedClientDies(fixture);
            case K3 -> MessagingSchedules.theReplyToAPopIsLost(fixture);
            case K4 -> MessagingSchedules.aClientLeavesDuringItsPop(fixture);
            case K5 -> MessagingSchedules.thePrimaryOfACachedKeyDies(fixture);
            case R1 -> RetrySchedules.theReplyToAWriteIsLost(fixture);
            case R2 -> RetrySchedules.theOnlyReplicaWithTheReplyRestarts(fixture);
            case R3 -> RetrySchedules.theRepliesToAPipelineAreLost(fixture);
            case R4 -> RetrySchedules.aPipelinedScriptNeedsAnotherSlot(fixture);
            case R5 -> RetrySchedules.anAttemptArrivesAfterItsRetry(fixture);
            case R6 -> RetrySchedules.aReadSucceedsBehindAWriteThatIsRetried(fixture);
            case O1 -> new OrderSchedules(fixture.script).halfOfAnMsetIsDelayed();
            case O2 -> new OrderSchedules(fixture.script).theFirstWriteOfAPipelineIsDelayed();
            case O3, O4 -> new OrderSchedules(fixture.script).aLongScriptReturnsFromTheGroup();
            case O5 -> new OrderSchedules(fixture.script).theReplyToAReadIsLostAfterTheNextWrite();
            case O6 -> new OrderSchedules(fixture.script).theReplyToATransactionIsLost();
            case O7 -> new OrderSchedules(fixture.script).theRepliesToRunsAreLost();
            case O8 -> new GroupSchedules(fixture.script).runsAreLostWithThePrimary();
            case P1 -> MessagingSchedules.aSubscriptionIsSlowToReachAnotherNode(fixture);
            case P3 -> MessagingSchedules.theAcknowledgementOfAMessageIsLost(fixture);
            case P4 -> MessagingSchedules.aScriptPublishesAndIsNeverCommitted(fixture);
            case G8 -> SharingSchedules.aRunFailsAfterTheWriteOfAnotherClient(fixture.script);
            case G9 -> SharingSchedules.aReadFollowsAWriteOfItsPipeline(fixture.script);
            case G7 -> MultiKeySchedules.aWatchedKeyChanges(fixture);
            case X1 -> new TransactionSchedules(fixture.script).aLockExpiresBeforeTheIntent();
            case X2 -> new TransactionSchedules(fixture.script).aKeyThatWasOnlyReadChanges();
            case X5 -> new TransactionSchedules(fixture.script).anOutcomeArrivesLate();
            case X6 -> new TransactionSchedules(fixture.script).anAbortIsLost();
            case X9 -> new TransactionSchedules(fixture.script).aReplyIsLostWithTheManager();
            case X10 -> new TransactionSchedules(fixture.script).aTransactionCommitsDuringAnMget();
            case X3 ->
                new TransactionSchedules(fixture.script).aKeyIsReadBeforeItsIntentIsResolved();
            case X4 -> new TransactionSchedules(fixture.script).allNodesLosePower();
            case X7 -> new TransactionSchedules(fixture.script).aScriptReadsAnUndeclaredKey();
            case X11 -> new TransactionSchedules(fixture.script).aBackupStartsDuringTransactions();
            case N1 -> new SearchSchedules(fixture).anIndexIsSearchedWhileItIsBuilt();
            case N2 -> new SearchSchedules(fixture).anIndexHasAWriteThatIsLost();
            case N3 -> new SearchSchedules(fixture).aHitChangesDuringTheSearch();
            case S1 -> new GroupSchedules(fixture.script).theReplicasRefuseHalfOfATransaction();
            case S2 ->
                new GroupSchedules(fixture.script).theReplicasRefuseTheFirstWriteOfAPipeline();
            case S3 -> new GroupSchedules(fixture.script).onlyAPartialReplicaHasAWrite();
            case S4, S5, S6 -> new GroupSchedules(fixture.script).thePartialReplicaWasAhead();
            case S7 -> new GroupSchedules(fixture.script).theSlotsSpreadBeforeASync();
            case S8 -> new GroupSchedules(fixture.script).aTransactionRunsWhileTheGroupCloses();
            case S9 -> new GroupSchedules(fixture.script).bothReplicasMustCatchUp();
        }
        int differing = fixture.cluster().replicas().differingSlot();
        if (differing >= 0) {
            fixture.script.violated("replicas of slot " + differing + " differ, though in sync");
        }
        if (fixture.cluster().mismatches() > 0) {
            fixture.script.violated("intact replicas were found to differ");
        }
        if (enabled) {
            assertThat(fixture.script.violations()).isEmpty();
        } else {
            assertThat(fixture.script.violations()).as("without " + rule).isNotEmpty();
        }
    }

    private static SimSettings settings(Rule rule, Rules rules) {
        SimSettings quiet = Script.fewSlots(rules);
        if (rule == Rule.E6) {
            return quiet.cluster(quiet.cluster().withLeases(MutationSettings.LONG_LEASE));
        }
        if (rule == Rule.R6) {
            return quiet.cluster(quiet.cluster().withLeases(NodeTiming.DEFAULT.leaseNanos()));
        }
        if (EnumSet.range(Rule.O3, Rule.O7).contains(rule)) {
            return quiet.sized(3, 1).layout(Layout.COLOCATED);
        }
        if (rule == Rule.S7 || rule == Rule.S8) {
            return Script.unsynced(quiet.sized(3, 1));
        }
        if (rule == Rule.X4 || rule == Rule.DOUBT) {
            return Script.unsynced(quiet);
        }
        if (rule == Rule.G8) {
            return quiet.layout(Layout.COLOCATED);
        }
        if (rule == Rule.G9 || rule == Rule.X10) {
            return quiet.layout(Layout.RELAXED);
        }
        if (rule == Rule.G6) {
            return quiet.cluster(MutationSettings.withOneClockBehind(quiet.cluster()));
        }
        return rule == Rule.D1 || rule == Rule.D2
                ? quiet.cluster(quiet.cluster().withSessionLifetime(4 * PURGE_NANOS))
                : quiet;
    }

    /** The restarted primary reuses log positions, so a replica that was down appears to have every write. */
    private static void aPrimaryRestartsAndReusesLogPositions(RuleFixture fixture) {
        Script script = fixture.script;
        fixture.put(fixture.primary, "first");
        fixture.put(fixture.primary, "second");
        fixture.cluster().kill(fixture.successor);
        fixture.cluster().kill(fixture.primary);
        fixture.cluster().startNode(fixture.primary, StoreHealth.INTACT);
        script.waitFor("the primary to serve", () -> script.serves(fixture.primary));
        script.put(fixture.primary, SAME_SLOT_KEY, "third");
        script.put(fixture.primary, SAME_SLOT_KEY, "fourth");
        fixture.cluster().startNode(fixture.successor, StoreHealth.INTACT);
        script.seconds(2);
        fixture.cluster().kill(fixture.primary);
        fixture.waitForPrimaryOtherThan(fixture.primary);
        script.get(script.primaryOf(KEY), SAME_SLOT_KEY);
    }

    /** The old primary still serves reads under its lease after the new one has written. Only clients can reach it. */
    private static void aCutOffPrimaryServesLeaseReads(RuleFixture fixture) {
        Script script = fixture.script;
        fixture.put(fixture.primary, "first");
        script.get(fixture.primary, KEY);
        fixture.cutOff(fixture.primary);
        fixture.waitForPrimaryOtherThan(fixture.primary);
        fixture.put(script.primaryOf(KEY), "second");
        script.get(fixture.primary, KEY);
    }

    /** One of the two replicas that promised the next term restarts, and only the old primary can reach it. */
    private static void aReplicaForgetsWhatItPromised(RuleFixture fixture) {
        Script script = fixture.script;
        fixture.put(fixture.primary, "first");
        fixture.writeAtNewPrimaryUnseenByOld();
        fixture.cluster().kill(fixture.third);
        script.cut(fixture.third, fixture.successor);
        script.cut(fixture.third, fixture.cluster().coordinators().first());
        fixture.cluster().startNode(fixture.third, StoreHealth.INTACT);
        script.seconds(1);
        script.get(fixture.primary, KEY);
    }

    /** Like {@link #theOldPrimaryWritesToAReplicaInANewerTerm}, but for a read: the replica knows of the next term. */
    private static void aStalePrimaryConfirmsAReadAtAReplica(RuleFixture fixture) {
        Script script = fixture.script;
        fixture.put(fixture.primary, "first");
        fixture.writeAtNewPrimaryUnseenByOld();
        script.get(fixture.primary, KEY);
    }

    /**
     * A read starts at the old primary, which then learns of the next term and repeats the confirmation in that term.
     */
    private static void aReadWaitsWhileItsTermEnds(RuleFixture fixture) {
        Script script = fixture.script;
        fixture.put(fixture.primary, "first");
        fixture.writeAtNewPrimaryUnseenByOld();
        Supplier<Reply> pending = script.beginGet(fixture.primary, KEY);
        script.seconds(0.01);
        script.withholdViews(fixture.primary, false);
        script.seconds(0.05);
        script.heal();
        pending.get();
    }

    private static void theOldPrimaryWritesToAReplicaInANewerTerm(RuleFixture fixture) {
        Script script = fixture.script;
        fixture.put(fixture.primary, "first");
        fixture.cutOffFromAllButTheThird();
        script.waitFor("another primary", () -> script.primaryOf(KEY) == fixture.successor);
        script.waitFor("the primary to serve", () -> script.serves(fixture.successor));
        script.put(fixture.primary, KEY, "second");
        script.get(fixture.successor, KEY);
    }

    private static void aNewPrimaryMissedAWrite(RuleFixture fixture) {
        Script script = fixture.script;
        fixture.put(fixture.primary, "first");
        script.seconds(0.2);
        script.cut(fixture.primary, fixture.successor);
        fixture.put(fixture.primary, "second");
        fixture.cluster().kill(fixture.primary);
        script.waitFor(
                "the successor to become primary",
                () -> script.primaryOf(KEY) == fixture.successor);
        script.waitFor("the primary to serve", () -> script.serves(fixture.successor));
        script.heal();
        script.get(fixture.successor, KEY);
    }

    /** The old primary has many writes that no other node has. Then the new primary dies, and the old one is back. */
    private static void aLongerTailOfAnOlderTermComesBack(RuleFixture fixture) {
        Script script = fixture.script;
        fixture.put(fixture.primary, "first");
        fixture.cutOff(fixture.primary);
        for (int i = 0; i < 5; i++) {
            script.putAndForget(fixture.primary, KEY, "lost" + i);
        }
        fixture.waitForPrimaryOtherThan(fixture.primary);
        SimHost next = script.primaryOf(KEY);
        fixture.put(next, "second");
        fixture.cluster().kill(next);
        script.heal();
        fixture.readAfterFailover(next);
    }

    /** The slot is moving to a fourth node, and the old primary reaches only that learner. */
    private static void aLearnerAloneHasAWrite(RuleFixture fixture) {
        Script script = fixture.script;
        SimCluster cluster = fixture.cluster();
        // A cluster without any data would simply form again, without learners.
        script.put(fixture.primary, script.keys("another", 1).get(0), "first");
        script.seconds(1);
        cluster.startNode(cluster.addNode(), StoreHealth.EMPTY);
        script.waitFor(
                "a learner", () -> !cluster.view().assignment(SLOT).learners().isEmpty());
        Request pause = Request.builder(Verb.REBALANCE).argument("PAUSE").build();
        assertThat(script.call(cluster.coordinators().first(), pause).isOk()).isTrue();
        script.seconds(1);
        fixture.cutOffFromNodes(fixture.primary);
        script.put(fixture.primary, KEY, "second");
        cluster.kill(fixture.primary);
        fixture.readAfterFailover(fixture.primary);
    }

    private static void aWriteThatNoRecoveryFoundIsLeftOnADisk(RuleFixture fixture) {
        Script script = fixture.script;
        fixture.put(fixture.primary, "first");
        fixture.cutOff(fixture.primary);
        script.putAndForget(fixture.primary, SAME_SLOT_KEY, "left");
        fixture.waitForPrimaryOtherThan(fixture.primary);
        fixture.put(script.primaryOf(KEY), "second");
        script.heal();
        script.waitFor(
                "the old primary to be in sync",
                () -> fixture.cluster().core(fixture.primary).syncedTerm(SLOT)
                        == fixture.cluster().view().assignment(SLOT).term());
    }

    /** The replica misses one write, receives the next one, and then becomes primary. */
    private static void aReplicaIsWrittenToBeforeItIsInSync(RuleFixture fixture) {
        Script script = fixture.script;
        fixture.put(fixture.primary, "first");
        fixture.cluster().kill(fixture.successor);
        script.seconds(6);
        script.put(fixture.primary, SAME_SLOT_KEY, "second");
        fixture.cluster().startNode(fixture.successor, StoreHealth.INTACT);
        while (fixture.cluster().core(fixture.primary).describe(SLOT).contains("unreachable")) {
            script.seconds(0.001);
        }
        script.cut(fixture.primary, fixture.third);
        fixture.put(fixture.primary, "third");
        fixture.cluster().kill(fixture.primary);
        script.waitFor(
                "the successor to become primary",
                () -> script.primaryOf(KEY) == fixture.successor);
        script.waitFor(
                "a successful read",
                () -> !script.get(fixture.successor, SAME_SLOT_KEY).isError());
    }

    private static void onlyThePrimaryHasAWrite(RuleFixture fixture) {
        fixture.put(fixture.primary, "first");
        fixture.cutOffFromNodes(fixture.primary);
        fixture.script.put(fixture.primary, KEY, "second");
        fixture.cluster().kill(fixture.primary);
        fixture.readAfterFailover(fixture.primary);
    }

    /** Without a coordinator there is no failover. */
    private static void aWriteTimesOutAndArrivesLater(RuleFixture fixture) {
        Script script = fixture.script;
        fixture.put(fixture.primary, "first");
        fixture.cluster().coordinators().kill();
        fixture.cutOffFromNodes(fixture.primary);
        script.put(fixture.primary, KEY, "second");
        script.heal();
        script.waitFor(
                "a successful read", () -> !script.get(fixture.primary, KEY).isError());
    }

    private static void aPartitionedPrimaryGetsARead(RuleFixture fixture) {
        Script script = fixture.script;
        fixture.put(fixture.primary, "first");
        fixture.cutOff(fixture.primary);
        script.waitFor("another primary", () -> script.primaryOf(KEY) != fixture.primary);
        fixture.put(script.primaryOf(KEY), "second");
        script.get(fixture.primary, KEY);
    }

    private static void aRequestIsRetriedAtTheNextPrimary(RuleFixture fixture) {
        Script script = fixture.script;
        Request first = Request.builder(Verb.PUT)
                .option(Option.REQUEST_ID, script.session() + "-a-1")
                .argument(KEY)
                .value("first".getBytes(StandardCharsets.UTF_8))
                .build();
        Reply applied = script.call(fixture.primary, first);
        fixture.put(fixture.primary, "second");
        fixture.cluster().kill(fixture.primary);
        fixture.waitForPrimaryOtherThan(fixture.primary);
        Reply again = script.call(script.primaryOf(KEY), first);
        assertThat(again.isOk()).isTrue();
        assertThat(applied.isOk()).isTrue();
        script.get(script.primaryOf(KEY), KEY);
    }

    private static void aConditionIsDecidedOnAWriteThatIsLost(RuleFixture fixture) {
        fixture.cutOffFromNodes(fixture.primary);
        fixture.script.putAndForget(fixture.primary, KEY, "first");
        fixture.script.seconds(0.1);
        fixture.script.putIfAbsent(fixture.primary, KEY, "second");
        fixture.cluster().kill(fixture.primary);
        // The old primary's messages are still held by the partition. They must not arrive before
        // the new term fences them.
        fixture.waitForPrimaryOtherThan(fixture.primary);
        fixture.readAfterFailover(fixture.primary);
    }

    /** A replica that missed the delete is brought in sync without the tombstone, and acknowledges the delete. */
    private static void aTombstoneIsPurgedBeforeAllHaveIt(RuleFixture fixture) {
        Script script = fixture.script;
        fixture.put(fixture.primary, "first");
        script.put(fixture.primary, SAME_SLOT_KEY, "second");
        script.cut(fixture.primary, fixture.third);
        Request delete = Request.builder(Verb.DELETE)
                .option(Option.LEVEL, "all")
                .option(Option.TIMEOUT, "30s")
                .argument(SAME_SLOT_KEY)
                .build();
        Supplier<@Nullable Reply> pending = script.begin(fixture.primary, delete);
        script.seconds(0.1);
        fixture.cluster().kill(fixture.third);
        script.heal();
        script.seconds(3.0 * PURGE_NANOS / 1_000_000_000);
        fixture.cluster().startNode(fixture.third, StoreHealth.INTACT);
        script.waitFor("the reply to the delete", () -> pending.get() != null);
    }

    private static void aTombstoneIsPurged(RuleFixture fixture) {
        fixture.put(fixture.primary, "first");
        Request delete = Request.builder(Verb.DELETE).argument(SAME_SLOT_KEY).build();
        fixture.script.put(fixture.primary, SAME_SLOT_KEY, "second");
        assertThat(fixture.script.call(fixture.primary, delete).isOk()).isTrue();
        fixture.script.seconds(3.0 * PURGE_NANOS / 1_000_000_000);
    }

    /**
     * The replica reports its state from before the second write, and the primary receives that report after the write.
     */
    private static void aReplicaIsComparedWhileItIsWrittenTo(RuleFixture fixture) {
        Script script = fixture.script;
        fixture.put(fixture.primary, "first");
        script.seconds(0.1);
        fixture.cluster().pause(fixture.successor);
        Request readAtLevelAll = Request.builder(Verb.GET)
                .option(Option.LEVEL, "all")
                .argument(KEY)
                .build();
        assertThat(script.call(fixture.primary, readAtLevelAll).isError()).isFalse();
        script.seconds(0.1);
        fixture.put(fixture.primary, "second");
        fixture.cluster().resume(fixture.successor);
        script.seconds(1);
    }

    private static void aPowerCutLosesUnsyncedWrites(RuleFixture fixture) {
        Script script = fixture.script;
        fixture.put(fixture.primary, "first");
        fixture.cluster().disks().of(fixture.successor).syncAll();
        fixture.cluster().kill(fixture.third);
        for (int i = 0; i < 50; i++) {
            fixture.put(fixture.primary, "v" + i);
        }
        StoreHealth health = fixture.cluster().powerCut(fixture.successor);
        fixture.cluster().kill(fixture.primary);
        script.seconds(1);
        fixture.cluster().startNode(fixture.third, StoreHealth.INTACT);
        fixture.cluster().startNode(fixture.successor, health);
        script.seconds(15);
        fixture.cluster().startNode(fixture.primary, StoreHealth.INTACT);
        script.waitFor(
                "all nodes to serve",
                () -> fixture.cluster().nodes().stream().allMatch(script::serves));
        script.get(fixture.primary, KEY);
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
