package io.ringkv.simulation.scenario.rules;

import io.ringkv.hashing.Slots;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Two keys whose primaries are not the transaction manager, steps on them, and the schedules of {@link RuleScheduleTest}
 * for cross-slot transactions.
 */
public final class TransactionSchedules {
    /** Moves 1 from the first key to the second, and returns the second's new value. */
    static final String TRANSFER = "redis.call('DECR', KEYS[1]) return redis.call('INCR', KEYS[2])";

    final Script script;
    public final SimHost manager;
    public final SimHost nodeOfA;
    public final SimHost nodeOfB;
    public final String a;
    public final String b;

    public TransactionSchedules(Script script) {
        this.script = script;
        manager = script.cluster()
                .member(script.cluster()
                        .view()
                        .assignment(Slots.TRANSACTION_LOG)
                        .primary());
        List<SimHost> others = script.cluster().nodes().stream()
                .filter(node -> node != manager)
                .toList();
        nodeOfA = others.get(0);
        nodeOfB = others.get(1);
        a = script.keyOf(nodeOfA);
        b = script.keyOf(nodeOfB);
    }

    public RedisClient transfer(RedisClient client) {
        return client.send("EVAL", TRANSFER, "2", a, b);
    }

    public String replyOf(RedisClient client) {
        script.waitFor("the reply", () -> !client.received().isEmpty());
        return client.received().get(0);
    }

    /** Returns as soon as the node has appended a record to the slot. */
    private void runUntilAppend(SimHost node, int slot) {
        long before = script.cluster().core(node).position(slot);
        for (int i = 0; i < 100_000 && script.cluster().core(node).position(slot) == before; i++) {
            script.seconds(0.00002);
        }
    }

    /** Starts a transfer, and returns as soon as the primary of b has appended its intent. */
    public RedisClient transferUntilPrepared(SimHost through) {
        RedisClient client = transfer(script.redis(through));
        runUntilAppend(nodeOfB, Slots.of(b.getBytes(StandardCharsets.UTF_8)));
        return client;
    }

    /** The manager is suspended between its reads and the intents, and a client writes meanwhile. */
    void aLockExpiresBeforeTheIntent() {
        script.cluster().coordinators().kill();
        for (int round = 1; round <= 10; round++) {
            RedisClient client = transfer(script.redis(manager));
            script.seconds(round * 0.0004);
            script.cluster().hang(manager);
            RedisClient writer = script.redis(nodeOfB).send("INCRBY " + b + " 100");
            script.seconds(1.2);
            script.cluster().resume(manager);
            replyOf(client);
            replyOf(writer);
            String value = script.redis(nodeOfB, "GET " + b);
            if (!value.equals(Integer.toString(101 * round))) {
                script.violated("an increment was lost: " + value);
            }
        }
    }

    /** The primary of b does not hear of the commit. */
    void aKeyIsReadBeforeItsIntentIsResolved() {
        RedisClient client = transferUntilPrepared(manager);
        script.cutOneWay(manager, nodeOfB);
        replyOf(client);
        RedisClient reader = script.redis(nodeOfB).send("GET " + b);
        script.seconds(0.05);
        script.heal();
        if (!replyOf(reader).equals("1")) {
            script.violated("an acknowledged transaction is invisible");
        }
    }

    /** The manager is suspended during a copy of b to a. If a is old after a write of b, the copy must see that write. */
    void aKeyThatWasOnlyReadChanges() {
        script.cluster().coordinators().kill();
        for (int round = 1; round <= 10; round++) {
            script.redis(manager, "MSET " + a + " absent " + b + " old");
            RedisClient client = script.redis(manager)
                    .send(
                            "EVAL",
                            "redis.call('SET', KEYS[1], redis.call('GET', KEYS[2]))",
                            "2",
                            a,
                            b);
            script.seconds(round * 0.0004);
            script.cluster().pause(manager);
            RedisClient writer = script.redis(nodeOfB).send("SET " + b + " new");
            script.seconds(1.3);
            RedisClient reader = script.redis(nodeOfA).send("GET " + a);
            boolean hasWritten = !writer.received().isEmpty();
            script.seconds(0.05);
            script.cluster().resume(manager);
            replyOf(client);
            replyOf(writer);
            if (hasWritten
                    && replyOf(reader).equals("absent")
                    && script.redis(nodeOfA, "GET " + a).equals("old")) {
                script.violated("a copy has taken effect after a write that it has not seen");
            }
        }
    }

