package io.ringkv.cli.command.transfer.bulk;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.invocation.Bounds;
import io.ringkv.cli.command.invocation.InterruptHook;
import io.ringkv.cli.command.invocation.Subcommand;
import io.ringkv.cli.command.transfer.aof.AofFiles;
import io.ringkv.cli.command.transfer.aof.AofLoad;
import io.ringkv.cli.command.transfer.rdb.RdbLoad;
import io.ringkv.cli.command.transfer.rdb.SnapshotLoader;
import io.ringkv.cli.command.transfer.redis.RedisOptions;
import io.ringkv.client.RingKvClient;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** {@code kv load}: writes the keys of a file or a running Redis to the cluster, with pipelined requests. */
@Command(
        name = "load",
        description =
                "Writes the keys and values of a file or of a running Redis; existing keys are overwritten.",
        footer = {
            "",
            "Formats:",
            "  jsonl  {\"key\":\"user:1\",\"value\":\"alice\"} on each line, or in one array",
            "  csv    with a header that names the columns key and value",
            "  lines  user:1 alice",
            "  resp   Redis commands, as for redis-cli --pipe",
            "  rdb    a snapshot of Redis or Valkey, with all its databases",
            "  aof    their appendonlydir, its manifest, or a single append-only file",
            "",
            "A Redis is copied in passes, until few keys change. Then stop every program that",
            "writes to it, and copy the rest with --final. Exit code 0 means that they match.",
            "With --live, it is followed as by a replica, which keeps up with more writes.",
            "",
            "Examples:",
            "  kv load all.jsonl",
            "  kv load dump.rdb",
            "  kv load /var/lib/redis/appendonlydir",
            "  zcat users.csv.gz | kv load - --format=csv",
            "  kv load --from-redis localhost:6379",
            "  kv load --from-redis localhost:6379 --final",
            "  kv load --from-redis localhost:6379 --live",
            "  kv load --from-redis localhost:6379/2 --database=2"
        })
