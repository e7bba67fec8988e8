package io.ringkv.cli.command.cluster;

import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.invocation.FailureMessage;
import io.ringkv.cli.command.invocation.InterruptHook;
import io.ringkv.cli.command.output.ProgressLine;
import io.ringkv.client.KvException;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;

import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Polls until a cluster operation is done, and shows its progress. Interrupting the wait does not cancel the operation,
 * and the user is told so.
 */
public final class ProgressWaiter {
    /** The first polls are frequent, because small moves finish quickly. */
    private static final long PAUSE_MILLIS_MIN = 100;

    private static final long PAUSE_MILLIS_MAX = 1_000;

    /** After this many polls without progress, the progress line warns that it is slow. */
    private static final int STALLED_POLLS_MAX = 15;

    /** The progress at one poll. */
    public interface Progress {
        /** Returns the progress as one line of text. */
        String text();

        long remaining();
    }

    private final CommonOptions options;
    private final String detachMessage;
    private final ProgressLine line;

    /** @param detachMessage the message for an interrupted wait: the operation continues, and how to cancel it */
    public ProgressWaiter(CommonOptions options, String detachMessage) {
        this.options = options;
        this.detachMessage = detachMessage;
        this.line = new ProgressLine(options.streams().err(), options.context().stdoutIsTerminal());
    }

    /** Polls until the condition holds, and returns the last progress. */
    public <T extends Progress> T until(Supplier<T> poll, Predicate<T> done) {
        try (InterruptHook ignored = new InterruptHook(this::printDetachMessage)) {
            long pause = PAUSE_MILLIS_MIN;
            int stalledPolls = 0;
            T progress = poll.get();
            while (!done.test(progress)) {
                line.show(progress.text()
                        + (stalledPolls < STALLED_POLLS_MAX ? "" : "; slow: see kv status"));
                Thread.sleep(pause);
                pause = Math.min(2 * pause, PAUSE_MILLIS_MAX);
                long before = progress.remaining();
                progress = poll.get();
                stalledPolls = progress.remaining() == before ? stalledPolls + 1 : 0;
            }
            return progress;
        } catch (KvException | CommandException e) {
            throw FailureMessage.abort(e, detachMessage);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException(ExitCode.INTERRUPTED, "interrupted; " + detachMessage);
        } finally {
            line.end();
        }
    }

    private void printDetachMessage() {
        line.end();
        options.printMessage(detachMessage);
    }
}