    private void checkTotal() {
        script.seconds(5);
        String values = script.redis(manager, "MGET " + a + " " + b);
        if (!values.matches("\\[nil, nil]|\\[-(\\d+), \\1]")) {
            script.violated("the balances are " + values);
        }
    }

    /** The primary of b hears from nobody for a while. */
    void anOutcomeArrivesLate() {
        script.cluster().coordinators().kill();
        RedisClient client = transferUntilPrepared(manager);
        script.cutOneWay(manager, nodeOfB);
        replyOf(client);
        script.cutOneWay(nodeOfA, nodeOfB);
        script.seconds(2);
        script.heal();
        checkTotal();
    }

    /** The next primary of b inherits the intent of an aborted batch, and hears of later batches. */
    void anAbortIsLost() {
        RedisClient client = transferUntilPrepared(manager);
        script.cutOneWay(nodeOfB, manager);
        script.seconds(0.05);
        script.cluster().kill(nodeOfB);
        replyOf(client);
        checkTotal();
    }

    void aReplyIsLostWithTheManager() {
        RedisClient client = transfer(script.redis(nodeOfA));
        runUntilAppend(manager, Slots.TRANSACTION_LOG);
        script.cutOneWay(manager, nodeOfA);
        script.seconds(0.05);
        script.cluster().kill(manager);
        if (!replyOf(client).equals("1")) {
            script.violated("a transfer was applied twice");
        }
    }

    /** Starts a pipeline whose reads of b are delayed, and lets a transfer commit meanwhile. */
    public List<String> aroundATransfer(String... pipeline) {
        RedisClient reader = script.redis(nodeOfA).send("MGET " + a + " " + b);
        replyOf(reader);
        script.cutOneWay(nodeOfA, nodeOfB);
        List.of(pipeline)
                .forEach(command -> reader.send(command.replace("$a", a).replace("$b", b)));
        script.seconds(0.02);
        replyOf(transfer(script.redis(manager)));
        script.heal();
        script.waitFor("the replies", () -> reader.received().size() > pipeline.length);
        return reader.received().subList(1, pipeline.length + 1);
    }

    void aTransactionCommitsDuringAnMget() {
        String values = aroundATransfer("MGET $a $b").get(0);
        if (!values.equals("[-1, 1]")) {
            script.violated("an MGET has returned " + values);
        }
    }

    void allNodesLosePower() {
        script.cluster()
                .nodes()
                .forEach(node -> script.cluster().disks().of(node).syncAll());
        replyOf(transfer(script.redis(manager)));
        for (SimHost node : script.cluster().nodes()) {
            script.cluster().disks().of(node).loseUnsynced();
            script.cluster().powerCut(node);
        }
        script.cluster()
                .nodes()
                .forEach(node -> script.cluster().startNode(node, StoreHealth.SUSPECT));
        script.seconds(20);
        script.waitFor(
                "all nodes to serve",
                () -> script.cluster().nodes().stream().allMatch(script::serves));
        String values = script.redis(manager, "MGET " + a + " " + b);
        if (!values.equals("[-1, 1]")) {
            script.violated("a power cut has left " + values);
        }
    }

    void aScriptReadsAnUndeclaredKey() {
        String third = script.keyOf(manager);
        script.redis(manager, "MSET " + b + " 1 " + third + " 1");

        String sum = script.redis(
                manager, "EVAL", "return (redis.call('GET', ARGV[1]) or 0) + 0", "2", a, third, b);
        if (!sum.equals("1")) {
            script.violated("a script has missed a key");
        }
    }

    /** The primary of b hears of each commit late. */
    void aBackupStartsDuringTransactions() {
        RedisClient client = transferUntilPrepared(manager);
        script.cutOneWay(manager, nodeOfB);
        replyOf(client);
        Supplier<@Nullable Reply> backup = script.begin(
                nodeOfA, Request.builder(Verb.BACKUP).argument("BEGIN").build());
        script.seconds(0.3);
        script.heal();
        script.waitFor("the backup", () -> backup.get() != null);
        Map<String, String> values = BackupSchedules.read(script, backup.get());
        if (!values.equals(Map.of(a, "-1", b, "1"))) {
            script.violated("a backup has " + values);
        }
    }
}
