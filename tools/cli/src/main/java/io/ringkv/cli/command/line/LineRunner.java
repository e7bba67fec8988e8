package io.ringkv.cli.command.line;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.invocation.FailureMessage;
import io.ringkv.cli.command.invocation.Streams;
import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.client.KvException;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.codec.RequestDecoder;

import org.jspecify.annotations.Nullable;

import java.io.PrintStream;

/**
 * Runs input lines from any source: subcommands of {@code kv}, text protocol lines with their data blocks, comments and
 * {@code exit}. Stops at the end of the input, or when the output pipe is closed.
 */
final class LineRunner {
    private final LineExecutor executor;
    private final LineCommands commands;
    private final boolean numbered;
    private final LineBuffer buffer = new LineBuffer();
    private RequestDecoder decoder = decoder();
    private @Nullable AnnouncedBlocks pendingBlocks;
    /** The number of the line that is being executed. */
    private long lineNumber;

    private boolean ended;
    private String abortReason = "";

    private boolean encodingWarningShown;
    /** Whether a user is typing the lines. The shell continues after an error that would abort a script. */
    private boolean interactive;

    LineRunner(
            ClusterClient cluster,
            Streams streams,
            OutputFormat format,
            LineSource source,
            Commands kv) {
        numbered = source.numbered();
        executor = new LineExecutor(
                cluster, streams, format, source.prompter(), this::errorPrefix, kv);
        commands = new LineCommands(kv, streams, source, this::errorPrefix, executor);
    }

    private String errorPrefix() {
        return numbered ? "line " + lineNumber + ": " : "";
    }

    private static RequestDecoder decoder() {
        return AnnouncedBlocks.decoder(
                Limits.DEFAULT.withValueBytesMax(Limits.VALUE_BYTES_CEILING));
    }

    /** Runs every complete line, and returns the exit code. */
    int run(byte[] input) {
        feed(input, input.length, true);
        if (waitsForBlock()) {
            executor.fail(
                    ExitCode.USAGE,
                    "the line announces a block, which a single line cannot carry;"
                            + " pipe it into kv instead");
        }
        if (waitsForBatch()) {
            executor.fail(
                    ExitCode.USAGE,
                    "BATCH needs its requests on the next lines; pipe them into kv, or use: kv batch");
        }
        failIfInTransaction();
        return executor.exitCode();
    }

    boolean isInTransaction() {
        return executor.isInTransaction();
    }

    /** Reports an error if the input ended between {@code MULTI} and {@code EXEC}. */
    void failIfInTransaction() {
        if (executor.isInTransaction()) {
            fail(
                    "the input ended before the EXEC of a MULTI, so nothing of that transaction was applied");
        }
    }

    /**
     * Runs one line of the shell. Returns false if the line announced a block that has not arrived.
     *
     * @param pipedToProgram whether the output is piped to a program, which gets only the bytes of a value, and no message
     *     that it could mistake for a value
     */
    boolean runLine(byte[] line, PrintStream to, boolean pipedToProgram) {
        executor.startInteractiveLine(to, pipedToProgram);
        interactive = true;
        feed(line, line.length, false);
        return !waitsForBlock();
    }

    /** Whether a line announced a block that has not arrived yet. */
    boolean waitsForBlock() {
        return pendingBlocks != null && !ended;
    }

    /** Whether a BATCH still needs more requests. */
    boolean waitsForBatch() {
        return decoder.isInBatch() && !ended;
    }

    /**
     * Returns the number of missing bytes of an announced block; 0 if there is no block, or only its line ending is
     * missing.
     */
    long missingBlockBytes() {
        return pendingBlocks == null || ended ? 0 : pendingBlocks.missing();
    }

    /** Drops the announced block, so that the next input is a new line. */
    void cancelBlock() {
        decoder = decoder();
        buffer.clear();
        pendingBlocks = null;
    }

    /** Returns the key of the last line, if that line had a key and got a reply. */
    @Nullable
    String lastKey() {
        return executor.lastKey();
    }

    /** Returns the exit code so far. */
    int exitCode() {
        return executor.exitCode();
    }

    boolean ended() {
        return ended;
    }

    /** Returns why the remaining lines cannot run; empty if they can. */
    String abortReason() {
        return executor.abortsScript(interactive) ? "no server can be reached" : abortReason;
    }

    /** Whether unread input remains after the last executed line. */
    boolean hasMore() {
        return buffer.unread().isReadable();
    }

    /** Reports a usage error in the current line, or in the input after it. */
    void fail(String text) {
        executor.fail(ExitCode.USAGE, text);
    }

    void printError(String text) {
        executor.printError(text);
    }

    /** Appends the bytes to the input, and runs every complete line. */
    void feed(byte[] input, int count, boolean stopOnError) {
        buffer.add(input, count);
        while (!ended && advanceAndCountLines()) {
            // Stops when the reader has closed the pipe, as SIGPIPE would.
            ended |= stopOnError && executor.exitCode() != 0 || executor.isPipeClosed();
        }
        executor.flush();
    }

