package io.ringkv.cli.command.transfer.bulk;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.cluster.LargeValues;
import io.ringkv.cli.command.invocation.InterruptHook;
import io.ringkv.cli.command.invocation.TransferProgress;
import io.ringkv.cli.command.transfer.content.KeyWriter;
import io.ringkv.cli.command.transfer.content.LeftOut;
import io.ringkv.cli.command.transfer.rdb.RdbExport;
import io.ringkv.client.KvException;
import io.ringkv.hashing.Slots;
import io.ringkv.model.cluster.DataKind;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.OptionKind;
import io.ringkv.protocol.Request;
import io.ringkv.redis.rdb.RdbTarget;
import io.ringkv.runtime.process.FileProblem;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** {@code kv export}: writes keys with their values to stdout. */
@Command(
        name = "export",
        description = "Writes keys with their values to stdout, for kv load.",
        footer = {
            "",
            "All keys of a database come from one snapshot, in any order, if the user has",
            "+backup. A selection is read in pages, in order, and may have later writes.",
            "Only jsonl, resp and rdb hold collections.",
            "An RDB file has all databases, unless --database names one. The other formats",
            "hold one, and need --database or a PREFIX if databases 1-15 have keys.",
            "Only resp and rdb hold function libraries and search indexes.",
            "",
            "Examples:",
            "  kv export > all.jsonl",
            "  kv export user: --format=csv > users.csv",
            "  kv export --format=rdb --target=valkey-9.1 > dump.rdb",
            "  kv export --format=resp | redis-cli -h other --pipe"
        })
public final class ExportCommand extends InspectCommand {
    @Mixin
    private KeySelection selection = new KeySelection();

    @picocli.CommandLine.Option(
            names = "--format",
            defaultValue = "jsonl",
            paramLabel = "jsonl|csv|lines|resp|rdb",
            description = "Format of the file (default: ${DEFAULT-VALUE}).")
    private FileFormat fileFormat = FileFormat.jsonl;

    @picocli.CommandLine.Option(
            names = "--target",
            paramLabel = "SERVER-VERSION",
            description =
                    "The server that is to load an RDB file, such as redis-7.2, redis-stack-7.4, valkey-9.0 or valkey-bundle-9.1 (default: redis-8.8).")
    private @Nullable String target;

    @picocli.CommandLine.Option(
            names = "--partial",
            description =
                    "Leaves out the libraries, indexes and expiry times that the format cannot hold, and the keys that the --target could not load.")
    private boolean partial;

    @Override
    public int inspect(ClusterClient cluster) {
        if (fileFormat != FileFormat.rdb && target != null) {
            throw CommandException.usage(
                    "--target applies only to an RDB file; add --format=rdb, or leave it out");
        }
        if (fileFormat == FileFormat.aof) {
            throw CommandException.usage(
                    "--format=aof can only be loaded; write --format=rdb for a file that Redis starts with");
        }
        RdbTarget rdbTarget = rdbTarget();
        Request.Builder scan = withAllTypes(selection.scan()).option(Option.VALUES);
        Duration timeout = LargeValues.timeout(options().requestTimeout(), cluster);
        scan.option(Option.TIMEOUT, timeout.toMillis() + "ms");
        TransferProgress transfer = new TransferProgress(options(), "exported");
        if (fileFormat == FileFormat.rdb) {
            exportRdb(cluster, scan, timeout, rdbTarget, transfer);
        } else {
            refuseToOmitDatabases(cluster);
            exportText(cluster, scan, timeout, transfer);
        }
        return ExitCode.OK;
    }

    private RdbTarget rdbTarget() {
        RdbTarget parsed = target == null ? RdbTarget.DEFAULT : RdbTarget.parse(target);
        if (parsed == null) {
            throw CommandException.usage("--target=" + target
                    + " is not redis, redis-stack, valkey or valkey-bundle with a"
                    + " version from 7.0 on; write it like --target=valkey-9.1");
        }
        return parsed;
    }

    /** The text formats hold one database, and a file without the others would look complete. */
    private void refuseToOmitDatabases(ClusterClient cluster) {
        if (options().namesDatabase() || selection.hasPrefix()) {
            return;
        }
        List<String> others = IntStream.range(1, Slots.DATABASES)
                .filter(database -> hasSelectedKey(cluster, database))
                .mapToObj(Integer::toString)
                .toList();
        if (!others.isEmpty()) {
            throw omits(String.join(", ", others) + "; nothing was exported");
        }
    }

    private CommandException omits(String databases) {
        return new CommandException(
                ExitCode.REJECTED,
                "--format=" + fileFormat
                        + " holds one database, but there are keys outside database 0, in "
                        + databases
                        + ". Export each with --database, or all with --format=rdb");
    }

