package io.ringkv.cli.command.transfer.redis;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.CrossSlotAdvice;
import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.invocation.FailureMessage;
import io.ringkv.cli.command.invocation.InterruptHook;
import io.ringkv.cli.command.output.ProgressLine;
import io.ringkv.cli.command.transfer.content.LeftOut;
import io.ringkv.cli.command.transfer.content.LoadRequests;
import io.ringkv.cli.command.transfer.rdb.SnapshotLoader;
import io.ringkv.cli.command.transfer.redis.copy.Destination;
import io.ringkv.cli.command.transfer.redis.copy.Target;
import io.ringkv.cli.command.transfer.redis.live.CommandApplier;
import io.ringkv.cli.command.transfer.redis.live.Cutover;
import io.ringkv.cli.command.transfer.redis.live.LiveComparison;
import io.ringkv.cli.command.transfer.redis.live.LoggedCommands;
import io.ringkv.cli.command.transfer.redis.live.Replica;
import io.ringkv.cli.command.transfer.redis.live.Replicas;
import io.ringkv.cli.command.transfer.redis.live.ReplicatedWrites;
import io.ringkv.cli.command.transfer.redis.live.StreamChanges;
import io.ringkv.cli.command.transfer.redis.source.RedisAddress;
import io.ringkv.cli.command.transfer.redis.source.RedisServer;
import io.ringkv.cli.command.transfer.redis.source.RedisShards;
import io.ringkv.cli.command.transfer.redis.source.RedisSource;
import io.ringkv.cli.command.transfer.redis.source.ReplicationSocket;
import io.ringkv.client.KvException;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.Tls;
import io.ringkv.hashing.Slots;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Limits;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;

/** {@code kv load --from-redis --live}: follows every shard until the user ends it, and then compares both sides. */
final class LiveLoad {
    static final String NOT_VERIFIED =
            "the copy is not verified; repeat the command with --final instead of --live";

    private static final String START_OVER =
            "RingKV has an incomplete copy; empty it with FLUSHALL, and start again";

    private final CommonOptions options;
    private final RedisOptions redisOptions;
    private final RedisAddress address;
    private final @Nullable Tls tls;
    private final ProgressLine line;
    private final LeftOut leftOut;
    private final StreamChanges changes = new StreamChanges();
    private final AtomicLong snapshotKeys = new AtomicLong();

    LiveLoad(CommonOptions options, RedisOptions redisOptions, RedisAddress address) {
        this.options = options;
        this.redisOptions = redisOptions;
        this.address = address;
        tls = redisOptions.tls(address);
        line = new ProgressLine(
                options.streams().err(), options.context().prompter().isInteractive());
        leftOut = new LeftOut(this::print, redisOptions.partial());
    }

    /** Returns the exit code. */
    int run() {
        if (address.database() != 0 || options.database() != 0) {
            throw CommandException.usage(
                    "--live copies all databases under their own numbers; name no database");
        }
        if (!redisOptions.isFinal() && options.streams().hasNoInput()) {
            throw CommandException.usage(
                    "--live waits for Enter, but has no stdin; nothing is written. Run it in a terminal, give it a pipe, or add --final");
        }
        Set<Integer> databases;
        boolean isCompared;
        try (RedisShards shards = new RedisShards(address, tls, options.requestTimeout());
                RingKvClient client = ClusterClient.connect(options, "kv-load")) {
            if (!redisOptions.amongOthers()
                    && !LoadRequests.databasesWithKeys(client).isEmpty()) {
                throw new CommandException(
                        ExitCode.REJECTED,
                        "RingKV has keys already, so nothing is written; empty it with FLUSHALL, or add"
                                + " --among-others if they belong there");
            }
            if (!shards.isCluster()) {
                CrossSlotAdvice.forSingleRedis(options);
            }
            isCompared = replicate(shards.all(), client);
            try {
                databases = databases(client);
            } catch (CommandException e) {
                throw FailureMessage.abort(e, NOT_VERIFIED);
            }
        }
        if (changes.suspects.hasOverflowed()) {
            print(
                    "too many keys had multi-key or failed writes to track them all, so some that only RingKV has may come from this move");
        }
        int exitCode = ExitCode.OK;
        for (int database : databases) {
            exitCode = Math.max(
                    exitCode,
                    RedisLoad.compare(
                            options,
                            redisOptions,
                            address,
                            database,
                            changes.suspects,
                            isCompared ? changes.unverified.take(database) : null,
                            database == 0 ? leftOut.countWithoutKeys() : 0));
        }
        if (leftOut.count() > 0 && redisOptions.partial()) {
            options.printMessage(
                    leftOut.count() + " keys or commands are left out, as listed above");
        }
        return exitCode;
    }

