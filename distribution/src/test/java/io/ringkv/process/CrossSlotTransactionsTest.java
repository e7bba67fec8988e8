package io.ringkv.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import redis.clients.jedis.Jedis;
import redis.clients.jedis.Response;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Transactions on keys of all nodes, with real connections, kills and backups. */
class CrossSlotTransactionsTest extends SharedClusterTestBase {
    private static final int ROUNDS = 10;
    private static final String[] ACCOUNTS =
            IntStream.range(0, 12).mapToObj(i -> "account" + i).toArray(String[]::new);

    @AfterEach
    void restoreCluster() {
        cluster.startAll();
    }

    @Test
    void aPipelineKeepsItsOrderAroundCommandsThatReachUnnamedSlots() throws IOException {
        cluster.awaitHealthy();
        List<String> commands = List.of(
                "MSET name old other x",
                "DEL names",
                "RPUSH names name",
                "SORT names BY nosort GET *",
                "SET name new",
                "COPY name name DB 1 REPLACE",
                "SELECT 1",
                "APPEND name er");
        Transient.repeat(() -> {
            List<String> replies = new ArrayList<>();
            try (RespWire wire = new RespWire(node.port())) {
                wire.send(commands.stream()
                        .map(line -> RespWire.command(List.of(line.split(" ", -1))))
                        .collect(Collectors.joining()));
                while (replies.size() < commands.size()) {
                    replies.add(Transient.check(wire.readReply()));
                }
            }
            assertThat(replies).contains("*1\r\n$3\r\nold\r\n").endsWith(":5\r\n");
        });
    }

    @Test
    void transfersKeepTheirTotalThroughAKillOfTheManagerAndInABackup(@TempDir Path dir)
            throws Exception {
        RealServer manager =
                cluster.primaryOf("--db=" + Slots.databaseOf(Slots.TRANSACTION_LOG) + " key");
        List<Integer> survivors =
                cluster.others(manager).stream().map(RealServer::port).toList();
        int port = survivors.get(0);
        String backup;
        try (RespRounds one = new RespRounds("one", ports(), Teller::new);
                RespRounds two = new RespRounds("two", survivors, Teller::new);
                RespRounds three = new RespRounds("three", survivors.subList(1, 2), Teller::new)) {
            List<RespRounds> tellers = List.of(one, two, three);
            tellers.forEach(rounds -> rounds.awaitMore(ROUNDS));
            manager.kill9();
            tellers.forEach(rounds -> rounds.awaitMore(ROUNDS));
            backup = backup(dir, port, "create", dir + "/backups");
            for (RespRounds rounds : tellers) {
                rounds.close();
                rounds.check(port);
            }
        }

        backup(dir, port, "restore", backup, "--replace");

        try (RespWire wire = new RespWire(port)) {
            Transient.repeat(() -> assertThat(restoredBalances(wire))
                    .anyMatch(balance -> balance != 0)
                    .satisfies(balances -> assertThat(
                                    balances.stream().mapToLong(Long::longValue).sum())
                            .isZero()));
        }
    }

    private static List<Long> restoredBalances(RespWire wire) throws IOException {
        List<Long> balances = new ArrayList<>();
        for (String account : ACCOUNTS) {
            balances.add(Long.parseLong(Transient.check(wire.call("INCRBY", account, "0"))
                    .substring(1)
                    .strip()));
        }
        return balances;
    }

    private static String backup(Path dir, int port, String... words) {
        List<String> command = new ArrayList<>(List.of("--server=127.0.0.1:" + port, "backup"));
        command.addAll(Arrays.asList(words));
        command.add("--timeout=60s");
        Tool.Result result = Tool.kv(dir, "", command);
        assertThat(result.exitCode()).as(result.err()).isZero();
        return result.out().strip();
    }

    /** Each round moves money, leaves a receipt, and reads all accounts. */
    private static final class Teller implements RespRounds.Client {
        private final Jedis jedis;

        Teller(int port) {
            jedis = new Jedis("127.0.0.1", port, 15_000);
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
                assertThat(balances.get().stream()
                                .filter(Objects::nonNull)
                                .mapToLong(Long::parseLong)
                                .sum())
                        .isZero();
            } catch (JedisConnectionException e) {
                throw new RespRounds.Interrupted(e);
            } catch (JedisDataException e) {
                throw RespRounds.Interrupted.ifTransient(e);
            }
        }

        @Override
        public void close() {
            jedis.close();
        }
    }
}
