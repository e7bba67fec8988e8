package io.ringkv.integration.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RespRounds;

import org.redisson.Redisson;
import org.redisson.api.RMap;
import org.redisson.api.RRateLimiter;
import org.redisson.api.RateType;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisException;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Uses Redisson: each round adds an entry to a map, replaces it conditionally, and takes a permit of a rate limiter. */
final class RedissonRounds implements RespRounds.Program, AutoCloseable {
    private static final int PERMITS = 1_000_000;

    /** One for all rounds, because it is slow to start and reconnects by itself. */
    private final RedissonClient redisson;

    private final RMap<String, String> map;
    private final RRateLimiter limiter;
    private final List<String> acknowledged = new ArrayList<>();
    private int started;

    RedissonRounds(int port, int database) {
        redisson = client(port, database);
        map = redisson.getMap("orders");
        limiter = redisson.getRateLimiter("requests");
        assertThat(limiter.trySetRate(RateType.OVERALL, PERMITS, Duration.ofHours(1)))
                .isTrue();
    }

    static RedissonClient client(int port, int database) {
        Config config =
                new Config().setCodec(StringCodec.INSTANCE).setThreads(1).setNettyThreads(2);
        config.useSingleServer()
                .setAddress("redis://127.0.0.1:" + port)
                .setDatabase(database)
                .setConnectionMinimumIdleSize(1)
                .setSubscriptionConnectionMinimumIdleSize(0)
                .setTimeout(10_000)
                // A retry could take a second permit.
                .setRetryAttempts(0);
        return Redisson.create(config);
    }

    static RespRounds.Interrupted interrupted(RedisException e) {
        // Its subclasses are for broken connections and for the errors that Redisson knows.
        return e.getClass() == RedisException.class
                ? RespRounds.Interrupted.ofErrorReply(e)
                : new RespRounds.Interrupted(e);
    }

    @Override
    public RespRounds.Client connect(int port) {
        return new RespRounds.Client() {
            @Override
            public void round(String id) throws RespRounds.Interrupted {
                started++;
                try {
                    assertThat(map.putIfAbsent(id, "new")).isNull();
                    assertThat(map.replace(id, "new", "paid")).isTrue();
                    assertThat(limiter.tryAcquire()).isTrue();
                    acknowledged.add(id);
                } catch (RedisException e) {
                    throw interrupted(e);
                }
            }

            @Override
            public void close() {
                // The next client shares the connection.
            }
        };
    }

    @Override
    public void check(int port) {
        assertThat(map.readAllMap()).containsKeys(acknowledged.toArray(String[]::new));
        acknowledged.forEach(id -> assertThat(map.get(id)).isEqualTo("paid"));
        long left = limiter.availablePermits();
        assertThat(PERMITS - left).as("permits taken").isBetween((long) acknowledged.size(), (long)
                started);
        assertThat(limiter.tryAcquire(left + 1)).isFalse();
        assertThat(limiter.tryAcquire(left)).isTrue();
        assertThat(limiter.tryAcquire()).isFalse();
    }

    @Override
    public void close() {
        redisson.shutdown();
    }
}
