package io.ringkv.simulation;

import io.ringkv.hashing.Slots;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.world.SimHost;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/** The schedules of {@link RuleScheduleTest} for multi-key operations. */
final class MultiKeySchedules {
    private static final String KEY = RuleFixture.KEY;
    /** Another key of the same slot. */
    private static final String SAME_SLOT_KEY = "{" + KEY + "}:beside";

    private static final int SLOT = Slots.of(KEY.getBytes(StandardCharsets.UTF_8));

    private MultiKeySchedules() {}

    /** A key is renamed. The other replicas have disk space only for the delete. */
    static void aReplicaHasNoSpaceForHalfOfAnOperation(RuleFixture stage) {
        Script script = stage.script;
        stage.put(stage.primary, "first");
        List<SimHost> followers = List.of(stage.successor, stage.third);
        followers.forEach(node -> stage.cluster().core(node).diskExhausted(true));
        script.begin(
                stage.primary,
                batch(Request.builder(Verb.DELETE).argument(KEY), put(SAME_SLOT_KEY, "first")));
        script.seconds(0.1);
        stage.cluster().kill(stage.primary);
        // The records that were in flight are rejected for lack of space too.
        script.seconds(0.02);
        followers.forEach(node -> stage.cluster().core(node).diskExhausted(false));
        stage.waitForPrimaryOtherThan(stage.primary);
        List<Item> both = script.call(script.primaryOf(KEY), readOfBoth()).items();
        if (both.stream().filter(one -> one.block() != null).count() != 1) {
            script.violated("an operation was partly applied: " + both);
        }
    }

    /**
     * The successor has missed an operation and receives it in chunks. The primary dies between two chunks, and the
     * third replica is further behind.
     */
    static void thePrimaryDiesDuringASlotTransfer(RuleFixture stage) {
        Script script = stage.script;
        String long1 = "1".repeat(10_000);
        String long2 = "2".repeat(10_000);
        script.cut(stage.primary, stage.third);
        script.call(stage.primary, batch(put(KEY, long1), put(SAME_SLOT_KEY, long1)));
        stage.cluster().kill(stage.successor);
        script.begin(stage.primary, batch(put(KEY, long2), put(SAME_SLOT_KEY, long2)));
        script.seconds(0.1);
        stage.cluster().startNode(stage.successor, StoreHealth.INTACT);
        script.waitFor(
                "the successor to load its old state",
                () -> stage.cluster().core(stage.successor).syncedTerm(SLOT) != 0);
        for (int i = 0;
                i < 10_000 && stage.cluster().core(stage.successor).syncedTerm(SLOT) != 0;
                i++) {
            script.seconds(0.0002);
        }
        stage.cluster().kill(stage.primary);
        stage.waitForPrimaryOtherThan(stage.primary);
        List<Item> both = script.call(script.primaryOf(KEY), readOfBoth()).items();
        if (!Arrays.equals(both.get(0).block(), both.get(1).block())) {
            script.violated("an operation was partly applied: " + both);
        }
    }

    private static Request.Builder put(String key, String value) {
        return Request.builder(Verb.PUT)
                .argument(key)
                .value(value.getBytes(StandardCharsets.UTF_8));
    }

    /** The replicas confirm the primary's term, but have no disk space for its last write. */
    static void aKeyIsReadTogetherWithAnUncommittedOne(RuleFixture stage) {
        Script script = stage.script;
        stage.put(stage.primary, "first");
        List<SimHost> replicas = List.of(stage.successor, stage.third);
        replicas.forEach(node -> stage.cluster().core(node).diskExhausted(true));
        script.putAndForget(stage.primary, SAME_SLOT_KEY, "second");
        script.seconds(0.02);
        Supplier<@Nullable Reply> pendingRead = script.begin(stage.primary, readOfBoth());
        script.seconds(0.1);
        stage.cluster().kill(stage.primary);
        replicas.forEach(node -> stage.cluster().core(node).diskExhausted(false));
        stage.waitForPrimaryOtherThan(stage.primary);
        Reply later = script.get(script.primaryOf(KEY), SAME_SLOT_KEY);
        Reply both = pendingRead.get();
        if (both != null && both.items().get(1).block() != null && later.block() == null) {
            script.violated("a read returned a value that was later lost: " + both);
        }
    }

    private static Request readOfBoth() {
        return batch(
                Request.builder(Verb.GET).argument(KEY),
                Request.builder(Verb.GET).argument(SAME_SLOT_KEY));
    }

    private static Request batch(Request.Builder... parts) {
        return Request.builder(Verb.BATCH)
                .parts(Arrays.stream(parts).map(Request.Builder::build).toList())
                .build();
    }

    /** The condition of the second of two puts fails. */
    static void anOperationIsRefusedInItsMiddle(RuleFixture stage) {
        Script script = stage.script;
        stage.put(stage.primary, "first");
        Request both =
                batch(put(SAME_SLOT_KEY, "half"), put(KEY, "second").option(Option.IF, "absent"));
        Reply refused = script.call(stage.primary, both);
        Reply half = script.get(stage.primary, SAME_SLOT_KEY);
        if (!refused.isOk() && half.block() != null) {
            script.violated("a refused operation has written " + SAME_SLOT_KEY);
        }
    }

    /** The client has not received the reply, and retries at the next primary. */
    static void anOperationIsRetried(RuleFixture stage) {
        Script script = stage.script;
        Request once = Request.builder(Verb.BATCH)
                .parts(List.of(
                        Request.builder(Verb.INCR).argument(KEY).build(),
                        Request.builder(Verb.INCR).argument(SAME_SLOT_KEY).build()))
                .option(Option.REQUEST_ID, script.session() + "-a-1")
                .build();
        script.call(stage.primary, once);
        stage.cluster().kill(stage.primary);
        stage.waitForPrimaryOtherThan(stage.primary);
        Reply again = script.call(script.primaryOf(KEY), once);
        if (!"1".equals(again.items().get(0).field("value"))) {
            script.violated("a repeated operation was applied twice: " + again);
        }
    }

    /** Another client acquires an expired lock. Then a node whose clock is behind becomes primary. */
    static void aLockExpiresAndIsGivenToAnother(RuleFixture stage) {
        Script script = stage.script;
        script.call(stage.primary, put(KEY, "first").option(Option.TTL, "1s").build());
        script.seconds(1.1);
        Request take =
                batch(put(SAME_SLOT_KEY, "second"), Request.builder(Verb.GET).argument(KEY));
        Item lock = script.call(stage.primary, take).items().get(1);
        stage.cluster().stop(stage.primary);
        stage.waitForPrimaryOtherThan(stage.primary);
        stage.cluster().startNode(stage.primary, StoreHealth.INTACT);
        Reply later = script.get(stage.successor, KEY);
        if (lock.block() == null && later.block() != null) {
            script.violated("an expired lock reappeared: " + later);
        }
    }

    /** Two clients have read the same number, and each adds one to it. */
    static void aWatchedKeyChanges(RuleFixture stage) {
        Script script = stage.script;
        Request watch = Request.builder(Verb.WATCH).argument(KEY).build();
        String place = script.call(stage.primary, watch).field("place");
        stage.put(stage.primary, "1");
        Request late = batch(
                Request.builder(Verb.WATCH)
                        .option(Option.SINCE, String.valueOf(place))
                        .argument(KEY),
                put(SAME_SLOT_KEY, "1"));
        if (script.call(stage.primary, late).isOk()) {
            script.violated("a write succeeded although its watched key had changed");
        }
    }
}
