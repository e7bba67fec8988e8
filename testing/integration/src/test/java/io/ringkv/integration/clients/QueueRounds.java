package io.ringkv.integration.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RespRounds;

import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A job queue in Laravel's style: a list of ready jobs, and sorted sets of delayed and of reserved ones. Each round adds two
 * jobs and works on one, so that a backlog exists when a node dies. Time is counted in rounds.
 */
final class QueueRounds implements RespRounds.Program {
    private static final List<String> KEYS =
            List.of("queues:mail", "queues:mail:delayed", "queues:mail:reserved");
    private static final int DELAY = 3;
    private static final String RESERVE = """
            for i = 2, 3 do
              for _, due in ipairs(redis.call('zrangebyscore', KEYS[i], '-inf', ARGV[1])) do
                redis.call('zrem', KEYS[i], due)
                redis.call('rpush', KEYS[1], due)
              end
            end
            local waiting = redis.call('lpop', KEYS[1])
            if not waiting then return false end
            local job = cjson.decode(waiting)
            job.attempts = job.attempts + 1
            local reserved = cjson.encode(job)
            redis.call('zadd', KEYS[3], ARGV[2], reserved)
            return {job.id, job.attempts, reserved}
            """;
    private static final String RELEASE = """
            redis.call('zadd', KEYS[2], ARGV[2], ARGV[1])
            return redis.call('zrem', KEYS[3], ARGV[1])
            """;

    private final int database;
    private final Set<String> pushed = new HashSet<>();
    private final Set<String> performed = new HashSet<>();
    private final Set<String> deleted = new HashSet<>();
    private long now;

    QueueRounds(int database) {
        this.database = database;
    }

    private Jedis open(int port) {
        return new Jedis(
                new HostAndPort("127.0.0.1", port),
                DefaultJedisClientConfig.builder()
                        .database(database)
                        .timeoutMillis(10_000)
                        .build());
    }

    @Override
    public RespRounds.Client connect(int port) {
        Jedis redis = open(port);
        return new RespRounds.Client() {
            @Override
            public void round(String id) throws RespRounds.Interrupted {
                try {
                    redis.rpush(KEYS.get(0), job(id));
                    pushed.add(id);
                    redis.zadd(KEYS.get(1), (double) (now + DELAY), job(id + ":later"));
                    pushed.add(id + ":later");
                    work(redis);
                } catch (JedisConnectionException e) {
                    throw new RespRounds.Interrupted(e);
                } catch (JedisDataException e) {
                    throw RespRounds.Interrupted.ofErrorReply(e);
                }
            }

            @Override
            public void close() {
                redis.close();
            }
        };
    }

    private static String job(String id) {
        return "{\"id\":\"" + id + "\",\"attempts\":0}";
    }

    /** Reserves the next job, if one is due. Some first attempts fail, and release the job for later. */
    private void work(Jedis redis) {
        String until = "" + (++now + DELAY);
        if (!(redis.eval(RESERVE, KEYS, List.of("" + now, until)) instanceof List<?> job)) {
            return;
        }
        String id = (String) job.get(0);
        String reserved = (String) job.get(2);
        assertThat(deleted).as("the jobs whose deletion was acknowledged").doesNotContain(id);
        if (job.get(1).equals(1L) && now % 3 == 0) {
            assertThat(redis.eval(RELEASE, KEYS, List.of(reserved, until))).isEqualTo(1L);
        } else {
            performed.add(id);
            assertThat(redis.zrem(KEYS.get(2), reserved)).isOne();
            deleted.add(id);
        }
    }

    @Override
    public void check(int port) {
        try (Jedis redis = open(port)) {
            for (int left = 4 * (pushed.size() + DELAY);
                    left > 0 && redis.exists(KEYS.toArray(String[]::new)) > 0;
                    left--) {
                work(redis);
            }
            assertThat(redis.exists(KEYS.toArray(String[]::new))).isZero();
        }
        assertThat(performed).containsAll(pushed);
    }
}
