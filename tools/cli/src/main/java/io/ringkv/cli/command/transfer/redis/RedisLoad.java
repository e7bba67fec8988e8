package io.ringkv.cli.command.transfer.redis;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.LargeValues;
import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.invocation.FailureMessage;
import io.ringkv.cli.command.invocation.InterruptHook;
import io.ringkv.cli.command.invocation.TransferProgress;
import io.ringkv.cli.command.transfer.content.LeftOut;
import io.ringkv.cli.command.transfer.redis.copy.BoundedKeySet;
import io.ringkv.cli.command.transfer.redis.copy.CollectionCopier;
import io.ringkv.cli.command.transfer.redis.copy.CopiedKeys;
import io.ringkv.cli.command.transfer.redis.copy.CopyPass;
import io.ringkv.cli.command.transfer.redis.copy.Destination;
import io.ringkv.cli.command.transfer.redis.copy.ExtraKeys;
import io.ringkv.cli.command.transfer.redis.copy.KeyCopier;
import io.ringkv.cli.command.transfer.redis.copy.PreflightScan;
import io.ringkv.cli.command.transfer.redis.copy.RedisLoadReport;
import io.ringkv.cli.command.transfer.redis.copy.Target;
import io.ringkv.cli.command.transfer.redis.live.Cutover;
import io.ringkv.cli.command.transfer.redis.source.KeySource;
import io.ringkv.cli.command.transfer.redis.source.RedisAddress;
import io.ringkv.cli.command.transfer.redis.source.RedisSource;
import io.ringkv.client.KvException;
import io.ringkv.client.RingKvClient;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.keys.KeyText;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/** Copies one database of a Redis in passes, until few keys change. Before the final passes, all writers to Redis must be stopped. */
final class RedisLoad {
    /** Stop once at most one key in this many has changed, since another pass gains little. */
    private static final int CONVERGENCE_RATIO = 100;

    private final CommonOptions options;
    private final RedisOptions redisOptions;
    private final RedisSource redis;
    private final Target target;
    private final CollectionCopier collections;
    private final long valueBytesMax;
    private final int database;
    private final CopiedKeys copied;
    private int passes;

    /** Null unless all other keys are known to be equal. */
    private @Nullable KeySource changedKeys;

    private RedisLoad(
            CommonOptions options,
            RedisOptions redisOptions,
            RedisSource redis,
            Target target,
            Destination destination,
            CopiedKeys copied) {
        this.options = options;
        this.redisOptions = redisOptions;
        this.redis = redis;
        this.target = target;
        this.collections = new CollectionCopier(redis, target);
        this.valueBytesMax = destination.limits().valueBytesMax();
        this.database = destination.database();
        this.copied = copied;
    }

    /** Compares one database after a live copy, and repairs what differs. Returns the exit code.
     *
     * @param unverified the only keys that may differ; null for all */
    static int compare(
            CommonOptions options,
            RedisOptions redisOptions,
            RedisAddress address,
            int database,
            BoundedKeySet suspects,
            @Nullable List<byte[]> unverified,
            long otherOmissions) {
        return run(
                options,
                redisOptions,
                address.at(address.server(), database),
                database,
                new AtomicLong(),
                load -> {
                    if (unverified != null) {
                        load.limitTo(unverified);
                    }
                    return load.finish(
                            key -> suspects.contains(database, key), otherOmissions, true);
                });
    }

    /** The replication stream does not show keys that RingKV has evicted, or that another client has deleted there. */
    private void limitTo(List<byte[]> unverified) {
        if (target.count() + unverified.size() >= redis.count("keys") - redis.count("expires")) {
            changedKeys = KeySource.of(unverified);
        } else {
            options.printMessage("database " + database + " has too few keys in RingKV; "
                    + Cutover.COMPARES_ALL);
        }
    }

    /** @param written counts the keys that the command has written, in all databases */
    static <T> T run(
            CommonOptions options,
            RedisOptions redisOptions,
            RedisAddress address,
            int database,
            AtomicLong written,
            Function<RedisLoad, T> steps) {
        try (RedisSource redis =
                new RedisSource(address, redisOptions.tls(address), options.requestTimeout())) {
            Destination destination = Destination.of(options, database);
            try (CopiedKeys copied = CopiedKeys.open(destination.copiedKeysFile(
                            address, options.streams().env()));
                    RingKvClient client = ClusterClient.connect(options, "kv-load");
                    InterruptHook ignored = new InterruptHook(() -> {
                        copied.flush();
                        options.printMessage("interrupted; "
                                + resumeHint(redisOptions, written.get() + copied.added()));
                    })) {
                Target target = new Target(
                        client.database(database),
                        LargeValues.timeout(
                                options.requestTimeout(), destination.limits().valueBytesMax()));
                return new RedisLoad(options, redisOptions, redis, target, destination, copied)
                        .run(steps, written);
            }
        }
    }

