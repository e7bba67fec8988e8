package io.ringkv.client.command.redis;

import io.ringkv.client.KvException;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.Tls;
import io.ringkv.client.command.cluster.Cluster;
import io.ringkv.client.command.content.LoadRequests;
import io.ringkv.client.command.invocation.CommonOptions;
import io.ringkv.client.command.invocation.FailureMessage;
import io.ringkv.client.command.invocation.InterruptHook;
import io.ringkv.client.command.output.ProgressLine;
import io.ringkv.client.command.rdb.LeftOut;
import io.ringkv.client.command.rdb.SnapshotLoader;
import io.ringkv.hashing.Slots;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Limits;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** {@code kv load --from-redis --live}: follows every shard until the user ends it, and then compares both sides. */
final class LiveLoad {
    private static final long POLL_MILLIS = 250;

    /** Without a terminal, each status is a line of its own. */
    private static final int POLLS_PER_LINE = 20;

    static final String NOT_VERIFIED =
            "the copy is not verified; for each database, repeat the command with --final instead of --live";

    private static final String START_OVER =
            "RingKV has an incomplete copy; empty it with FLUSHALL, and start again";

    private final CommonOptions options;
    private final RedisOptions redisOptions;
    private final RedisAddress address;
    private final @Nullable Tls tls;
    private final ProgressLine line;
    private final LeftOut leftOut;
    private final SuspectKeys suspects = new SuspectKeys();
    private final AtomicLong snapshotKeys = new AtomicLong();
    private final List<Replica> replicas = new ArrayList<>();

    /** At most one for each replica. */
    private final BlockingQueue<Throwable> failures = new LinkedBlockingQueue<>();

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
            throw new CommandException(
                    ExitCode.USAGE,
                    "--live copies all databases under their own numbers; name no database");
        }
        if (!redisOptions.isFinal() && options.streams().hasNoInput()) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "--live waits for Enter, but has no stdin; nothing is written. Run it in a terminal, give it a pipe, or add --final");
        }
        SortedSet<Integer> databases = new TreeSet<>(List.of(0));
        try (RedisShards shards = new RedisShards(address, tls, options.requestTimeout());
                RingKvClient client = Cluster.connect(options, "kv-load")) {
            if (!redisOptions.amongOthers()
                    && !LoadRequests.databasesWithKeys(client).isEmpty()) {
                throw new CommandException(
                        ExitCode.REJECTED,
                        "RingKV has keys already, so nothing is written; empty it with FLUSHALL, or add"
                                + " --among-others if they belong there");
            }
            replicate(shards.all(), client);
            databases.addAll(LoadRequests.databasesWithKeys(client));
        }
        try (RedisSource redis = new RedisSource(address, tls, options.requestTimeout())) {
            databases.addAll(redis.databases().orElse(List.of()));
        } catch (CommandException e) {
            throw new CommandException(e.exitCode(), e.getMessage() + "; " + NOT_VERIFIED);
        }
        if (suspects.isFull()) {
            print(
                    "too many keys had multi-key or failed writes to track them all, so some that only RingKV has may come from this move");
        }
        int exitCode = ExitCode.OK;
        for (int database : databases.headSet(Slots.DATABASES)) {
            exitCode = Math.max(
                    exitCode,
                    RedisLoad.compare(options, redisOptions, address, database, suspects));
        }
        if (leftOut.count() > 0) {
            options.printMessage(
                    leftOut.count() + " keys or commands are left out, as listed above");
        }
        return exitCode;
    }

    private void replicate(List<RedisServer> servers, RingKvClient client) {
        Limits limits = Destination.of(options, 0).limits();
        // This checks the permission for INFO, before Redis starts on a snapshot.
        offsets(servers);
        try (InterruptHook interruption =
                new InterruptHook(() -> print("interrupted; " + START_OVER))) {
            Objects.requireNonNull(interruption);
            servers.forEach(server -> start(server, client, limits, servers.size() == 1));
            print("attached to " + servers.size()
                    + " Redis server(s) as a replica; waiting for the snapshot");
            watch(servers);
        } catch (CommandException | KvException e) {
            throw new CommandException(
                    ExitCode.of(e),
                    FailureMessage.text(e) + "; "
                            + (isUntouched() ? "nothing is written" : START_OVER));
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    "stdin cannot be read: " + e.getMessage() + "; " + START_OVER);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException(ExitCode.INTERRUPTED, "interrupted; " + START_OVER);
        } finally {
            replicas.forEach(Replica::close);
            line.end();
        }
    }

    private boolean isUntouched() {
        return replicas.stream().noneMatch(Replica::hasBegun);
    }

    private void start(
            RedisServer server, RingKvClient client, Limits limits, boolean isOnlyShard) {
        Duration timeout = LoadRequests.outlastingAFailover(options.requestTimeout());
        Replica replica = new Replica(
                server,
                () -> new ReplicationSocket(server.address(), tls, options.requestTimeout()),
                new SnapshotLoader(
                        client, timeout, limits, leftOut, keys -> snapshotKeys.incrementAndGet()),
                new LoggedCommands(
                        limits.valueBytesMax(),
                        leftOut,
                        isOnlyShard && !redisOptions.amongOthers()
                                ? LoggedCommands.Ownership.of(client, timeout)
                                : LoggedCommands.Ownership.NONE),
                new CommandApplier(client, timeout, new ReplicatedWrites(suspects, leftOut)),
                this::print);
        replicas.add(replica);
        Thread thread = new Thread(replica::run, "replica of " + server.address());
        thread.setUncaughtExceptionHandler((failed, failure) -> failures.add(failure));
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns once all that Redis had when the user asked for the end is applied. */
    private void watch(List<RedisServer> servers) throws IOException, InterruptedException {
        List<Long> targets = null;
        boolean wasFollowing = false;
        for (long poll = 1; ; poll++) {
            Throwable failure = failures.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
            if (failure != null) {
                throw failure instanceof RuntimeException known
                        ? known
                        : new IllegalStateException(failure);
            }
            replicas.forEach(Replica::acknowledge);
            boolean isFollowing = replicas.stream().allMatch(replica -> replica.applied() >= 0);
            if (isFollowing && !wasFollowing && !redisOptions.isFinal()) {
                print(String.format(
                        Locale.ROOT, "loaded the snapshot of %,d keys", snapshotKeys.get()));
                print(
                        "when the lag is small, stop every program that writes to Redis, and press Enter");
            }
            wasFollowing = isFollowing;
            if (isFollowing && targets == null && (redisOptions.isFinal() || isEnterPressed())) {
                targets = offsets(servers);
            }
            if (targets != null && lag(targets) == 0) {
                return;
            }
            if (options.context().prompter().isInteractive() || poll % POLLS_PER_LINE == 0) {
                line.show(
                        isFollowing
                                ? String.format(
                                        Locale.ROOT, "lag: %,d bytes", lag(offsets(servers)))
                                : String.format(
                                        Locale.ROOT, "snapshot: %,d keys", snapshotKeys.get()));
            }
        }
    }

    private static List<Long> offsets(List<RedisServer> servers) {
        return servers.stream().map(Replica::offsetOf).toList();
    }

    private long lag(List<Long> offsets) {
        return IntStream.range(0, replicas.size())
                .mapToLong(i -> Math.max(0, offsets.get(i) - replicas.get(i).applied()))
                .sum();
    }

    private boolean isEnterPressed() throws IOException {
        return options.streams().in().available() > 0 && options.streams().in().read() >= 0;
    }

    private void print(String message) {
        line.end();
        options.printMessage(message);
    }
}
