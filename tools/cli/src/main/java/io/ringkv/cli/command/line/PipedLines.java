package io.ringkv.cli.command.line;

import io.ringkv.options.CommandException;
import io.ringkv.runtime.process.FileProblem;
import io.ringkv.runtime.text.TextInput;

import java.io.IOException;
import java.io.InputStream;

/** Runs all lines of an input stream, and reports it if some lines were not run. */
final class PipedLines {
    private static final int CHUNK_BYTES = 64 << 10;

    private final LineRunner runner;
    private final boolean stopOnError;

    PipedLines(LineRunner runner, boolean stopOnError) {
        this.runner = runner;
        this.stopOnError = stopOnError;
    }

    /** Returns the exit code. */
    int run(InputStream input) {
        try {
            InputStream text = TextInput.skipBom(input);
            feed(text);
            if (!runner.abortReason().isEmpty() && (runner.hasMore() || text.available() > 0)) {
                runner.printError("the lines after it were not run: " + runner.abortReason());
            }
        } catch (IOException e) {
            throw CommandException.usage("cannot read lines from standard input: "
                    + FileProblem.why(e) + "; pipe them into kv, or give one with --command");
        }
        finish();
        return runner.exitCode();
    }

    private void feed(InputStream text) throws IOException {
        byte[] chunk = new byte[CHUNK_BYTES];
        int count = text.read(chunk);
        while (count >= 0 && !runner.ended()) {
            runner.feed(chunk, count, stopOnError);
            count = runner.ended() ? -1 : text.read(chunk);
        }
    }

    private void finish() {
        long missing = runner.missingBlockBytes();
        if (missing > 0) {
            runner.fail("the input ended " + (missing == 1 ? "one byte" : missing + " bytes")
                    + " before the end of the block that a line announced, so nothing was "
                    + "written for that line; --length counts bytes, including line ends");
        } else if (!runner.ended()) {
            // The last line may lack a line ending.
            runner.feed(new byte[] {'\n'}, 1, stopOnError);
            if (runner.waitsForBatch()) {
                runner.fail("the input ended before the last request of a BATCH, so nothing was"
                        + " applied for it");
            }
            runner.failIfInTransaction();
        }
    }
}
