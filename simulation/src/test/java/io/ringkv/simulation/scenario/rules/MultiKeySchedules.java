package io.ringkv.simulation.scenario.rules;

import io.ringkv.hashing.Slots;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.scenario.Script;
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
    static void aReplicaHasNoSpaceForHalfOfAnOperation(RuleFixture fixture) {
        Script script = fixture.script;
        fixture.put(fixture.primary, "first");
        List<SimHost> followers = List.of(fixture.successor, fixture.third);
        followers.forEach(node -> fixture.cluster().core(node).diskExhausted(true));
        script.begin(
                fixture.primary,
                batch(Request.builder(Verb.DELETE).argument(KEY), put(SAME_SLOT_KEY, "first")));
        script.seconds(0.1);
        fixture.cluster().kill(fixture.primary);
        // The records that were in flight are rejected for lack of space too.
        script.seconds(0.02);
        followers.forEach(node -> fixture.cluster().core(node).diskExhausted(false));
        fixture.waitForPrimaryOtherThan(fixture.primary);
        List<Item> both = script.call(script.primaryOf(KEY), readOfBoth()).items();
        if (both.stream().filter(item -> item.block() != null).count() != 1) {
            script.violated("an operation was partly applied: " + both);
        }
    }

    /**
     * The successor has missed an operation and receives it in chunks. The primary dies between two chunks, and the
     * third replica is further behind.
     */
    static void thePrimaryDiesDuringASlotTransfer(RuleFixture fixture) {
        Script script = fixture.script;
        String firstValue = "1".repeat(10_000);
        String secondValue = "2".repeat(10_000);
        script.cut(fixture.primary, fixture.third);
        script.call(fixture.primary, batch(put(KEY, firstValue), put(SAME_SLOT_KEY, firstValue)));
        fixture.cluster().kill(fixture.successor);
        script.begin(
                fixture.primary, batch(put(KEY, secondValue), put(SAME_SLOT_KEY, secondValue)));
        script.seconds(0.1);
        fixture.cluster().startNode(fixture.successor, StoreHealth.INTACT);
        script.waitFor(
                "the successor to load its old state",
                () -> fixture.cluster().core(fixture.successor).syncedTerm(SLOT) != 0);
        for (int i = 0;
                i < 10_000 && fixture.cluster().core(fixture.successor).syncedTerm(SLOT) != 0;
                i++) {
            script.seconds(0.0002);
        }
        fixture.cluster().kill(fixture.primary);
        fixture.waitForPrimaryOtherThan(fixture.primary);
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
    static void aKeyIsReadTogetherWithAnUncommittedOne(RuleFixture fixture) {
        Script script = fixture.script;
        fixture.put(fixture.primary, "first");
        List<SimHost> replicas = List.of(fixture.successor, fixture.third);
        replicas.forEach(node -> fixture.cluster().core(node).diskExhausted(true));
        script.putAndForget(fixture.primary, SAME_SLOT_KEY, "second");
        script.seconds(0.02);
        Supplier<@Nullable Reply> pendingRead = script.begin(fixture.primary, readOfBoth());
        script.seconds(0.1);
        fixture.cluster().kill(fixture.primary);
        replicas.forEach(node -> fixture.cluster().core(node).diskExhausted(false));
        fixture.waitForPrimaryOtherThan(fixture.primary);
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
    static void anOperationIsRefusedInItsMiddle(RuleFixture fixture) {
        Script script = fixture.script;
        fixture.put(fixture.primary, "first");
        Request both =
                batch(put(SAME_SLOT_KEY, "half"), put(KEY, "second").option(Option.IF, "absent"));
        Reply refused = script.call(fixture.primary, both);
        Reply half = script.get(fixture.primary, SAME_SLOT_KEY);
        if (!refused.isOk() && half.block() != null) {
            script.violated("a refused operation has written " + SAME_SLOT_KEY);
        }
    }

    /** The client has not received the reply, and retries at the next primary. */
    static void anOperationIsRetried(RuleFixture fixture) {
        Script script = fixture.script;
        Request once = Request.builder(Verb.BATCH)
                .parts(List.of(
                        Request.builder(Verb.INCR).argument(KEY).build(),
                        Request.builder(Verb.INCR).argument(SAME_SLOT_KEY).build()))
                .option(Option.REQUEST_ID, script.session() + "-a-1")
                .build();
        script.call(fixture.primary, once);
        fixture.cluster().kill(fixture.primary);
        fixture.waitForPrimaryOtherThan(fixture.primary);
        Reply again = script.call(script.primaryOf(KEY), once);
        if (!"1".equals(again.items().get(0).field("value"))) {
            script.violated("a repeated operation was applied twice: " + again);
        }
    }

    /** Another client acquires an expired lock. Then a node whose clock is behind becomes primary. */
    static void anExpiredLockIsAcquiredByAnotherClient(RuleFixture fixture) {
        Script script = fixture.script;
        script.call(fixture.primary, put(KEY, "first").option(Option.TTL, "1s").build());
        script.seconds(1.1);
        Request take =
                batch(put(SAME_SLOT_KEY, "second"), Request.builder(Verb.GET).argument(KEY));
        Item lock = script.call(fixture.primary, take).items().get(1);
        fixture.cluster().stop(fixture.primary);
        fixture.waitForPrimaryOtherThan(fixture.primary);
        fixture.cluster().startNode(fixture.primary, StoreHealth.INTACT);
        Reply later = script.get(fixture.successor, KEY);
        if (lock.block() == null && later.block() != null) {
            script.violated("an expired lock reappeared: " + later);
        }
    }

    /** Two clients have read the same number, and each adds one to it. */
    static void aWatchedKeyChanges(RuleFixture fixture) {
        Script script = fixture.script;
        Request watch = Request.builder(Verb.WATCH).argument(KEY).build();
        String watchPosition = script.call(fixture.primary, watch).field("place");
        fixture.put(fixture.primary, "1");
        Request late = batch(
                Request.builder(Verb.WATCH)
                        .option(Option.SINCE, String.valueOf(watchPosition))
                        .argument(KEY),
                put(SAME_SLOT_KEY, "1"));
        if (script.call(fixture.primary, late).isOk()) {
            script.violated("a write succeeded although its watched key had changed");
        }
    }
}
