package io.ringkv.integration.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RespRounds;

import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisException;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** One of several owners of a Redisson lock. Each round waits for the lock, holds it for a moment, and releases it. */
final class LockRounds implements RespRounds.Program, AutoCloseable {
    private static final long WAIT_SECONDS = 30;
    /** Longer than any test, so that only a release frees the lock. */
    private static final long LEASE_SECONDS = 3_600;
    /** Longer than the pause between rounds, so that the other owner has to wait for the message of the release. */
    private static final long HOLD_MILLIS = 50;

    private final RedissonClient redisson;
    private final RLock lock;
    private final AtomicInteger holders;

    /** @param holders how many owners believe that they hold the lock */
    LockRounds(int port, int database, AtomicInteger holders) {
        redisson = RedissonRounds.client(port, database);
        lock = redisson.getLock("report");
        this.holders = holders;
    }

    @Override
    public RespRounds.Client connect(int port) {
        return new RespRounds.Client() {
            @Override
            public void round(String id) throws RespRounds.Interrupted {
                try {
                    hold();
                    // The lock is reentrant, and an interrupted round may have taken it too.
                    while (lock.isHeldByCurrentThread()) {
                        lock.unlock();
                    }
                } catch (RedisException e) {
                    throw RedissonRounds.interrupted(e);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new IllegalStateException(e);
                }
            }

            @Override
            public void close() {
                // The next client shares the connection.
            }
        };
    }

    private void hold() throws InterruptedException, RespRounds.Interrupted {
        if (!lock.tryLock(WAIT_SECONDS, LEASE_SECONDS, TimeUnit.SECONDS)) {
            throw new RespRounds.Interrupted(new IllegalStateException("the lock stayed taken"));
        }
        assertThat(holders.incrementAndGet()).as("the holders of the lock").isOne();
        Thread.sleep(HOLD_MILLIS);
        holders.decrementAndGet();
        lock.unlock();
    }

    @Override
    public void check(int port) {
        assertThat(holders).hasValue(0);
    }

    @Override
    public void close() {
        redisson.shutdown();
    }
}
