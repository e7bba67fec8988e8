package io.ringkv.cli.command.invocation;

import io.ringkv.cli.command.output.ProgressLine;
import io.ringkv.runtime.process.ToolProcess;

import java.util.Locale;

/** Shows how many keys have been transferred, and how fast. */
public final class TransferProgress {
    private static final long UPDATE_INTERVAL_NANOS = 500_000_000L;
    private static final long LOG_INTERVAL_NANOS = 5_000_000_000L;
    private static final boolean IS_LOGGED = Boolean.getBoolean(ToolProcess.LOG_PROGRESS_PROPERTY);

    private final CommonOptions options;
    private final String verb;
    private final String unit;
    private final ProgressLine line;
    private final long began = System.nanoTime();
    private long shownAt = began;

    /** @param verb a past-tense verb, such as {@code loaded} */
    public TransferProgress(CommonOptions options, String verb) {
        this(options, verb, "keys");
    }

    /** @param unit what is counted */
    public TransferProgress(CommonOptions options, String verb, String unit) {
        this.unit = unit;
        this.options = options;
        this.verb = verb;
        this.line = new ProgressLine(options.streams().err(), true);
    }

    /** Shows progress in an interactive session, and in the log of a server that runs this command. */
    public void show(long keys) {
        long now = System.nanoTime();
        if (IS_LOGGED && now - shownAt > LOG_INTERVAL_NANOS) {
            shownAt = now;
            options.printMessage(text(keys, now));
        } else if (now - shownAt > UPDATE_INTERVAL_NANOS
                && options.context().prompter().isInteractive()) {
            shownAt = now;
            line.show(text(keys, now));
        }
    }

    public void end(long keys) {
        line.end();
        options.printMessage(text(keys, System.nanoTime()));
    }

    /** Prints a message on a line of its own. */
    public void print(String message) {
        line.end();
        options.printMessage(message);
    }

    public void clearLine() {
        line.end();
    }

    private String text(long keys, long now) {
        double seconds = Math.max(0.001, (now - began) / 1e9);
        return String.format(
                Locale.ROOT,
                "%s %,d %s in %.1f s, %,.0f a second",
                verb,
                keys,
                unit,
                seconds,
                keys / seconds);
    }
}