public final class LoadCommand extends Subcommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE|-",
            description = "The file; - reads stdin.")
    private String file = "";

    @Option(
            names = "--format",
            paramLabel = "jsonl|csv|lines|resp|rdb|aof",
            description = "Format of the file (default: by its extension).")
    private @Nullable FileFormat givenFormat;

    @Option(
            names = "--skip",
            paramLabel = "N",
            defaultValue = "0",
            description = "Skips the first N entries, which an earlier command has written.")
    private int skip;

    @Option(
            names = EntryFields.IGNORE,
            paramLabel = "NAME,...",
            description = "Fields of jsonl or csv to ignore, such as a ttl that would be refused.")
    private @Nullable String ignored;

    @Mixin
    private RedisOptions redis = new RedisOptions();

    @Override
    public Integer call() {
        if (fromRedis()) {
            return redis.load(options());
        }
        Bounds.number("--skip", skip, 0, Integer.MAX_VALUE);
        FileFormat format = format();
        List<String> ignoredFields = checkOptions(format);
        if (givenFormat == null && AofFiles.isPart(file)) {
            throw CommandException.usage(file
                    + " is only a part of an append-only log; name its directory to load all of it, or add --format="
                    + format);
        }
        LoadProgress progress = new LoadProgress(options(), isFromRedis(format), skip);
        try (InputStream in = new BufferedInputStream(input());
                RingKvClient client = ClusterClient.connect(options(), "kv-load")) {
            format.rejectCompressed(in);
            if (format == FileFormat.aof) {
                loadLog(in, client);
            } else if (format == FileFormat.rdb || SnapshotLoader.startsWithSnapshot(in)) {
                loadSnapshot(format, in, client);
            } else {
                load(in, client.database(options().database()), ignoredFields, progress);
            }
        } catch (IOException e) {
            throw progress.failure(
                    progress.done() + 1, ExitCode.REJECTED, String.valueOf(e.getMessage()));
        }
        return ExitCode.OK;
    }

    private static boolean isFromRedis(FileFormat format) {
        return format == FileFormat.resp || format == FileFormat.rdb || format == FileFormat.aof;
    }

    /** Returns the fields to ignore. */
    private List<String> checkOptions(FileFormat format) {
        if (skip > 0 && isFromRedis(format)) {
            throw CommandException.usage(
                    format == FileFormat.rdb
                            ? "an RDB file is always loaded whole; leave out --skip"
                            : "--skip counts keys, and a file of Redis commands has none to count; leave it out");
        }
        if (redis.partial() && !isFromRedis(format)) {
            throw CommandException.usage(
                    "--partial applies only to copying a Redis or its files; add --from-redis HOST:PORT, or leave it out");
        }
        if (redis.amongOthers() && format != FileFormat.aof) {
            throw CommandException.usage(
                    "--among-others applies only to copying a Redis or its append-only file; add --from-redis HOST:PORT, or leave it out");
        }
        if (ignored != null && (isFromRedis(format) || format == FileFormat.lines)) {
            throw CommandException.usage(EntryFields.IGNORE + " applies only to jsonl and csv, and "
                    + format + " has no fields; leave it out");
        }
        List<String> ignoredFields = ignored == null ? List.of() : List.of(ignored.split(",", -1));
        if (ignoredFields.contains("")) {
            throw CommandException.usage(
                    EntryFields.IGNORE + " has an empty name; separate the names by commas, as in "
                            + EntryFields.IGNORE + "=ttl,db");
        }
        return ignoredFields;
    }

    private void loadLog(InputStream in, RingKvClient client) throws IOException {
        AofLoad log = new AofLoad(options(), redis, client);
        if (isRegularFile() || isDirectory()) {
            log.load(Path.of(file));
        } else {
            log.load(in);
        }
    }

    private boolean isRegularFile() {
        return !file.equals("-") && Files.isRegularFile(Path.of(file));
    }

    private boolean isDirectory() {
        return !file.equals("-") && Files.isDirectory(Path.of(file));
    }

    private void loadSnapshot(FileFormat format, InputStream in, RingKvClient client)
            throws IOException {
        if (!isFromRedis(format)) {
            throw new IOException("the file is an RDB snapshot of Redis; write --format=rdb");
        }
        RdbLoad snapshot = new RdbLoad(options(), redis.partial());
        if (isRegularFile()) {
            snapshot.check(Path.of(file));
        }
        snapshot.load(in, client);
    }

    private void load(
            InputStream in, RingKvClient client, List<String> ignoredFields, LoadProgress progress)
            throws IOException {
        EntryLoader entries =
                new EntryLoader(client, options().database(), options().requestTimeout(), progress);
        EntryFields fields =
                new EntryFields(options().database(), ignoredFields, progress::warnOnce);
        try (InterruptHook ignored = new InterruptHook(
                () -> options().printMessage("interrupted; " + progress.resumeHint()))) {
            switch (format()) {
                case jsonl -> entries.load(new JsonEntries(in, fields), skip);
                case csv -> entries.load(new CsvEntries(in, fields, progress::warnOnce), skip);
                case lines -> entries.load(new LineEntries(in, givenFormat == null), skip);
                case resp -> new RespLoader(client, options().requestTimeout(), progress).load(in);
                case rdb, aof ->
                    throw new IllegalArgumentException(format() + " has its own loader");
            }
        }
        if (progress.done() < skip) {
            throw CommandException.usage("there are only " + progress.done()
                    + " entries, so --skip " + skip + " leaves none; nothing was written");
        }
        progress.end();
    }

    private FileFormat format() {
        if (givenFormat != null) {
            return givenFormat;
        }
        return isDirectory() ? FileFormat.aof : FileFormat.ofName(file);
    }

    /** Whether the source is a Redis server. That excludes a file, and the options that describe a file. */
    private boolean fromRedis() {
        boolean chosen = redis.isSelected(
                !file.isEmpty() || givenFormat != null || skip != 0 || ignored != null);
        if (!chosen && file.isEmpty()) {
            throw CommandException.usage(
                    "FILE|- is missing; write: kv load FILE, or kv load --from-redis HOST:PORT");
        }
        RedisOptions.refuseAsFile(file);
        return chosen;
    }

    private InputStream input() {
        if (file.equals("-")) {
            return options().streams().in();
        }
        if (isDirectory() && format() == FileFormat.aof) {
            return InputStream.nullInputStream();
        }
        if (isDirectory()) {
            throw CommandException.usage(file + " cannot be read: it is a directory; name a file");
        }
        try {
            return Files.newInputStream(Path.of(file));
        } catch (IOException e) {
            throw CommandException.unreadable(file, e);
        }
    }
}
