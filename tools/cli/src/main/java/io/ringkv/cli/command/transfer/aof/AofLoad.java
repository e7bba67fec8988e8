package io.ringkv.cli.command.transfer.aof;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.LargeValues;
import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.invocation.FailureMessage;
import io.ringkv.cli.command.invocation.InterruptHook;
import io.ringkv.cli.command.invocation.TransferProgress;
import io.ringkv.cli.command.transfer.content.LeftOut;
import io.ringkv.cli.command.transfer.content.LoadRequests;
import io.ringkv.cli.command.transfer.rdb.SnapshotLoader;
import io.ringkv.cli.command.transfer.redis.RedisOptions;
import io.ringkv.cli.command.transfer.redis.live.CommandApplier;
import io.ringkv.cli.command.transfer.redis.live.LoggedCommands;
import io.ringkv.client.KvException;
import io.ringkv.client.RingKvClient;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Limits;
import io.ringkv.runtime.process.FileProblem;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** {@code kv load} of an append-only log. It reads all files once without writing, and then replays them. */
public final class AofLoad {
    private static final String NOTHING = "nothing is written";
    private static final String INCOMPLETE =
            "RingKV has an incomplete copy, whose keys may not expire; delete them before you load the log again";
    private static final String UNIT = "keys and commands";

    private final CommonOptions options;
    private final RedisOptions redisOptions;
    private final RingKvClient client;
    private final Duration timeout;
    private final Limits limits;
    private final LoggedCommands.Ownership ownership;
    private final PostponedExpiry expiry = new PostponedExpiry();
    private long entries;

    public AofLoad(CommonOptions options, RedisOptions redisOptions, RingKvClient client) {
        this.options = options;
        this.redisOptions = redisOptions;
        this.client = client;
        timeout = LoadRequests.outlastingAFailover(options.requestTimeout());
        try (ClusterClient cluster = ClusterClient.of(options)) {
            limits = LargeValues.smallestLimits(cluster);
        }
        ownership = redisOptions.amongOthers()
                ? LoggedCommands.Ownership.NONE
                : LoggedCommands.Ownership.of(client, timeout);
    }

    /** Loads from a pipe, through a temporary file. */
    public void load(InputStream in) throws IOException {
        Path copy = Files.createTempFile("ringkv-", ".aof");
        copy.toFile().deleteOnExit();
        try {
            try (OutputStream out = Files.newOutputStream(copy)) {
                in.transferTo(out);
            }
            load(copy);
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    /** @param given Redis' {@code appendonlydir}, its manifest, or a single file */
    public void load(Path given) {
        List<AofReader> files;
        try {
            files = AofFiles.of(given).stream().map(AofReader::new).toList();
        } catch (IOException e) {
            throw FailureMessage.abort(unreadable(given, e), NOTHING);
        }
        try {
            check(files);
            checkTarget(files.get(0).file().equals(given) && !files.get(0).hasSnapshot());
        } catch (CommandException e) {
            throw FailureMessage.abort(e, NOTHING);
        }
        TransferProgress progress = new TransferProgress(options, "loaded", UNIT);
        LeftOut leftOut = new LeftOut(progress::print, redisOptions.partial(), true);
        try (InterruptHook ignored =
                new InterruptHook(() -> options.printMessage("interrupted; " + INCOMPLETE))) {
            replay(files, leftOut, progress);
        } catch (CommandException | KvException e) {
            throw FailureMessage.abort(e, INCOMPLETE);
        }
        leftOut.finish("all others are loaded");
    }

    private void check(List<AofReader> files) {
        TransferProgress progress = new TransferProgress(options, "checked", UNIT);
        LeftOut leftOut = new LeftOut(progress::print, true);
        for (AofReader file : files) {
            read(file, null, leftOut, progress);
            if (file.isTruncated()) {
                acceptTruncation(file, file == files.get(files.size() - 1));
            }
        }
        progress.end(entries);
        if (leftOut.count() > 0 && !redisOptions.partial()) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    leftOut.count()
                            + " keys or commands cannot be loaded; add --partial to load the others");
        }
    }

    private void acceptTruncation(AofReader file, boolean isLast) {
        String problem = file.file() + " ends in the middle of a command or a transaction";
        if (!isLast || !redisOptions.allowsTruncation()) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    problem + "; copy it again"
                            + (isLast
                                    ? ", or if Redis has crashed, add --partial to load what is complete"
                                    : ""));
        }
        options.printMessage(problem + ", which is left out");
    }

    /** @param isOnlyCommands whether it is one file without a snapshot, which may go into any database */
    private void checkTarget(boolean isOnlyCommands) {
        if (!isOnlyCommands && options.database() != 0) {
            throw CommandException.usage(
                    "the log names the database of each key; leave out " + CommonOptions.DATABASE);
        }
        if (!ownership.keys() && !redisOptions.amongOthers()) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    "RingKV has keys already, and commands such as INCR add to those of the same name; empty it with FLUSHALL, or add --among-others if they belong there");
        }
    }

    private void replay(List<AofReader> files, LeftOut leftOut, TransferProgress progress) {
        entries = 0;
        CommandApplier applier =
                new CommandApplier(client, timeout, leftOut, (database, command, error) -> {
                    if (command.name().startsWith("bf.")) {
                        leftOut.noteFilter();
                    }
                    leftOut.refused(LoggedCommands.describe(database, command.words()), error);
                });
        files.forEach(file -> read(file, applier, leftOut, progress));
        if (expiry.isUsed()) {
            progress.print("setting the TTLs");
            LoggedCommands log = new LoggedCommands(limits.valueBytesMax(), leftOut, ownership);
            for (int database : LoadRequests.databasesWithKeys(client)) {
                log.select(database);
                expiry.restore(
                        client.database(database), timeout, words -> applier.add(log, words));
            }
            applier.flush();
        }
        progress.end(entries);
    }

    /** @param applier null to write nothing */
    private void read(
            AofReader file,
            @Nullable CommandApplier applier,
            LeftOut leftOut,
            TransferProgress progress) {
        SnapshotLoader snapshot = new SnapshotLoader(
                applier == null ? null : client,
                timeout,
                SnapshotLoader.BUFFER_BYTES,
                limits,
                leftOut,
                keys -> progress.show(++entries));
        snapshot.changeDeadlines(expiry::postpone, expiry::postponeField);
        LoggedCommands log = new LoggedCommands(limits.valueBytesMax(), leftOut, ownership);
        log.select(options.database());
        try {
            file.read(snapshot, words -> {
                if (LoggedCommands.word(words, 0).equals("SELECT")
                        && LoggedCommands.word(words, 1).equals("0")) {
                    // --database takes the place of the database in which a connection starts.
                    log.select(options.database());
                } else if (applier == null) {
                    log.parse(words);
                } else {
                    applier.add(log, expiry.postpone(words));
                }
                progress.show(++entries);
            });
            if (applier != null) {
                applier.flush();
            }
        } catch (IOException e) {
            throw unreadable(file.file(), e);
        } finally {
            progress.clearLine();
        }
    }

    private static CommandException unreadable(Path file, IOException why) {
        return new CommandException(
                ExitCode.REJECTED, file + " cannot be read: " + FileProblem.why(why));
    }
}