    static String resumeHint(RedisOptions redisOptions, long written) {
        if (redisOptions.isLive()) {
            return LiveLoad.NOT_VERIFIED;
        }
        return written == 0
                ? "nothing is written"
                : written
                        + " keys are written; the same command resumes, and does not write unchanged keys again";
    }

    private <T> T run(Function<RedisLoad, T> steps, AtomicLong written) {
        try (collections) {
            return steps.apply(this);
        } catch (CommandException | KvException e) {
            throw FailureMessage.abort(e, resumeHint(redisOptions, written.get() + copied.added()));
        } finally {
            written.addAndGet(copied.added());
        }
    }

    /**
     * Warns if there is no list of copied keys for this address. With --among-others, nothing else identifies the keys
     * to delete.
     */
    void warnIfNoCopiedKeys() {
        if (redisOptions.amongOthers() && !copied.hasKeys() && !target.isEmpty()) {
            options.printMessage("no keys are known to have been copied from " + redis
                    + ", so none will be deleted; after an earlier load, write its address as you did"
                    + " then, as the same user on the same machine");
        }
    }

    /** Returns the number of keys that RingKV cannot store. */
    long preflight(LeftOut leftOut) {
        TransferProgress transfer = new TransferProgress(options, "checked");
        PreflightScan preflight =
                new PreflightScan(redis.seed().address().database(), transfer, leftOut);
        preflight.run(redis, collections, valueBytesMax);
        transfer.end(preflight.keys());
        preflight.lines().forEach(options::printMessage);
        return preflight.skipped();
    }

    /** Returns what writes the report, and gives the exit code. */
    IntSupplier copyUntilConverged(long otherOmissions) {
        CopyPass pass = pass(false);
        while (pass.written() > pass.keys() / CONVERGENCE_RATIO && passes < redisOptions.passes()) {
            pass = pass(true);
        }
        CopyPass last = pass;
        RedisLoadReport report = report(otherOmissions);
        return () -> report.copied(last);
    }

    private RedisLoadReport report(long otherOmissions) {
        return new RedisLoadReport(
                options, database, passes, copied, otherOmissions, redisOptions.partial());
    }

    /** @param isRepetition whether the pass before has named the keys that are left out */
    private CopyPass pass(boolean isRepetition) {
        passes++;
        String name = "pass " + passes + ": ";
        TransferProgress transfer = new TransferProgress(options, name + "compared");
        LeftOut leftOut =
                new LeftOut(options::printMessage, true, isRepetition && redisOptions.partial());
        CopyPass pass = new CopyPass(
                target,
                new KeyCopier(redis, target, collections, valueBytesMax),
                copied,
                transfer,
                (key, reason) -> leftOut.addKey(KeyText.forMessage(database, key), reason));
        try {
            pass.run(changedKeys == null ? redis : changedKeys);
        } finally {
            transfer.clearLine();
            copied.flush();
        }
        transfer.end(pass.keys());
        options.printMessage(name + pass.summary());
        return pass;
    }

    /**
     * Runs the final passes, and returns the exit code. A pass that writes nothing has verified every key.
     *
     * @param coversAll whether the command copies all databases, of which some may well have been emptied
     */
    int finish(Predicate<byte[]> isSuspect, long otherOmissions, boolean coversAll) {
        int maxPasses = passes + Math.max(2, redisOptions.passes());
        CopyPass pass = pass(false);
        while (pass.written() > 0 && passes < maxPasses) {
            pass = pass(true);
        }
        long keys = changedKeys == null ? pass.keys() : redis.count("keys") - pass.skipped();
        boolean hasOtherKeys = coversAll && !redis.databases().orElse(List.of()).isEmpty();
        if (keys + pass.skipped() == 0 && copied.hasKeys() && !hasOtherKeys) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    redis + " has no keys any more, and nothing was deleted in RingKV; did it start"
                            + " without its data? To delete all keys here: kv delete-all"
                            + (database == 0 ? "" : " --database=" + database));
        }
        redis.requireConsistentSource();
        // An empty Redis may have restarted without its data.
        ExtraKeys extraKeys =
                new ExtraKeys(redis, target, copied, keys == 0 ? key -> false : isSuspect);
        extraKeys.reconcile(changedKeys == null ? target : changedKeys);
        return report(otherOmissions).compared(keys, pass, extraKeys, redisOptions.amongOthers());
    }
}
