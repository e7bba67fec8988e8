package io.ringkv.cli.command.transfer.rdb;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.LargeValues;
import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.invocation.FailureMessage;
import io.ringkv.cli.command.invocation.InterruptHook;
import io.ringkv.cli.command.invocation.TransferProgress;
import io.ringkv.cli.command.transfer.content.LeftOut;
import io.ringkv.client.RingKvClient;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Limits;

import org.jspecify.annotations.Nullable;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** {@code kv load} of an RDB file. */
public final class RdbLoad {
    private static final String NOTHING = "nothing is written";
    private static final String SOME =
            "some keys may be written; loading the file again overwrites them";

    private final CommonOptions options;
    private final boolean isPartial;
    private final Limits limits;
    private boolean isChecked;

    /** @param isPartial whether to go on after a key that RingKV cannot store */
    public RdbLoad(CommonOptions options, boolean isPartial) {
        if (options.database() != 0) {
            throw CommandException.usage("an RDB file names the database of each key; leave out "
                    + CommonOptions.DATABASE);
        }
        this.options = options;
        this.isPartial = isPartial;
        try (ClusterClient cluster = ClusterClient.of(options)) {
            limits = LargeValues.smallestLimits(cluster);
        }
    }

    /** Reads the whole file without writing, because its checksum comes last. Lists what cannot be loaded. */
    public void check(Path file) {
        TransferProgress progress = new TransferProgress(options, "checked");
        LeftOut leftOut = new LeftOut(progress::print, true);
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            progress.end(read(in, null, leftOut, progress).keys());
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    file + " cannot be read: " + e.getMessage() + "; " + NOTHING);
        }
        if (leftOut.count() > 0 && !isPartial) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    leftOut.count() + " keys or other items cannot be loaded; " + NOTHING
                            + "; add --partial to load the others");
        }
        isChecked = true;
    }

    public void load(InputStream in, RingKvClient client) {
        TransferProgress progress = new TransferProgress(options, "loaded");
        LeftOut leftOut = new LeftOut(progress::print, isPartial, isChecked);
        try (InterruptHook ignored =
                new InterruptHook(() -> options.printMessage("interrupted; " + SOME))) {
            SnapshotLoader loader = read(in, client, leftOut, progress);
            progress.end(loader.keys());
            if (loader.expired() > 0) {
                options.printMessage(
                        loader.expired() + " keys had already expired, and are not stored");
            }
        }
        leftOut.finish("all others are loaded");
    }

    private SnapshotLoader read(
            InputStream in,
            @Nullable RingKvClient client,
            LeftOut leftOut,
            TransferProgress progress) {
        SnapshotLoader loader = new SnapshotLoader(
                client,
                options.requestTimeout(),
                SnapshotLoader.BUFFER_BYTES,
                limits,
                leftOut,
                progress::show);
        try {
            loader.load(in);
            if (in.read() >= 0) {
                throw new IOException(
                        "data follows the snapshot, as in an append-only file; write --format=aof");
            }
            return loader;
        } catch (CommandException | IOException e) {
            progress.clearLine();
            throw FailureMessage.abort(e, client == null ? NOTHING : SOME);
        }
    }
}
