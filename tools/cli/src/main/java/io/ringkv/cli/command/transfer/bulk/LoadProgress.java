package io.ringkv.cli.command.transfer.bulk;

import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.invocation.TransferProgress;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** Tracks and displays the progress of a load. The shutdown hook reads it from another thread. */
final class LoadProgress {
    private final CommonOptions options;
    private final boolean countsCommands;
    private final long skipped;
    private final TransferProgress transfer;
    private final Set<String> warned = new HashSet<>();
    private final AtomicLong done = new AtomicLong();
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong resumable = new AtomicLong();
    private long keys;
    private long expired;
    private long refused;

    /**
     * @param countsCommands whether the file has commands, and not entries
     * @param skipped entries at the start that are not written
     */
    LoadProgress(CommonOptions options, boolean countsCommands, long skipped) {
        this.options = options;
        this.countsCommands = countsCommands;
        this.skipped = skipped;
        this.transfer =
                new TransferProgress(options, "loaded", countsCommands ? "commands" : "keys");
    }

    /** Returns the number of entries or commands that are written or skipped. */
    long done() {
        return done.get();
    }

    /** Records that everything up to this command is executed. */
    void done(long number) {
        done.set(number);
        transfer.show(number);
    }

    /**
     * Records that the next entry is written or skipped.
     *
     * @param endsKey whether it has completed the write of a key
     * @param isResumable whether a load may start after it; parts of a list would be appended twice
     */
    void entryDone(boolean endsKey, boolean isResumable) {
        long number = done.incrementAndGet();
        if (isResumable) {
            resumable.set(number);
        }
        keys += endsKey ? 1 : 0;
        transfer.show(keys);
    }

    /** Returns the highest number of entries that a later load may skip. */
    long resumable() {
        return resumable.get();
    }

    /** @param untilMs the expiry that the request sets; {@link Long#MAX_VALUE} for none */
    void sending(long untilMs) {
        sent.incrementAndGet();
        if (untilMs <= System.currentTimeMillis()) {
            expired++;
        }
    }

    void warnOnce(String warning) {
        if (warned.add(warning)) {
            transfer.print(warning);
        }
    }

    void end() {
        transfer.end(countsCommands ? done() : keys - expired);
        if (expired > 0) {
            options.printMessage(expired + " keys had already expired, and are not stored");
        }
        if (refused > 0) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    "the " + refused
                            + (countsCommands
                                    ? " command(s) named above have failed; all others are executed"
                                    : " key(s) named above are not loaded; all others are"));
        }
    }

    /** Names an entry or a command that the cluster has refused. Throws if the error is not about that, as from a full cluster. */
    void refused(long number, int exitCode, String problem) {
        if (exitCode != ExitCode.REJECTED) {
            throw failure(number, exitCode, problem);
        }
        refused++;
        transfer.print((countsCommands ? "command " : "entry ") + number + ": " + problem);
    }

    /** Returns the exception that aborts the load at an entry or command. */
    CommandException failure(long number, int exitCode, String problem) {
        transfer.clearLine();
        return new CommandException(
                exitCode,
                (countsCommands ? "command " : "entry ") + number + ": " + problem + "; "
                        + resumeHint());
    }

    /**
     * Describes what was written and how to resume. Requests are pipelined, so some after the first unfinished one may
     * be written too.
     */
    String resumeHint() {
        long finished = countsCommands ? done() : resumable();
        if (sent.get() == 0) {
            return "nothing is written";
        }
        if (countsCommands) {
            return "the first " + finished + " commands are executed, and maybe later ones";
        }
        String written = finished == 0
                ? "some entries may be written"
                : "entries up to number " + finished + " are written"
                        + (sent.get() > finished - skipped ? ", and maybe later ones" : "");
        return written + "; resume with --skip " + finished;
    }
}