    private boolean advanceAndCountLines() {
        lineNumber = pendingBlocks == null ? buffer.lineNumber() : lineNumber;
        int from = buffer.unread().readerIndex();
        boolean advanced = advance();
        buffer.countLinesFrom(from);
        return advanced;
    }

    /** Handles the next line, or more of its blocks. Returns false if more bytes are needed. */
    private boolean advance() {
        if (pendingBlocks != null || decoder.isInBatch()) {
            return advanceProtocol(null);
        }
        byte[] line = buffer.line();
        if (buffer.tooLong(line)) {
            refuseTooLong(line == null ? ByteBufUtil.getBytes(buffer.unread()) : line);
            return true;
        }
        if (line == null || !isHandledByClient(line)) {
            return line != null && advanceProtocol(line);
        }
        buffer.skipLine();
        runInClient(line);
        return true;
    }

    /** Whether the client handles the line itself: a blank line, a comment, {@code exit} or a subcommand. */
    private boolean isHandledByClient(byte[] line) {
        return ScriptLine.isIgnored(line)
                || ScriptLine.isExit(line)
                || commands.isSubcommand(line, ScriptLine.lengthWithoutLineEnding(line));
    }

    /** @param line the part of the line that has arrived */
    private void refuseTooLong(byte[] line) {
        buffer.skipLine();
        if (!ScriptLine.isIgnored(line)) {
            fail("the line is longer than " + Limits.DEFAULT.lineBytesMax() + " bytes, the "
                    + "limit of a line; nothing was done for it. Put a long value from a file: "
                    + "put KEY @FILE");
            abortOnUnknownBlockLength(line);
        }
    }

    /** @param line null if the error was found in the line's blocks */
    private void abortOnUnknownBlockLength(byte @Nullable [] line) {
        // The shell continues, because its user sees the effect on the next line.
        if (!interactive && (line == null || ScriptLine.mayAnnounceBlock(line))) {
            abortReason = "it announces a block of unknown length, so the start of the next line "
                    + "is unknown";
            ended = true;
        }
    }

    private void runInClient(byte[] line) {
        String encodingProblem =
                ScriptLine.isIgnored(line) ? null : ScriptLine.encodingProblem(line);
        if (encodingProblem != null) {
            fail(encodingProblem + "; nothing was done for it");
        } else if (ScriptLine.isExit(line)) {
            ended |= executor.exit(ScriptLine.exitStatus(line));
        } else if (!ScriptLine.isIgnored(line)) {
            try {
                executor.recordExitCode(commands.run(
                        line,
                        ScriptLine.lengthWithoutLineEnding(line),
                        executor.out(),
                        executor.toTerminal()));
            } catch (KvException | CommandException e) {
                executor.fail(ExitCode.of(e), FailureMessage.text(e));
            }
            ended |= executor.abortsScript(interactive);
        }
    }

    /** @param line null while the line's blocks or the requests of a BATCH are being read */
    private boolean advanceProtocol(byte @Nullable [] line) {
        AnnouncedBlocks blocks = pendingBlocks;
        ByteBuf unread = buffer.unread();
        int before = unread.readableBytes();
        Inbound found = decoder.next(unread);
        if (found == null) {
            if (blocks == null && line != null && !decoder.isInBatch()) {
                blocks = AnnouncedBlocks.of(line);
                blocks.received(-line.length);
                pendingBlocks = blocks;
            }
            if (blocks != null) {
                blocks.received(before - unread.readableBytes());
            }
            return false;
        }
        pendingBlocks = null;
        if (found instanceof Request request) {
            warnAboutEncoding(line);
            executor.execute(request);
            ended |= executor.quit() || executor.abortsScript(interactive);
        } else if (found instanceof Refusal refusal) {
            if (unread.readableBytes() == before) {
                buffer.skipLine();
            }
            reportRefusal(refusal, line);
        }
        return true;
    }

    /**
     * Warns about invalid UTF-8 only once, because a file usually has one encoding throughout. The bytes may be
     * intended, so the line still runs.
     */
    private void warnAboutEncoding(byte @Nullable [] line) {
        String encodingProblem = line == null || !numbered || encodingWarningShown
                ? null
                : ScriptLine.encodingProblem(line);
        if (encodingProblem != null) {
            encodingWarningShown = true;
            executor.printError(
                    encodingProblem + ", unless you mean these bytes: they are taken unchanged, "
                            + "here and in the lines after it");
        }
    }

    /** @param line null if the error was found in the line's blocks */
    private void reportRefusal(Refusal refusal, byte @Nullable [] line) {
        String encodingProblem = line == null ? null : ScriptLine.encodingProblem(line);
        if (encodingProblem == null) {
            executor.reportRefusal(refusal.reply(), line == null ? "" : ScriptLine.firstWord(line));
        } else {
            fail(encodingProblem);
        }
        if (refusal.closes() && interactive) {
            cancelBlock();
        } else if (refusal.closes()) {
            // There is no connection to close here, and the next line may be valid.
            decoder = decoder();
            abortOnUnknownBlockLength(line);
        }
    }
}
