package io.ringkv.integration.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SetArgs;
import io.lettuce.core.api.sync.RedisCommands;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespRounds;
import io.ringkv.integration.harness.SharedClusterTestBase;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.SetParams;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Common Redis clients keep working while the node that they are connected to is killed. They continue through another
 * node, and no acknowledged write is lost.
 */
@Tag("process")
@Tag("machine")
class RedisClientsTest extends SharedClusterTestBase {

    @Test
    void allClientsContinueAfterAKill() throws Exception {
        benchmark(node);
        List<ScriptRounds> scripts = new ArrayList<>();
        scripts.add(new ScriptRounds(cluster.dir(), ScriptRounds.python("rounds.py"), ports()));
        for (String program : List.of("Lock", "Counters", "Django", "Laravel")) {
            scripts.add(new ScriptRounds(
                    cluster.dir(), ScriptRounds.python("programs.py", program), ports()));
        }
        RealServer survivor = cluster.others(node).get(1);
        try (RespRounds jedis =
                        new RespRounds("jedis", cluster.faults(), ports(), JedisRounds::new);
                RespRounds lettuce =
                        new RespRounds("lettuce", cluster.faults(), ports(), LettuceRounds::new);
                RespRounds cli =
                        new RespRounds("cli", cluster.faults(), ports(), CommandLineRounds::new)) {
            List<RespRounds> clients = List.of(jedis, lettuce, cli);
            ScriptRounds.surviveAKill(node, scripts, clients);
            for (RespRounds client : clients) {
                client.close();
                client.check(survivor.port());
            }
        }

        benchmark(survivor);
    }

    private static void benchmark(RealServer server) throws IOException {
        Tool.Result result = Tool.run(
                cluster.dir(),
                "",
                "timeout",
                "50",
                "redis-benchmark",
                "-p",
                Integer.toString(server.port()),
                "-q",
                "-n",
                "500",
                "-c",
                "5",
                "-t",
                "ping,set,get,incr");

        assertThat(result.exitCode()).as("%s", result).isZero();
        for (String test : List.of("PING_INLINE", "PING_MBULK", "SET", "GET", "INCR")) {
            assertThat(result.out()).contains(test + ": ");
        }
        assertThat(result.out()).doesNotContain("rror");
    }

    @SuppressWarnings("deprecation") // Applications call setex.
    private static final class JedisRounds implements RespRounds.Client {
        private final Jedis jedis;

        JedisRounds(int port) {
            jedis = new Jedis("127.0.0.1", port, 10_000);
        }

        @Override
        public void round(String id) throws RespRounds.Interrupted {
            try {
                SetParams lock = SetParams.setParams().nx().px(600_000);
                assertThat(jedis.set("lock:" + id, "me", lock)).isEqualTo("OK");
                assertThat(jedis.set("lock:" + id, "you", lock)).isNull();
                assertThat(jedis.setex("session:" + id, 1_000, id)).isEqualTo("OK");
                assertThat(jedis.expire("session:" + id, 5_000)).isEqualTo(1);
                assertThat(jedis.ttl("session:" + id)).isBetween(4_000L, 5_000L);
                assertThat(jedis.mset("a:" + id, "1", "b:" + id, "2")).isEqualTo("OK");
                assertThat(jedis.mget("a:" + id, "none", "b:" + id))
                        .containsExactly("1", null, "2");
                assertThat(jedis.incr("count:" + id)).isEqualTo(1);
                assertThat(jedis.del("lock:" + id)).isEqualTo(1);
                assertThat(jedis.set(id, id, SetParams.setParams().ex(5_000))).isEqualTo("OK");
                assertThat(jedis.get(id)).isEqualTo(id);
            } catch (JedisDataException e) {
                throw RespRounds.Interrupted.ofErrorReply(e);
            } catch (JedisException e) {
                throw new RespRounds.Interrupted(e);
            }
        }

        @Override
        public void close() {
            jedis.close();
        }
    }

    @SuppressWarnings("deprecation") // Applications call setex.
    private static final class LettuceRounds implements RespRounds.Client {
        private final RedisClient client;

        LettuceRounds(int port) {
            client = RedisClient.create(RedisURI.builder()
                    .withHost("127.0.0.1")
                    .withPort(port)
                    .withTimeout(Duration.ofSeconds(10))
                    .build());
            client.setOptions(ClientOptions.builder().autoReconnect(false).build());
        }

        private @org.jspecify.annotations.Nullable RedisCommands<String, String> connected;

        @Override
        public void round(String id) throws RespRounds.Interrupted {
            try {
                RedisCommands<String, String> redis = connected;
                if (redis == null) {
                    redis = client.connect().sync();
                    connected = redis;
                }
                SetArgs lock = SetArgs.Builder.nx().px(600_000);
                assertThat(redis.set("lock:" + id, "me", lock)).isEqualTo("OK");
                assertThat(redis.set("lock:" + id, "you", lock)).isNull();
                assertThat(redis.setex("session:" + id, 1_000, id)).isEqualTo("OK");
                assertThat(redis.expire("session:" + id, 5_000)).isTrue();
                assertThat(redis.ttl("session:" + id)).isBetween(4_000L, 5_000L);
                assertThat(redis.mset(Map.of("a:" + id, "1", "b:" + id, "2"))).isEqualTo("OK");
                assertThat(redis.mget("a:" + id, "none", "b:" + id))
                        .extracting(one -> one.getValueOrElse("absent"))
                        .containsExactly("1", "absent", "2");
                assertThat(redis.incr("count:" + id)).isEqualTo(1);
                assertThat(redis.del("lock:" + id)).isEqualTo(1);
                assertThat(redis.set(id, id, SetArgs.Builder.ex(5_000))).isEqualTo("OK");
                assertThat(redis.get(id)).isEqualTo(id);
            } catch (RedisCommandExecutionException e) {
                throw RespRounds.Interrupted.ofErrorReply(e);
            } catch (RedisException e) {
                throw new RespRounds.Interrupted(e);
            }
        }

        @Override
        public void close() {
            client.shutdown(Duration.ZERO, Duration.ofSeconds(5));
        }
    }

    private static final class CommandLineRounds implements RespRounds.Client {
        private final String port;

        CommandLineRounds(int port) {
            this.port = Integer.toString(port);
        }

        @Override
        public void round(String id) throws RespRounds.Interrupted {
            assertThat(call("SET", "lock:" + id, "me", "NX", "PX", "600000")).isEqualTo("OK");
            assertThat(call("SET", "lock:" + id, "you", "NX", "PX", "600000")).isEmpty();
            assertThat(call("DEL", "lock:" + id)).isEqualTo("1");
            assertThat(call("SET", id, id, "EX", "5000")).isEqualTo("OK");
            assertThat(call("GET", id)).isEqualTo(id);
        }

        private String call(String... words) throws RespRounds.Interrupted {
            List<String> command =
                    new ArrayList<>(List.of("timeout", "10", "redis-cli", "-e", "-p", port));
            command.addAll(Arrays.asList(words));
            Tool.Result result = Tool.run(cluster.dir(), "", command.toArray(String[]::new));
            if (result.exitCode() != 0) {
                String output = (result.out() + result.err()).strip();
                RuntimeException error = new IllegalStateException(output);
                throw output.startsWith("ERR")
                        ? RespRounds.Interrupted.ofErrorReply(error)
                        : new RespRounds.Interrupted(error);
            }
            return result.out().strip();
        }

        @Override
        public void close() {}
    }
}