    /** Returns database 0, and those that have keys on either side. */
    private Set<Integer> databases(RingKvClient client) {
        SortedSet<Integer> databases = new TreeSet<>(LoadRequests.databasesWithKeys(client));
        databases.add(0);
        try (RedisSource redis = source(0)) {
            databases.addAll(redis.databases().orElse(List.of()));
        }
        return databases.headSet(Slots.DATABASES);
    }

    private RedisSource source(int database) {
        return new RedisSource(
                address.at(address.server(), database), tls, options.requestTimeout());
    }

    /** Returns whether all keys but the unverified ones are known to be equal. */
    private boolean replicate(List<RedisServer> servers, RingKvClient client) {
        Limits limits = Destination.of(options, 0).limits();
        Replicas replicas = new Replicas(servers);
        // This checks the permission for INFO, before Redis starts on a snapshot.
        replicas.offsets();
        try (replicas;
                InterruptHook ignored =
                        new InterruptHook(() -> print("interrupted; " + START_OVER))) {
            replicas.start(server -> replicaOf(server, client, limits, servers.size()));
            print("attached to " + servers.size()
                    + " Redis server(s) as a replica; waiting for the snapshot");
            return follow(new Cutover(options, line, replicas, changes), client, limits);
        } catch (CommandException | KvException e) {
            throw FailureMessage.abort(e, replicas.haveBegun() ? START_OVER : "nothing is written");
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    "stdin cannot be read: " + e.getMessage() + "; " + START_OVER);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException(ExitCode.INTERRUPTED, "interrupted; " + START_OVER);
        } finally {
            line.end();
        }
    }

    private boolean follow(Cutover cutover, RingKvClient client, Limits limits)
            throws IOException, InterruptedException {
        cutover.awaitSnapshots(snapshotKeys::get);
        // The user must know before the writers are stopped.
        leftOut.requireTolerated("add --partial to accept that");
        if (redisOptions.isFinal()) {
            cutover.catchUp();
            return false;
        }
        print(String.format(Locale.ROOT, "loaded the snapshot of %,d keys", snapshotKeys.get()));
        if (snapshotKeys.get() <= LiveComparison.FEW_KEYS) {
            cutover.awaitEnter();
            return false;
        }
        return cutover.compareUntilEnter(new LiveComparison(
                this::source,
                database -> new Target(client.database(database), timeout()),
                () -> databases(client),
                limits.valueBytesMax(),
                changes));
    }

    private Duration timeout() {
        return LoadRequests.outlastingAFailover(options.requestTimeout());
    }

    private Replica replicaOf(RedisServer server, RingKvClient client, Limits limits, int shards) {
        LoggedCommands log = new LoggedCommands(
                limits.valueBytesMax(),
                leftOut,
                shards == 1 && !redisOptions.amongOthers()
                        ? LoggedCommands.Ownership.of(client, timeout())
                        : LoggedCommands.Ownership.NONE);
        if (!server.isValkey()) {
            log.expectRounding();
        }
        return new Replica(
                server,
                () -> new ReplicationSocket(server.address(), tls, options.requestTimeout()),
                new SnapshotLoader(
                        client,
                        timeout(),
                        SnapshotLoader.BUFFER_BYTES / shards,
                        limits,
                        leftOut,
                        keys -> snapshotKeys.incrementAndGet()),
                log,
                new CommandApplier(
                        client, timeout(), leftOut, new ReplicatedWrites(changes, leftOut)),
                this::print);
    }

    private void print(String message) {
        line.end();
        options.printMessage(message);
    }
}
