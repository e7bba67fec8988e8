package io.ringkv.cli.command.transfer.redis.live;

import io.ringkv.cli.command.transfer.content.Window;
import io.ringkv.cli.command.transfer.redis.copy.BoundedKeySet;
import io.ringkv.cli.command.transfer.redis.copy.CollectionCopier;
import io.ringkv.cli.command.transfer.redis.copy.CopyResult;
import io.ringkv.cli.command.transfer.redis.copy.KeyCopier;
import io.ringkv.cli.command.transfer.redis.copy.Target;
import io.ringkv.cli.command.transfer.redis.source.Entry;
import io.ringkv.cli.command.transfer.redis.source.KeySource;
import io.ringkv.cli.command.transfer.redis.source.RedisSource;
import io.ringkv.hashing.Slots;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Compares both sides while a live move applies the replication stream, so that few keys are left for the cutover. It writes
 * nothing, because the stream would apply its commands on top. A key that differs, perhaps only by the lag, stays unverified.
 */
public final class LiveComparison {
    /** Comparing this many keys takes about a second, so they can wait for the cutover. */
    public static final int FEW_KEYS = 10_000;

    /** During the first comparison, the changed keys are compared again only to bound their memory. */
    private static final int BACKLOG_KEYS_MAX = 200_000;

    private static final long PAUSE_MILLIS = 500;

    private final IntFunction<RedisSource> sources;
    private final IntFunction<Target> targets;
    private final Supplier<Set<Integer>> databases;
    private final long valueBytesMax;
    private final StreamChanges changes;
    private final BoundedKeySet unverified;
    private final AtomicLong compared = new AtomicLong();
    private volatile int keysInRecheck;
    private final CountDownLatch cutover = new CountDownLatch(1);
    private volatile boolean hasComparedAll;

    private long keyWritesAtRecheck;

    /** The first two arguments take the number of a database. */
    public LiveComparison(
            IntFunction<RedisSource> sources,
            IntFunction<Target> targets,
            Supplier<Set<Integer>> databases,
            long valueBytesMax,
            StreamChanges changes) {
        this.sources = sources;
        this.targets = targets;
        this.databases = databases;
        this.valueBytesMax = valueBytesMax;
        this.changes = changes;
        this.unverified = changes.unverified;
    }

    long compared() {
        return compared.get();
    }

    /** Returns about how many keys a cutover would have to compare now. */
    int keysLeft() {
        return unverified.size() + keysInRecheck;
    }

    boolean hasComparedAll() {
        return hasComparedAll;
    }

    /** Makes {@link #run} return as soon as each key is either equal or among the unverified ones. */
    void stop() {
        cutover.countDown();
    }

    /** Blocks until it is stopped. Throws a {@link CommandException} if it loses track of the changes. */
    void run() {
        databases.get().forEach(this::compareAll);
        recheckIfMoreThan(FEW_KEYS);
        hasComparedAll = true;
        while (pause()) {
            recheckIfMoreThan(FEW_KEYS);
        }
    }

    /** A scan misses only keys that are added meanwhile, and the stream reports those. */
    private void compareAll(int database) {
        try (RedisSource redis = sources.apply(database)) {
            compare(database, redis, withRechecks(redis));
            Window<CopyResult> results = resultsIn(database);
            withRechecks(targets.apply(database))
                    .forEachPage(page -> page.forEach(key -> results.add(
                            redis.has(key)
                                    .thenApply(has -> CopyResult.notWritten(
                                            key, has ? "" : Entry.ONLY_IN_RINGKV)),
                            0)));
            results.finish();
        }
    }

    private KeySource withRechecks(KeySource keys) {
        return action ->
                keys.forEachPage(action.andThen(page -> recheckIfMoreThan(BACKLOG_KEYS_MAX)));
    }

    /** Some keys differ permanently, so only new writes trigger a comparison. */
    private void recheckIfMoreThan(int keys) {
        String gap = changes.gap();
        if (!gap.isEmpty()) {
            throw new CommandException(ExitCode.FOUND_PROBLEMS, gap);
        }
        if (unverified.size() <= keys || changes.keyWrites() - keyWritesAtRecheck <= keys) {
            return;
        }
        keyWritesAtRecheck = changes.keyWrites();
        keysInRecheck = unverified.size();
        List<List<byte[]>> byDatabase =
                IntStream.range(0, Slots.DATABASES).mapToObj(unverified::take).toList();
        // A key that is written again meanwhile is not worth reading: it may be a large, busy
        // queue.
        boolean unused = pause();
        for (int database = 0; database < Slots.DATABASES; database++) {
            recheck(database, byDatabase.get(database));
        }
        keysInRecheck = 0;
    }

    private void recheck(int database, List<byte[]> taken) {
        List<byte[]> keys = taken.stream()
                .filter(key -> !unverified.contains(database, key))
                .toList();
        if (!keys.isEmpty()) {
            try (RedisSource redis = sources.apply(database)) {
                compare(database, redis, KeySource.of(keys));
            }
        }
    }

    private void compare(int database, RedisSource redis, KeySource keys) {
        Target target = targets.apply(database);
        try (CollectionCopier collections = new CollectionCopier(redis, target)) {
            KeyCopier copier = new KeyCopier(redis, target, collections, valueBytesMax);
            Window<CopyResult> results = resultsIn(database);
            keys.forEachPage(page -> {
                copier.copy(page, KeyCopier.Mode.COMPARE, results);
                compared.addAndGet(page.size());
            });
            results.finish();
        }
    }

    private Window<CopyResult> resultsIn(int database) {
        return new Window<>(result -> {
            if (!result.difference().isEmpty()) {
                unverified.add(database, result.key());
            }
        });
    }

    /** Returns false, at once, if the cutover has begun. */
    private boolean pause() {
        try {
            return !cutover.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException(ExitCode.INTERRUPTED, "interrupted");
        }
    }
}
