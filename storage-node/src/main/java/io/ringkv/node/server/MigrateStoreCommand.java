package io.ringkv.node.server;

import io.ringkv.node.directory.DataDirectory;
import io.ringkv.node.directory.OpenOptions;
import io.ringkv.node.directory.ShardDirectories;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.store.StoreCopy;
import io.ringkv.node.store.StoreKind;
import io.ringkv.runtime.process.Version;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** {@code kv migrate-store}: copies the store of a stopped node to another storage engine. */
@Command(
        name = "kv migrate-store",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        description = {
            "Changes the storage engine of a stopped node. Its data is copied, and the old store stays in"
                    + " the data directory until you delete it.",
            "",
            "If this command is interrupted or killed, each shard of the node has either its old store or its new one."
        },
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:the node can start with the new store",
            "1:failed; the message says whether anything was changed",
            "2:usage"
        })
public final class MigrateStoreCommand implements Callable<Integer> {
    private static final long PROGRESS_INTERVAL_NANOS = 2_000_000_000L;

    @Option(
            names = "--data-dir",
            required = true,
            paramLabel = "DIR",
            description = "The data directory of the node.")
    private Path dataDir = Path.of("");

    @Option(
            names = "--store",
            required = true,
            paramLabel = "rocksdb|log",
            description = "The storage engine to migrate to.")
    private String store = "";

    private boolean isCopied;
    private final PrintStream out = System.out;
    private final PrintStream err = System.err;
    private long lastProgressAt = System.nanoTime();

    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    /** Returns the command line of {@code kv migrate-store}. */
    public static CommandLine commandLine() {
        CommandLine line = new CommandLine(new MigrateStoreCommand());
        line.setParameterExceptionHandler((error, args) -> {
            line.getErr().println(line.getCommandName() + ": " + error.getMessage());
            line.getErr().println("See: " + line.getCommandName() + " --help");
            return CommandLine.ExitCode.USAGE;
        });
        return line;
    }

    @Override
    public Integer call() {
        StoreKind wanted = kindOf(store);
        if (wanted == null) {
            err.println("kv migrate-store: --store=" + store + " must be one of rocksdb, log");
            return CommandLine.ExitCode.USAGE;
        }
        try {
            migrate(wanted);
            return 0;
        } catch (StoreException e) {
            err.println("kv migrate-store: " + e.getMessage()
                    + (isCopied
                            ? "; some data was migrated. Repeat the command, or start the node without --store"
                            : "; nothing was changed"));
            return 1;
        }
    }

    private static @Nullable StoreKind kindOf(String name) {
        return switch (name) {
            case "rocksdb" -> StoreKind.ROCKSDB;
            case "log" -> StoreKind.LOG;
            default -> null;
        };
    }

    private void migrate(StoreKind wanted) {
        if (DataDirectory.kindIn(dataDir) == null) {
            throw refused("there is no store in " + dataDir + "; specify the --data-dir of a node");
        }
        ShardDirectories shards = new ShardDirectories(dataDir);
        long rows = 0;
        List<Path> oldStores = new ArrayList<>();
        for (int shard : shards.existing()) {
            StoreKind current = DataDirectory.kindIn(shards.of(shard));
            if (current != null && current != wanted) {
                rows += migrate(shards.of(shard), current, wanted, oldStores);
            }
        }
        if (oldStores.isEmpty()) {
            throw refused(dataDir + " has a store of this kind already");
        }
        out.println("copied " + rows + " rows; start the node with " + wanted.option());
        oldStores.forEach(old -> out.println(
                "the old store is in " + old + "; delete it when you no longer need it"));
    }

    /** Migrates the store of one shard, and returns the number of its rows. */
    private long migrate(Path shard, StoreKind current, StoreKind wanted, List<Path> oldStores) {
        try (DataDirectory directory =
                DataDirectory.open(shard, new OpenOptions(null, null, false, current))) {
            if (directory.health() != StoreHealth.INTACT) {
                throw refused("this store may lack its newest writes; start the node with "
                        + current.option() + ", wait until kv status is healthy, and stop it");
            }
            long rows = copy(directory, current, wanted);
            isCopied = true;
            oldStores.add(directory.switchToCopy());
            directory.markCleanStop();
            return rows;
        }
    }

    private static StoreException refused(String why) {
        return new StoreException(StoreException.Kind.IO, why, null);
    }

    private long copy(DataDirectory directory, StoreKind current, StoreKind wanted) {
        try (KeyValueStore from = current.open(directory.storePath());
                KeyValueStore to = wanted.open(directory.beginCopy());
                StoreCopy copy = new StoreCopy(from, to, this::printProgress)) {
            return copy.copy();
        } catch (StoreException e) {
            directory.deleteCopy();
            directory.markCleanStop();
            throw e;
        }
    }

    private void printProgress(long rows) {
        long now = System.nanoTime();
        if (now - lastProgressAt > PROGRESS_INTERVAL_NANOS) {
            lastProgressAt = now;
            err.println("copied " + rows + " rows");
        }
    }
}
