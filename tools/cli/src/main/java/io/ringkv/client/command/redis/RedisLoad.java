package io.ringkv.client.command.redis;

import io.ringkv.client.KvException;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.command.cluster.Cluster;
import io.ringkv.client.command.cluster.CrossSlotAdvice;
import io.ringkv.client.command.cluster.LargeValues;
import io.ringkv.client.command.invocation.CommonOptions;
import io.ringkv.client.command.invocation.FailureMessage;
import io.ringkv.client.command.invocation.InterruptHook;
import io.ringkv.client.command.invocation.Prompter;
import io.ringkv.client.command.invocation.TransferProgress;
import io.ringkv.client.command.rdb.LeftOut;
import io.ringkv.client.command.redis.copy.BoundedKeySet;
import io.ringkv.client.command.redis.copy.CollectionCopier;
import io.ringkv.client.command.redis.copy.CopiedKeys;
import io.ringkv.client.command.redis.copy.CopyPass;
import io.ringkv.client.command.redis.copy.Destination;
import io.ringkv.client.command.redis.copy.ExtraKeys;
import io.ringkv.client.command.redis.copy.FunctionLibraries;
import io.ringkv.client.command.redis.copy.KeyCopier;
import io.ringkv.client.command.redis.copy.PreflightScan;
import io.ringkv.client.command.redis.copy.RedisLoadReport;
import io.ringkv.client.command.redis.copy.SearchIndexes;
import io.ringkv.client.command.redis.copy.Target;
import io.ringkv.client.command.redis.live.Cutover;
import io.ringkv.client.command.redis.source.KeySource;
import io.ringkv.client.command.redis.source.RedisAddress;
import io.ringkv.client.command.redis.source.RedisSource;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.keys.KeyText;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/** Copies a Redis in passes, until few keys change. Before the final passes, all writers to Redis must be stopped. */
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

    /** Returns the exit code. */
    static int run(CommonOptions options, RedisOptions redisOptions, RedisAddress address) {
        return run(options, redisOptions, address, options.database(), RedisLoad::copy);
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
            @Nullable List<byte[]> unverified) {
        return run(
                options, redisOptions, address.at(address.server(), database), database, load -> {
                    if (unverified != null) {
                        load.limitTo(unverified);
                    }
                    return load.finish(key -> suspects.contains(database, key));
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

    private static int run(
            CommonOptions options,
            RedisOptions redisOptions,
            RedisAddress address,
            int database,
            ToIntFunction<RedisLoad> steps) {
        try (RedisSource redis =
                new RedisSource(address, redisOptions.tls(address), options.requestTimeout())) {
            Destination destination = Destination.of(options, database);
            try (CopiedKeys copied = CopiedKeys.open(destination.copiedKeysFile(
                            address, options.streams().env()));
                    RingKvClient client = Cluster.connect(options, "kv-load");
                    InterruptHook interruption = new InterruptHook(() -> {
                        copied.flush();
                        options.printMessage("interrupted; " + resumeHint(redisOptions, copied));
                    })) {
                Objects.requireNonNull(interruption);
                Target target = new Target(
                        client.database(database),
                        LargeValues.timeout(
                                options.requestTimeout(), destination.limits().valueBytesMax()));
                return new RedisLoad(options, redisOptions, redis, target, destination, copied)
                        .run(steps);
            }
        }
    }

    private static String resumeHint(RedisOptions redisOptions, CopiedKeys copied) {
        if (redisOptions.isLive()) {
            return LiveLoad.NOT_VERIFIED;
        }
        return copied.added() == 0
                ? "nothing is written"
                : copied.added() + " keys are written; the same command resumes, and does not write"
                        + " unchanged keys again";
    }

    private int run(ToIntFunction<RedisLoad> steps) {
        try (collections) {
            return steps.applyAsInt(this);
        } catch (CommandException | KvException e) {
            throw new CommandException(
                    ExitCode.of(e),
                    FailureMessage.text(e) + "; " + resumeHint(redisOptions, copied));
        }
    }

    private int copy() {
        warnOfOtherDatabases();
        preflight();
        if (database == 0 && !redis.isCluster()) {
            CrossSlotAdvice.forSingleRedis(options);
        }
        if (redisOptions.isFinal()) {
            warnIfNoCopiedKeys();
            return finish();
        }
        CopyPass pass = copyUntilConverged();
        Prompter prompter = options.context().prompter();
        String answer = prompter.isInteractive()
                ? prompter.prompt("Stop every program that writes to " + redis
                        + ", then answer y for the last pass. [y/N] ")
                : null;
        if (answer != null && (answer.startsWith("y") || answer.startsWith("Y"))) {
            return finish();
        }
        options.printMessage("for the last pass, stop every program that writes to " + redis
                + ", and repeat the command with --final");
        return new RedisLoadReport(options, database, passes, copied).copied(pass);
    }

    /** Points out other Redis databases that have keys, since each must be copied separately. */
    private void warnOfOtherDatabases() {
        Optional<List<String>> known = redis.otherDatabases();
        if (known.isEmpty()) {
            options.printMessage(
                    redis + " refuses INFO, so check yourself whether other databases have keys");
        }
        List<String> others = known.orElse(List.of());
        if (options.database() != 0 || !others.isEmpty()) {
            options.printMessage("copying " + redis + " into database " + options.database());
        }
        if (!others.isEmpty() && !redisOptions.isFinal()) {
            options.printMessage("this Redis has keys in database " + String.join(", ", others)
                    + " too; copy each separately, with --from-redis=HOST:PORT/N and --database=N");
        }
    }

    /**
     * Warns if there is no list of copied keys for this address. With --among-others, nothing else identifies the keys
     * to delete.
     */
    private void warnIfNoCopiedKeys() {
        if (redisOptions.amongOthers() && !copied.hasKeys() && !target.isEmpty()) {
            options.printMessage("no keys are known to have been copied from " + redis
                    + ", so none will be deleted; after an earlier load, write its address as you did"
                    + " then, as the same user on the same machine");
        }
    }

    private void preflight() {
        TransferProgress transfer = new TransferProgress(options, "checked");
        PreflightScan preflight = new PreflightScan(transfer);
        preflight.run(redis, collections, valueBytesMax);
        transfer.end(preflight.keys());
        preflight.lines().forEach(options::printMessage);
        if (preflight.skipped() > 0 && !redisOptions.partial()) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    preflight.skipped()
                            + " keys cannot be copied; add --partial to copy the others");
        }
    }

    private CopyPass copyUntilConverged() {
        CopyPass pass = pass(false);
        while (pass.written() > pass.keys() / CONVERGENCE_RATIO && passes < redisOptions.passes()) {
            pass = pass(true);
        }
        return pass;
    }

    /** @param isRepetition whether the pass before has named the keys that are left out */
    private CopyPass pass(boolean isRepetition) {
        passes++;
        String name = "pass " + passes + ": ";
        TransferProgress transfer = new TransferProgress(options, name + "compared");
        LeftOut leftOut = new LeftOut(options::printMessage, redisOptions.partial(), isRepetition);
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

    private int finish() {
        FunctionLibraries.copy(
                redis,
                target.commands(),
                new LeftOut(options::printMessage, redisOptions.partial()));
        return finish(key -> false);
    }

    /** Runs the final passes. A pass that writes nothing has verified every key. */
    private int finish(Predicate<byte[]> isSuspect) {
        if (database == 0) {
            SearchIndexes.copy(
                    redis,
                    target.commands(),
                    new LeftOut(options::printMessage, redisOptions.partial()));
        }
        int maxPasses = passes + Math.max(2, redisOptions.passes());
        CopyPass pass = pass(false);
        while (pass.written() > 0 && passes < maxPasses) {
            pass = pass(true);
        }
        long keys = changedKeys == null ? pass.keys() : redis.count("keys") - pass.skipped();
        if (keys + pass.skipped() == 0 && copied.hasKeys()) {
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
        return new RedisLoadReport(options, database, passes, copied)
                .compared(keys, pass, extraKeys, redisOptions.amongOthers());
    }
}
