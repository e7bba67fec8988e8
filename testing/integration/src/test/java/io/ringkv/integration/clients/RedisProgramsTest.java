package io.ringkv.integration.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespRounds;
import io.ringkv.integration.harness.SharedClusterTestBase;

import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.redis.spring.RedisLockProvider;
import net.javacrumbs.shedlock.support.LockException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.Cache;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Java libraries built on Redis, such as caches and locks, keep working while a node is killed. */
@Tag("process")
@Tag("machine")
@Tag("full")
class RedisProgramsTest extends SharedClusterTestBase {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    static LettuceConnectionFactory connect(RedisConfiguration where) {
        LettuceConnectionFactory factory = new LettuceConnectionFactory(
                where,
                LettuceClientConfiguration.builder()
                        .commandTimeout(Duration.ofSeconds(10))
                        .clientOptions(ClusterClientOptions.builder()
                                .topologyRefreshOptions(ClusterTopologyRefreshOptions.builder()
                                        .enablePeriodicRefresh(Duration.ofSeconds(1))
                                        .build())
                                .build())
                        .build());
        factory.afterPropertiesSet();
        factory.start();
        return factory;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void springCacheKeepsWhatIsNeitherEvictedNorCleared(boolean clusterMode) {
        RealServer other = cluster.others(node).get(0);
        LettuceConnectionFactory factory = connect(
                clusterMode
                        ? new RedisClusterConfiguration(
                                List.of("127.0.0.1:" + (other.port() + CLUSTER_PORT_OFFSET)))
                        : new RedisStandaloneConfiguration("127.0.0.1", other.port()));
        try {
            RedisCacheManager caches = RedisCacheManager.create(factory);
            Cache books = caches.getCache("books");
            Cache authors = caches.getCache("authors");
            for (int i = 0; i < 50; i++) {
                books.put("book" + i, "text" + i);
                authors.put("author" + i, "name" + i);
            }
            // A put returns before it is sent, and uses another connection than a get. Only values
            // that were read before the kill must survive.
            Await.until("every put has arrived", TIMEOUT, () -> allCached(books, authors));
            node.kill9();
            Await.until(
                    "the client has found a live node for every key",
                    TIMEOUT,
                    () -> allCached(books, authors));
            books.evictIfPresent("book7");
            assertThat(cached(books, "book7")).isNull();
            assertThat(cached(books, "book8")).isEqualTo("text8");
            books.invalidate();
            for (int i = 0; i < 50; i++) {
                assertThat(cached(books, "book" + i)).isNull();
                assertThat(cached(authors, "author" + i)).isEqualTo("name" + i);
            }
        } finally {
            factory.destroy();
        }
    }

    private static boolean allCached(Cache books, Cache authors) {
        return IntStream.range(0, 50)
                .allMatch(i -> ("text" + i).equals(cached(books, "book" + i))
                        && ("name" + i).equals(cached(authors, "author" + i)));
    }

    private static String cached(Cache cache, String key) {
        return cache.get(key, String.class);
    }

    @Test
    void aLockNeverHasTwoOwners() throws Exception {
        RealServer primary = cluster.primaryOf("job-lock:default:" + Owner.JOB);
        List<RealServer> others = cluster.others(primary);
        AtomicLong heldUntil = new AtomicLong();
        try (RespRounds one = owner("one", others.get(0), heldUntil);
                RespRounds two = owner("two", others.get(1), heldUntil)) {
            one.awaitMore(10);
            two.awaitMore(10);
            primary.kill9();
            one.awaitMore(10);
            two.awaitMore(10);
            one.close();
            two.close();
            one.check(others.get(1).port());
            two.check(others.get(0).port());
        }
    }

    private static RespRounds owner(String name, RealServer node, AtomicLong heldUntil) {
        return new RespRounds(
                name, cluster.faults(), List.of(node.port()), port -> new Owner(port, heldUntil));
    }

    /** Waits for the lock, does its job, and releases the lock. */
    private static final class Owner implements RespRounds.Client {
        static final String JOB = "job";
        private static final Duration LEASE = Duration.ofSeconds(8);
        /**
         * A node replies within 5 s. An owner that releases the lock later than this could release the next owner's
         * lock.
         */
        private static final Duration RELEASE_WITHIN = Duration.ofSeconds(2);

        private static final Duration CLOCK_DIFFERENCE = Duration.ofMillis(200);

        private final LettuceConnectionFactory factory;
        private final LockProvider locks;
        private final StringRedisTemplate redis;
        /** The {@link System#nanoTime} until which the lock is held; 0 if it is free. */
        private final AtomicLong heldUntil;

        private long requestedAt;

        Owner(int port, AtomicLong heldUntil) {
            factory = connect(new RedisStandaloneConfiguration("127.0.0.1", port));
            redis = new StringRedisTemplate(factory);
            locks = new RedisLockProvider(factory);
            this.heldUntil = heldUntil;
        }

        @Override
        public void round(String id) throws RespRounds.Interrupted {
            try {
                SimpleLock lock = lock();
                try {
                    redis.opsForValue().set(id, id);
                } finally {
                    if (System.nanoTime() - requestedAt < RELEASE_WITHIN.toNanos()) {
                        heldUntil.set(0);
                        lock.unlock();
                    }
                }
                LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
            } catch (DataAccessException | LockException e) {
                Throwable cause = NestedExceptionUtils.getMostSpecificCause(e);
                throw cause instanceof RedisCommandExecutionException errorReply
                        ? RespRounds.Interrupted.ofErrorReply(errorReply)
                        : new RespRounds.Interrupted(e);
            }
        }

        private SimpleLock lock() {
            while (true) {
                requestedAt = System.nanoTime();
                Optional<SimpleLock> lock =
                        locks.lock(new LockConfiguration(Instant.now(), JOB, LEASE, Duration.ZERO));
                if (lock.isPresent()) {
                    long before = heldUntil.getAndSet(
                            requestedAt + LEASE.minus(CLOCK_DIFFERENCE).toNanos());
                    assertThat(before == 0 || before - System.nanoTime() < 0)
                            .as("the lock was free")
                            .isTrue();
                    return lock.get();
                }
                LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
            }
        }

        @Override
        public void close() {
            factory.destroy();
        }
    }
}
