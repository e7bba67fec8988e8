package io.ringkv.cli.command.transfer.redis.live;

import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.invocation.FailureMessage;
import io.ringkv.cli.command.output.ProgressLine;
import io.ringkv.cli.command.transfer.content.Window;
import io.ringkv.client.KvException;
import io.ringkv.options.CommandException;
import io.ringkv.runtime.process.DaemonThreads;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Leads a live move from its snapshot to the moment when the writers have stopped and all their writes are applied. */
public final class Cutover {
    public static final String COMPARES_ALL = "the final comparison reads every key";

    /** Without a terminal, each status is a line of its own. */
    private static final int POLLS_PER_LINE = 20;

    /** The writers count as stopped if Redis takes no write for this many polls. */
    private static final int QUIET_POLLS = 4;

    /** With a larger lag, the comparison would slow down the stream, and find many keys that differ only for now. */
    private static final long SMALL_LAG_BYTES = 1 << 20;

    private final CommonOptions options;
    private final ProgressLine line;
    private final Replicas replicas;
    private final StreamChanges changes;
    private Supplier<String> status = this::lag;
    private long polls;
    private boolean isRequested;

    public Cutover(
            CommonOptions options, ProgressLine line, Replicas replicas, StreamChanges changes) {
        this.options = options;
        this.line = line;
        this.replicas = replicas;
        this.changes = changes;
    }

    public void awaitSnapshots(LongSupplier keys) throws InterruptedException {
        status = () -> String.format(Locale.ROOT, "snapshot: %,d keys", keys.getAsLong());
        while (!replicas.haveSnapshots()) {
            poll();
        }
        status = this::lag;
    }

    /** Returns once all that Redis had when the user pressed Enter is applied. */
    public void awaitEnter() throws IOException, InterruptedException {
        if (!isRequested) {
            print(
                    "when the lag is small, stop every program that writes to Redis, and press Enter");
        }
        while (!isEnterPressed()) {
            poll();
        }
        catchUp();
    }

    public void catchUp() throws InterruptedException {
        List<Long> offsets = replicas.offsets();
        while (replicas.lagBehind(offsets) > 0) {
            poll();
        }
    }

    /** Like {@link #awaitEnter}, and compares both sides meanwhile. Returns whether only the unverified keys can differ. */
    public boolean compareUntilEnter(LiveComparison comparison)
            throws IOException, InterruptedException {
        print("comparing both sides; your programs can go on writing to Redis");
        while (replicas.lag() > SMALL_LAG_BYTES && !isEnterPressed()) {
            poll();
        }
        CompletableFuture<Boolean> isComplete = CompletableFuture.supplyAsync(
                () -> run(comparison),
                work -> DaemonThreads.create("comparison", work).start());
        try {
            status = () -> String.format(
                    Locale.ROOT, "%s; compared %,d keys", lag(), comparison.compared());
            while (!comparison.hasComparedAll() && !isComplete.isDone()) {
                poll();
            }
            status = () -> isComplete.isDone()
                    ? lag()
                    : String.format(
                            Locale.ROOT,
                            "%s; %,d keys left to compare",
                            lag(),
                            comparison.keysLeft());
            awaitEnter();
        } finally {
            comparison.stop();
        }
        long writes = changes.clientWrites();
        for (int i = 0; i < QUIET_POLLS || !isComplete.isDone(); i++) {
            poll();
        }
        catchUp();
        if (!Window.await(isComplete)) {
            return false;
        }
        String gap =
                changes.clientWrites() > writes ? "a program still writes to Redis" : changes.gap();
        if (!gap.isEmpty()) {
            print(gap + "; " + COMPARES_ALL);
        }
        return gap.isEmpty();
    }

    /** A failure costs only time at the cutover, so the move goes on. */
    private boolean run(LiveComparison comparison) {
        try {
            comparison.run();
            return true;
        } catch (CommandException | KvException e) {
            print(FailureMessage.text(e) + "; " + COMPARES_ALL);
            return false;
        }
    }

    private void poll() throws InterruptedException {
        replicas.poll();
        if (options.context().prompter().isInteractive() || ++polls % POLLS_PER_LINE == 0) {
            line.show(status.get());
        }
    }

    private String lag() {
        return String.format(Locale.ROOT, "lag: %,d bytes", replicas.lag());
    }

    private boolean isEnterPressed() throws IOException {
        isRequested = isRequested
                || options.streams().in().available() > 0
                        && options.streams().in().read() >= 0;
        return isRequested;
    }

    private void print(String message) {
        line.end();
        options.printMessage(message);
    }
}
