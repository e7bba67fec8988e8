package io.ringkv.integration.harness;

import static org.assertj.core.api.Assertions.assertThat;

import redis.clients.jedis.Jedis;
import redis.clients.jedis.Response;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Redis clients that move money between accounts on all nodes. Every read must show a total of zero. */
public final class Bank implements AutoCloseable {
    private static final int ROUNDS = 10;
    private static final int TIMEOUT_MILLIS = 15_000;
    private static final String[] ACCOUNTS =
            IntStream.range(0, 12).mapToObj(i -> "account" + i).toArray(String[]::new);

    private final List<RespRounds> tellers = new ArrayList<>();
    private final Queue<String> receipts = new ConcurrentLinkedQueue<>();

    /** Starts one client on each node. After an error, a client goes on to the next node. */
    public Bank(List<RealServer> nodes) {
        for (int i = 0; i < nodes.size(); i++) {
            int first = i;
            tellers.add(new RespRounds(
                    "teller" + i,
                    nodes.get(i).faults(),
                    IntStream.range(0, nodes.size()).boxed().toList(),
                    next -> new Teller(nodes.get((first + next) % nodes.size()))));
        }
    }

    public void awaitMore() {
        tellers.forEach(teller -> teller.awaitMore(ROUNDS));
    }

    /** Returns the path of a new backup. */
    public static String backUp(Path dir, RealServer node) {
        return backup(dir, node, "create", dir.resolve("backups").toString());
    }

    private static String backup(Path dir, RealServer node, String action, String path) {
        Tool.Result result =
                Tool.kv(dir, "", List.of("--server=" + node.address(), "backup", action, path));
        assertThat(result.exitCode()).as(result.err()).isZero();
        return result.out().strip();
    }

    /** Checks that no acknowledged transfer is lost, and then that each backup restores the right total. */
    public void audit(Path dir, RealServer node, List<String> backups) {
        call(
                node,
                jedis -> assertThat(jedis.mget(receipts.toArray(String[]::new)))
                        .doesNotContainNull());
        for (String backup : backups) {
            call(node, Jedis::flushAll);
            backup(dir, node, "restore", backup);
            checkTotal(node);
        }
    }

    public static void checkTotal(RealServer node) {
        call(node, jedis -> {
            List<String> balances = jedis.mget(ACCOUNTS);
            assertThat(balances).anyMatch(Objects::nonNull);
            assertThat(totalOf(balances)).isZero();
        });
    }

    private static void call(RealServer node, Consumer<Jedis> commands) {
        try (Jedis jedis = new Jedis(node.host(), node.port(), (int) Tool.TIMEOUT.toMillis())) {
            commands.accept(jedis);
        }
    }

    private static long totalOf(List<String> balances) {
        return balances.stream()
                .filter(Objects::nonNull)
                .mapToLong(Long::parseLong)
                .sum();
    }

    @Override
    public void close() throws InterruptedException {
        stop();
    }

    /** Stops the clients, and reports their failures. */
    public void stop() throws InterruptedException {
        for (RespRounds teller : tellers) {
            teller.close();
        }
        tellers.forEach(teller -> teller.awaitMore(0));
    }

    /** Each round moves money, leaves a receipt, and reads all accounts within the transaction and without one. */
    private final class Teller implements RespRounds.Client {
        private final Jedis jedis;

        Teller(RealServer node) throws RespRounds.Interrupted {
            try {
                jedis = new Jedis(node.host(), node.port(), TIMEOUT_MILLIS);
            } catch (JedisConnectionException e) {
                throw new RespRounds.Interrupted(e);
            }
        }

        @Override
        public void round(String id) throws RespRounds.Interrupted {
            ThreadLocalRandom random = ThreadLocalRandom.current();
            long amount = random.nextLong(1, 1_000);
            try {
                Transaction transfer = jedis.multi();
                transfer.decrBy(ACCOUNTS[random.nextInt(ACCOUNTS.length)], amount);
                transfer.incrBy(ACCOUNTS[random.nextInt(ACCOUNTS.length)], amount);
                transfer.set(id, id);
                Response<List<String>> balances = transfer.mget(ACCOUNTS);
                transfer.exec();
                assertThat(totalOf(balances.get())).as("in a transaction").isZero();
                receipts.add(id);
                assertThat(totalOf(jedis.mget(ACCOUNTS))).as("in a plain MGET").isZero();
            } catch (JedisConnectionException e) {
                throw new RespRounds.Interrupted(e);
            } catch (JedisDataException e) {
                throw RespRounds.Interrupted.ofErrorReply(e);
            }
        }

        @Override
        public void close() {
            jedis.close();
        }
    }
}
