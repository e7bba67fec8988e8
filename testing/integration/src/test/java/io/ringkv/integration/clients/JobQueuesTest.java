package io.ringkv.integration.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.integration.harness.NodeScripts;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespRounds;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.SharedClusterTestBase;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Job queues, broadcasts, sessions and locks run in database 0 with their default key names, and keep working while the transaction manager is killed. Producers
 * connect to one surviving node, and consumers to the other.
 */
@Tag("process")
@Tag("machine")
class JobQueuesTest extends SharedClusterTestBase {
    /** The scripts use it too. */
    private static final int DATABASE = 0;

    private static final int ROUNDS = 5;

    private final List<ScriptRounds> scripts = new ArrayList<>();

    @BeforeAll
    static void install() throws IOException {
        NodeScripts.install();
    }

    @AfterEach
    void stopScriptsAndEvents() throws IOException {
        scripts.forEach(ScriptRounds::close);
        cluster.restore();
        try (RespWire wire = new RespWire(node.port())) {
            assertThat(wire.call("CONFIG", "SET", "notify-keyspace-events", ""))
                    .isEqualTo("+OK\r\n");
        }
    }

    @Test
    void programsSurviveTheTransactionManager() throws Exception {
        RealServer primary =
                cluster.primaryOf("--db=" + Slots.databaseOf(Slots.TRANSACTION_LOG) + " key");
        List<Integer> survivors =
                cluster.others(primary).stream().map(RealServer::port).toList();
        int producers = survivors.get(0);
        int consumers = survivors.get(1);
        AtomicInteger holders = new AtomicInteger();
        try (SessionEvents events = new SessionEvents(consumers, DATABASE);
                RedissonRounds maps = new RedissonRounds(producers, DATABASE);
                LockRounds one = new LockRounds(producers, DATABASE, holders);
                LockRounds two = new LockRounds(consumers, DATABASE, holders)) {
            startScripts(survivors);
            events.awaitEventsOfSessionsAt(producers);
            // The scripts start slowly, and the rounds in this JVM would take their CPU.
            awaitMore(List.of());
            try (RespRounds orders = new RespRounds("order", cluster.faults(), survivors, maps);
                    RespRounds first =
                            new RespRounds("first owner", cluster.faults(), survivors, one);
                    RespRounds second =
                            new RespRounds("second owner", cluster.faults(), survivors, two);
                    RespRounds sessions = new RespRounds(
                            "user", cluster.faults(), survivors, new SessionRounds(DATABASE));
                    RespRounds queue = new RespRounds(
                            "job", cluster.faults(), survivors, new QueueRounds(DATABASE))) {
                List<RespRounds> all = List.of(orders, first, second, sessions, queue);
                all.forEach(rounds -> rounds.awaitMore(ROUNDS));

                primary.kill9();
                awaitMore(all);
                for (RespRounds rounds : all) {
                    rounds.close();
                }
                for (ScriptRounds script : scripts) {
                    script.finish();
                }
                for (RespRounds rounds : all) {
                    rounds.check(consumers);
                }
            }
            events.awaitEventsOfSessionsAt(producers);
        }
    }

    private void startScripts(List<Integer> ports) throws IOException {
        for (List<String> program : List.of(
                List.of(
                        "/usr/bin/ruby",
                        ScriptRounds.SCRIPTS.resolve("sidekiq_rounds.rb").toString()),
                ScriptRounds.python("job_rounds.py", "celery"),
                ScriptRounds.python("job_rounds.py", "rq"),
                NodeScripts.command("bullmq.js"),
                NodeScripts.command("broadcasts.js"))) {
            scripts.add(new ScriptRounds(cluster.dir(), program, ports));
        }
    }

    private void awaitMore(List<RespRounds> all) throws IOException {
        for (ScriptRounds script : scripts) {
            script.awaitMore(ROUNDS);
        }
        all.forEach(rounds -> rounds.awaitMore(ROUNDS));
    }
}
