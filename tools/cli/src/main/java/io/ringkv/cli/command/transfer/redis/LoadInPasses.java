package io.ringkv.cli.command.transfer.redis;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.CrossSlotAdvice;
import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.invocation.Prompter;
import io.ringkv.cli.command.transfer.content.Definitions;
import io.ringkv.cli.command.transfer.content.LeftOut;
import io.ringkv.cli.command.transfer.redis.copy.Destination;
import io.ringkv.cli.command.transfer.redis.source.RedisAddress;
import io.ringkv.cli.command.transfer.redis.source.RedisSource;
import io.ringkv.client.RingKvClient;
import io.ringkv.hashing.Slots;
import io.ringkv.model.cluster.DataKind;
import io.ringkv.model.index.IndexDefinition;
import io.ringkv.model.library.Library;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.IntSupplier;

/** {@code kv load --from-redis} without {@code --live}: checks everything, and then copies the definitions and each database. */
final class LoadInPasses {
    private final CommonOptions options;
    private final RedisOptions redisOptions;
    private final RedisAddress address;
    private final boolean namesDatabase;
    private final LeftOut leftOut;
    private final AtomicLong written = new AtomicLong();

    /** The numbers of the databases in Redis. */
    private final SortedSet<Integer> databases = new TreeSet<>();

    private List<Library> libraries = List.of();
    private List<IndexDefinition> indexes = List.of();
    private int exitCode = ExitCode.OK;

    /** @param namesDatabase whether the address does */
    LoadInPasses(
            CommonOptions options,
            RedisOptions redisOptions,
            RedisAddress address,
            boolean namesDatabase) {
        this.options = options;
        this.redisOptions = redisOptions;
        this.address = address;
        this.namesDatabase = namesDatabase;
        leftOut = new LeftOut(options::printMessage, redisOptions.partial());
    }

    /** Returns the exit code. */
    int run() {
        check();
        if (!redisOptions.isFinal()) {
            List<IntSupplier> reports = inEachDatabase(RedisLoad::copyUntilConverged);
            if (!isAskedToFinish()) {
                options.printMessage("for the last pass, stop every program that writes to "
                        + address + ", and repeat the command with --final");
                return reports.stream()
                        .mapToInt(IntSupplier::getAsInt)
                        .reduce(ExitCode.OK, Math::max);
            }
            // Databases and definitions may have been added meanwhile.
            LoadInPasses last = new LoadInPasses(options, redisOptions, address, namesDatabase);
            last.written.set(written.get());
            last.check();
            return last.finish();
        }
        return finish();
    }

    private boolean isAskedToFinish() {
        Prompter prompter = options.context().prompter();
        return prompter.isInteractive()
                && prompter.confirms("Stop every program that writes to " + address
                        + ", then answer y for the last pass.");
    }

    /** Finds what there is to copy, and fails on what cannot be copied. */
    private void check() {
        try (RedisSource redis =
                new RedisSource(address, redisOptions.tls(address), options.requestTimeout())) {
            DataKind.forEach(kind -> switch (kind) {
                case LIBRARIES -> () -> libraries = redis.definitions().libraries(leftOut);
                case INDEXES -> () -> readIndexes(redis);
                case KEYS -> () -> findDatabases(redis);
                // They come with the configuration of Redis, which kv server reads.
                case SETTINGS, USERS -> DataKind.SKIP;
            });
            if (options.database() == 0 && !redis.isCluster()) {
                CrossSlotAdvice.forSingleRedis(options);
            }
        }
        long keys = inEachDatabase((load, omissions) -> load.preflight(leftOut)).stream()
                .mapToLong(Long::longValue)
                .sum();
        if (keys + leftOut.count() > 0 && !redisOptions.partial()) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    (keys + leftOut.count())
                            + " keys or other items cannot be copied; add --partial to copy the others; "
                            + RedisLoad.resumeHint(redisOptions, written.get()));
        }
    }

    private void readIndexes(RedisSource redis) {
        if (address.database() == 0 && options.database() == 0) {
            indexes = redis.definitions().indexes(leftOut);
        } else if (address.database() == 0) {
            redis.definitions()
                    .indexNames(leftOut)
                    .forEach(name -> leftOut.refused(
                            Definitions.describe(name), "an index covers only database 0"));
        }
    }

    private void findDatabases(RedisSource redis) {
        databases.add(address.database());
        if (namesDatabase) {
            options.printMessage("copying " + address + " into database " + options.database());
            return;
        }
        if (redis.databases().isEmpty()) {
            leftOut.refused(
                    "the keys of other databases, if there are any",
                    address + " refuses INFO; give its user +info, or end the address with /0");
        }
        for (int database : redis.databases().orElse(List.of())) {
            if (database >= Slots.DATABASES) {
                leftOut.refused(
                        "database " + database,
                        "RingKV has the databases 0 to " + (Slots.DATABASES - 1));
            } else if (database != 0 && options.database() != 0) {
                leftOut.refused(
                        "database " + database,
                        "--database takes only one; end the address with /0");
            } else {
                databases.add(database);
            }
        }
        if (options.database() == 0) {
            addEmptiedDatabases();
        }
    }

    /** Their copied keys must be deleted. */
    private void addEmptiedDatabases() {
        Destination first = Destination.of(options, 0);
        for (int database = 1; database < Slots.DATABASES; database++) {
            Destination destination = new Destination(first.cluster(), database, first.limits());
            if (Files.exists(destination.copiedKeysFile(
                    address.at(address.server(), database), options.streams().env()))) {
                databases.add(database);
            }
        }
    }

    /** @param step takes the number of omissions that belong into the database's report, besides its keys */
    private <T> List<T> inEachDatabase(BiFunction<RedisLoad, Long, T> step) {
        List<T> results = new ArrayList<>();
        for (int database : databases) {
            boolean isFirst = results.isEmpty();
            if (databases.size() > 1) {
                options.printMessage("database " + database + ":");
            }
            results.add(RedisLoad.run(
                    options,
                    redisOptions,
                    address.at(address.server(), database),
                    isFirst ? options.database() : database,
                    written,
                    load -> step.apply(load, isFirst ? leftOut.count() : 0)));
        }
        return results;
    }

    private int finish() {
        try (RingKvClient client = ClusterClient.connect(options, "kv-load")) {
            Definitions target = Definitions.of(client, options.requestTimeout());
            DataKind.forEach(kind -> switch (kind) {
                case LIBRARIES -> () -> libraries.forEach(library -> target.load(library, leftOut));
                case INDEXES -> () -> indexes.forEach(index -> target.create(index, leftOut));
                case KEYS -> () -> exitCode = Collections.max(inEachDatabase(this::finish));
                case SETTINGS, USERS -> DataKind.SKIP;
            });
        }
        return exitCode;
    }

    private int finish(RedisLoad load, long omissions) {
        if (redisOptions.isFinal()) {
            load.warnIfNoCopiedKeys();
        }
        return load.finish(key -> false, omissions, !namesDatabase && options.database() == 0);
    }
}