    private boolean hasSelectedKey(ClusterClient cluster, int database) {
        Request.Builder scan = withAllTypes(selection.scan()).option(Option.DB, database);
        if (cluster.send(scan.option(Option.LIMIT, 1).build()).isError(ErrorCode.NOT_AUTHORIZED)) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    "this user may not look for keys in database " + database
                            + "; nothing was exported. Give it +select, or name a --database");
        }
        KeyPages pages = new KeyPages(cluster, scan, "", "");
        pages.forEach(1, page -> {});
        return pages.count() > 0;
    }

    private static Request.Builder withAllTypes(Request.Builder scan) {
        return !scan.build().has(Option.TYPE)
                ? scan.option(Option.TYPE, OptionKind.ANY_TYPE)
                : scan;
    }

    private void exportText(
            ClusterClient cluster,
            Request.Builder scan,
            Duration timeout,
            TransferProgress transfer) {
        EntryWriter writer = new EntryWriter(
                fileFormat,
                options().streams().out(),
                selection.cursor().isEmpty(),
                options().context().stdoutIsTerminal());
        if (partial) {
            writer.allowDroppingExpiries();
        }
        try (PageExporter exporter = new PageExporter(options(), timeout, writer)) {
            LeftOut leftOut = new LeftOut(options()::printMessage, partial);
            TextDefinitions definitions =
                    new TextDefinitions(fileFormat, exporter, writer, leftOut);
            export(leftOut, definitions::libraries, definitions::indexes, () -> {
                IntConsumer requireSameDatabase = database -> {
                    if (database != options().database()) {
                        throw omits(database + "; the file is incomplete");
                    }
                };
                OptionalLong keys = exportSnapshot(writer, requireSameDatabase, transfer);
                transfer.end(keys.orElseGet(() -> exportPages(cluster, scan, exporter, transfer)));
            });
        }
        writer.warning().ifPresent(options()::printMessage);
    }

    /** Returns the number of keys; nothing if they must be read in pages. */
    private OptionalLong exportSnapshot(
            KeyWriter writer, IntConsumer select, TransferProgress transfer) {
        if (!selection.isEverything()) {
            return OptionalLong.empty();
        }
        BackupSnapshot snapshot;
        try {
            snapshot = BackupSnapshot.of(options());
        } catch (KvException e) {
            if (e.errorClass() != ErrorClass.AUTH) {
                throw e;
            }
            options()
                    .printMessage(
                            "this user may not take a snapshot, so a key that is renamed meanwhile can be missed; give it +backup");
            return OptionalLong.empty();
        }
        SnapshotExporter exporter = new SnapshotExporter(writer);
        long keys = 0;
        try (snapshot) {
            for (BackupSnapshot.Page page = snapshot.next(); page != null; page = snapshot.next()) {
                boolean isWanted = !options().namesDatabase()
                        || page.database() == options().database();
                if (isWanted && page.strings().size() + page.parts().size() > 0) {
                    select.accept(page.database());
                    keys += exporter.write(page);
                    transfer.show(keys);
                }
            }
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    "a large collection cannot be kept in a temporary file: " + FileProblem.why(e));
        }
        return OptionalLong.of(keys);
    }

    private long exportPages(
            ClusterClient cluster,
            Request.Builder scan,
            PageExporter exporter,
            TransferProgress transfer) {
        KeyPages pages = new KeyPages(cluster, scan, selection.cursor(), "--after ");
        try (InterruptHook ignored = new InterruptHook(
                () -> options().printMessage("interrupted; " + pages.stopAndGetResumeHint()))) {
            pages.forEach(Long.MAX_VALUE, page -> {
                exporter.write(options().database(), page);
                transfer.show(pages.count());
            });
        }
        return pages.count();
    }

    /** A selection of keys has no definitions. They go with database 0, if the format can hold them. */
    private void export(LeftOut leftOut, Runnable libraries, Runnable indexes, Runnable keys) {
        boolean holdsDefinitions = fileFormat == FileFormat.rdb || fileFormat == FileFormat.resp;
        boolean isWhole = selection.isEverything()
                && (!options().namesDatabase() || holdsDefinitions && options().database() == 0);

        DataKind.forEach(kind -> switch (kind) {
            case LIBRARIES -> isWhole ? libraries : DataKind.SKIP;
            case INDEXES -> isWhole ? indexes : DataKind.SKIP;
            case KEYS ->
                () -> {
                    leftOut.finish("no key was exported. Add --partial to accept that"
                            + (holdsDefinitions
                                    ? ""
                                    : ", or name a --database for its keys alone"));
                    keys.run();
                };
            // Only a backup holds them.
            case SETTINGS, USERS -> DataKind.SKIP;
        });
    }

    private void exportRdb(
            ClusterClient cluster,
            Request.Builder scan,
            Duration timeout,
            RdbTarget rdbTarget,
            TransferProgress transfer) {
        if (options().context().stdoutIsTerminal()) {
            throw CommandException.usage("an RDB file is binary; add > dump.rdb");
        }
        RdbExport file = new RdbExport(
                options().streams().out(),
                rdbTarget,
                partial
                        ? options()::printMessage
                        : message -> RdbExport.fail(message
                                + "; the file is incomplete. kv export --partial leaves that out"));
        try (PageExporter exporter = new PageExporter(options(), timeout, file)) {
            LeftOut leftOut = new LeftOut(options()::printMessage, partial);
            export(
                    leftOut,
                    () -> exporter.definitions()
                            .libraries(leftOut)
                            .forEach(library -> file.library(library.source())),
                    () -> file.indexes(exporter.definitions().indexes(leftOut)),
                    () -> {
                        long keys = exportSnapshot(file, file::select, transfer)
                                .orElseGet(() ->
                                        exportDatabases(cluster, scan, exporter, file, transfer));
                        file.finish();
                        transfer.end(keys - file.keysLeftOut());
                    });
        }
        if (file.keysLeftOut() > 0) {
            options().printMessage(file.keysLeftOut() + " keys are left out, as listed above");
        }
    }

    private long exportDatabases(
            ClusterClient cluster,
            Request.Builder scan,
            PageExporter exporter,
            RdbExport file,
            TransferProgress transfer) {
        long[] keys = {0};
        IntStream databases = options().namesDatabase()
                ? IntStream.of(options().database())
                : IntStream.range(0, Slots.DATABASES);
        databases.forEach(database -> {
            file.select(database);
            new KeyPages(cluster, scan.option(Option.DB, database), selection.cursor(), "")
                    .forEach(Long.MAX_VALUE, page -> {
                        exporter.write(database, page);
                        keys[0] += page.size();
                        transfer.show(keys[0]);
                    });
        });
        return keys[0];
    }
}
