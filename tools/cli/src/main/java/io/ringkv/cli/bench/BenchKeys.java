package io.ringkv.cli.bench;

import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.invocation.TransferProgress;
import io.ringkv.cli.command.output.ProgressLine;
import io.ringkv.cli.command.transfer.content.Window;
import io.ringkv.client.KvException;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.WriteOptions;
import io.ringkv.client.Written;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * The keys of one run. Their prefix has a random part, so that a run never touches other keys. They are written before
 * the run, because reading an absent key is cheaper than reading a value.
 */
final class BenchKeys {
    /** The options that identify the cluster, user and database. */
    private static final List<String> CONNECTION_OPTIONS =
            List.of("--server=", "--user=", "--password-file=", "--database=", "--tls");

    /** A lower bound on a healthy cluster's delete rate, used to compute the timeout. */
    private static final int DELETES_PER_SECOND = 3_000;

    private static final int DELETION_SECONDS_MIN = 20;
    private static final int DELETION_SECONDS_MAX = 300;

    private final CommonOptions options;
    private final RingKvClient client;
    private final String prefix;
    private final NumberedKeys keys;
    private long written;

    BenchKeys(CommonOptions options, RingKvClient client, int count) {
        this.options = options;
        this.client = client;
        this.prefix =
                String.format(Locale.ROOT, "kv-bench:%08x:", new SplittableRandom().nextInt());
        this.keys = NumberedKeys.of(prefix, count);
    }

    String prefix() {
        return prefix;
    }

    NumberedKeys keys() {
        return keys;
    }

    /**
     * Checks the permission to delete by deleting the still empty prefix, so that a run fails before it writes any
     * keys.
     */
    void checkDeletePermission() {
        try {
            Window.await(client.deleteAll(prefix, options.requestTimeout()));
        } catch (KvException e) {
            throw new CommandException(
                    ExitCode.of(e),
                    e.getMessage()
                            + "; a run deletes its keys at the end; use --keep to skip that");
        }
    }

    void write(Values values) {
        TransferProgress transfer = new TransferProgress(options, "wrote");
        Window<Written> window = new Window<>(result -> {
            if (Thread.currentThread().isInterrupted()) {
                throw new CommandException(ExitCode.INTERRUPTED, "interrupted");
            }
            written++;
            transfer.show(written);
        });
        SplittableRandom random = new SplittableRandom();
        WriteOptions writeOptions = WriteOptions.DEFAULT.withTimeout(options.requestTimeout());
        try {
            for (int i = 0; i < keys.size(); i++) {
                ByteBuffer value = ByteBuffer.allocate(values.bytes(random));
                values.append(value.capacity(), random, value);
                window.add(client.put(keys.key(i), value.array(), writeOptions), value.capacity());
            }
            window.finish();
        } catch (CommandException | KvException e) {
            transfer.clearLine();
            throw e;
        }
        transfer.end(written);
    }

    /** Deletes the keys. If that fails, prints the command that deletes them. */
    void delete() {
        ProgressLine line = new ProgressLine(options.streams().err(), true);
        if (options.context().prompter().isInteractive()) {
            line.show("deleting the keys of this run");
        }
        try {
            int seconds = DELETION_SECONDS_MIN + keys.size() / DELETES_PER_SECOND;
            Duration timeout = Duration.ofSeconds(Math.min(seconds, DELETION_SECONDS_MAX));
            Window.await(client.deleteAll(prefix, timeout));
            line.end();
        } catch (KvException e) {
            line.end();
            printDeleteHint(e.getMessage() + "; the keys of this run are still there");
        }
    }

    /** Keeps the keys, and prints the command that deletes them. */
    void keep() {
        if (written > 0) {
            printDeleteHint("the keys of this run were not deleted");
        }
    }

    private void printDeleteHint(String why) {
        String connectionArguments = options.toArguments().stream()
                .filter(word -> CONNECTION_OPTIONS.stream().anyMatch(word::startsWith))
                .map(word -> " " + word)
                .collect(Collectors.joining());
        options.printMessage(
                why + ". To delete them: kv delete-all " + prefix + " --yes" + connectionArguments);
    }
}
