package io.ringkv.integration.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SetArgs;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import io.ringkv.integration.harness.InjectedFaults;
import io.ringkv.integration.harness.RespRounds;
import io.ringkv.integration.harness.Tool;

import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisClusterException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.SetParams;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs rounds of commands with Redis Cluster clients. Each client starts with a single seed address, and runs all its
 * rounds whatever happens to the nodes. A client may retry a command whose connection broke, so every command is
 * idempotent.
 */
final class ClusterRounds implements AutoCloseable {
    private static final int ROUNDS_TO_AWAIT = 10;
    /** Slot moves yield to client load, so the clients pause between rounds. */
    private static final long PAUSE_NANOS = 50_000_000;

    private final List<RespRounds> all = new ArrayList<>();
    private final List<AutoCloseable> clients = new ArrayList<>();
    private final InjectedFaults faults;

    ClusterRounds(InjectedFaults faults) {
        this.faults = faults;
    }

    /** Waits until every client has completed more rounds. */
    void awaitMore() {
        all.forEach(rounds -> rounds.awaitMore(ROUNDS_TO_AWAIT));
    }

    /** Stops the rounds, and checks through this port that every acknowledged write is present. */
    void check(int port) throws Exception {
        for (RespRounds rounds : all) {
            rounds.close();
            rounds.check(port);
        }
    }

    @Override
    public void close() throws Exception {
        for (RespRounds rounds : all) {
            rounds.close();
        }
        for (AutoCloseable client : clients) {
            client.close();
        }
    }

    private void add(String name, int seed, RespRounds.Client client) {
        all.add(new RespRounds(name + seed, faults, List.of(seed), port -> new PersistentClient() {
            @Override
            public void round(String id) throws RespRounds.Interrupted {
                LockSupport.parkNanos(PAUSE_NANOS);
                client.round(id);
            }
        }));
    }

    /** A client that is reused for all rounds. */
    private abstract static class PersistentClient implements RespRounds.Client {
        @Override
        public void close() {
            // The client stays open for the next round.
        }
    }

    void jedis(int seed) {
        redis.clients.jedis.RedisClusterClient jedis =
                redis.clients.jedis.RedisClusterClient.create(new HostAndPort("127.0.0.1", seed));
        clients.add(jedis);
        add("jedis", seed, new PersistentClient() {
            @Override
            public void round(String id) throws RespRounds.Interrupted {
                try {
                    assertThat(jedis.mset("a{" + id + "}", "1", "b{" + id + "}", "2"))
                            .isEqualTo("OK");
                    assertThat(jedis.mget("a{" + id + "}", "b{" + id + "}"))
                            .containsExactly("1", "2");
                    assertThat(jedis.set(id, id, SetParams.setParams().ex(5_000)))
                            .isEqualTo("OK");
                    assertThat(jedis.get(id)).isEqualTo(id);
                } catch (JedisClusterException e) {
                    throw new RespRounds.Interrupted(e);
                } catch (JedisDataException e) {
                    throw RespRounds.Interrupted.ofErrorReply(e);
                } catch (JedisException e) {
                    throw new RespRounds.Interrupted(e);
                }
            }
        });
    }

    void lettuce(int seed) {
        RedisClusterClient client = RedisClusterClient.create(RedisURI.builder()
                .withHost("127.0.0.1")
                .withPort(seed)
                .withTimeout(Duration.ofSeconds(10))
                .build());
        RedisAdvancedClusterCommands<String, String> redis = client.connect().sync();
        clients.add(client::shutdown);
        add("lettuce", seed, new PersistentClient() {
            @Override
            public void round(String id) throws RespRounds.Interrupted {
                try {
                    // Lettuce splits keys of several slots into commands of one slot each.
                    assertThat(redis.mset(Map.of("a" + id, "1", "b" + id, "2"))).isEqualTo("OK");
                    assertThat(redis.mget("a" + id, "b" + id))
                            .extracting(one -> one.getValueOrElse("absent"))
                            .containsExactly("1", "2");
                    assertThat(redis.set(id, id, SetArgs.Builder.ex(5_000))).isEqualTo("OK");
                    assertThat(redis.get(id)).isEqualTo(id);
                } catch (RedisCommandExecutionException e) {
                    throw RespRounds.Interrupted.ofErrorReply(e);
                } catch (RedisException e) {
                    throw new RespRounds.Interrupted(e);
                }
            }
        });
    }

    /** Uses redis-cli: each command is a new process, which contacts the seed node first. */
    void commandLine(Path dir, int seed) {
        add("cli", seed, new PersistentClient() {
            @Override
            public void round(String id) throws RespRounds.Interrupted {
                assertThat(call("SET", id, id, "EX", "5000")).isEqualTo("OK");
                assertThat(call("GET", id)).isEqualTo(id);
            }

            private String call(String... words) throws RespRounds.Interrupted {
                List<String> command = new ArrayList<>(List.of(
                        "timeout", "10", "redis-cli", "-c", "-e", "-p", Integer.toString(seed)));
                command.addAll(Arrays.asList(words));
                Tool.Result result = Tool.run(dir, "", command.toArray(String[]::new));
                if (result.exitCode() != 0) {
                    throw new RespRounds.Interrupted(new IllegalStateException(result.toString()));
                }
                return result.out().strip();
            }
        });
    }
}
