package io.ringkv.client.command.line;


import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.ringkv.client.KvException;
import io.ringkv.client.command.cluster.Cluster;
import io.ringkv.client.command.invocation.CommandException;
import io.ringkv.client.command.invocation.ExitCode;
import io.ringkv.client.command.invocation.FailureMessage;
import io.ringkv.client.command.invocation.Streams;
import io.ringkv.client.command.output.OutputFormat;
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
    private final LineAnswers answers;
    private final LineCommands commands;
    private final boolean numbered;
    private final ScriptBytes bytes = new ScriptBytes();
    private RequestDecoder decoder = decoder();
    private @Nullable AnnouncedBlocks awaited;
    /** The number of the line that is being executed. */
    private long lineNumber;

    private boolean ended;
    private String whyNotOn = "";

    private boolean foreignLettersSaid;
    /** Whether a user is typing the lines. The shell continues after an error that would abort a script. */
    private boolean typed;

    LineRunner(
            Cluster cluster, Streams streams, OutputFormat format, LineSource source, Commands kv) {
        numbered = source.numbered();
        answers = new LineAnswers(cluster, streams, format, source.person(), this::place, kv);
        commands = new LineCommands(kv, streams, source, this::place, answers::answer);
    }

    private String place() {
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
            answers.fail(
                    ExitCode.USAGE,
                    "the line announces a block, which a single line cannot carry;"
                            + " pipe it into kv instead");
        }
        if (waitsForBatch()) {
            answers.fail(
                    ExitCode.USAGE,
                    "BATCH needs its requests on the next lines; pipe them into kv, or use: kv batch");
        }
        failIfInTransaction();
        return answers.exitCode();
    }

    /** Reports an error if the input ended between {@code MULTI} and {@code EXEC}. */
    void failIfInTransaction() {
        if (answers.isInTransaction()) {
            fail("the input ended before the EXEC of a MULTI, so nothing of that transaction was applied");
        }
    }

    /**
     * Runs one line of the shell. Returns false if the line announced a block that has not arrived.
     *
     * @param program whether the output is piped to a program, which gets only the bytes of a value, and no message
     *     that it could mistake for a value
     */
    boolean runLine(byte[] line, PrintStream to, boolean program) {
        answers.typedLine(to, program);
        typed = true;
        feed(line, line.length, false);
        return !waitsForBlock();
    }

    /** Whether a line announced a block that has not arrived yet. */
    boolean waitsForBlock() {
        return awaited != null && !ended;
    }

    /** Whether a BATCH still needs more requests. */
    boolean waitsForBatch() {
        return decoder.gathersBatch() && !ended;
    }

    /**
     * Returns the number of missing bytes of an announced block; 0 if there is no block, or only its line ending is
     * missing.
     */
    long missing() {
        AnnouncedBlocks blocks = awaited;
        return blocks == null || ended ? 0 : blocks.missing();
    }

    /** Drops the announced block, so that the next input is a new line. */
    void forgetBlock() {
        decoder = decoder();
        bytes.clear();
        awaited = null;
    }

    /** Returns the key of the last line, if that line had a key and got a reply. */
    @Nullable
    String lastKey() {
        return answers.lastKey();
    }

    /** Returns the exit code so far. */
    int exitCode() {
        return answers.exitCode();
    }

    boolean ended() {
        return ended;
    }

    /** Returns why the remaining lines cannot run; empty if they can. */
    String whyNotOn() {
        return answers.endsScript(typed) ? "no server can be reached" : whyNotOn;
    }

    /** Whether unread input remains after the last executed line. */
    boolean hasMore() {
        return bytes.unread().isReadable();
    }

    /** Reports a usage error in the current line, or in the input after it. */
    void fail(String text) {
        answers.fail(ExitCode.USAGE, text);
    }

    void say(String text) {
        answers.say(text);
    }

    /** Appends the bytes to the input, and runs every complete line. */
    void feed(byte[] input, int count, boolean stopOnError) {
        bytes.add(input, count);
        while (!ended && advanceCounted()) {
            // Stops when the reader has closed the pipe, as SIGPIPE would.
            ended |= stopOnError && answers.exitCode() != 0 || answers.readerLeft();
        }
        answers.flush();
    }

    private boolean advanceCounted() {
        lineNumber = awaited == null ? bytes.lineNumber() : lineNumber;
        int from = bytes.unread().readerIndex();
        boolean advanced = advance();
        bytes.countFrom(from);
        return advanced;
    }

    /** Handles the next line, or more of its blocks. Returns false if more bytes are needed. */
    private boolean advance() {
        if (awaited != null || decoder.gathersBatch()) {
            return advanceProtocol(null);
        }
        byte[] line = bytes.line();
        if (bytes.tooLong(line)) {
            refuseTooLong(line == null ? ByteBufUtil.getBytes(bytes.unread()) : line);
            return true;
        }
        if (line == null || !isOurs(line)) {
            return line != null && advanceProtocol(line);
        }
        bytes.skipLine();
        runOurs(line);
        return true;
    }

    /** Whether the client handles the line itself: a blank line, a comment, {@code exit} or a subcommand. */
    private boolean isOurs(byte[] line) {
        return ScriptLine.isIgnored(line)
                || ScriptLine.isExit(line)
                || commands.claims(line, ScriptLine.lengthWithoutEnd(line));
    }

    /** @param line the part of the line that has arrived */
    private void refuseTooLong(byte[] line) {
        bytes.skipLine();
        if (!ScriptLine.isIgnored(line)) {
            fail("the line is longer than " + Limits.DEFAULT.lineBytesMax() + " bytes, the "
                    + "limit of a line; nothing was done for it. Put a long value from a file: "
                    + "put KEY @FILE");
            endAtUnknownBlock(line);
        }
    }

    /** @param line null if the error was found in the line's blocks */
    private void endAtUnknownBlock(byte @Nullable [] line) {
        // The shell continues, because its user sees the effect on the next line.
        if (!typed && (line == null || ScriptLine.announces(line))) {
            whyNotOn = "it announces a block of unknown length, so the start of the next line "
                    + "is unknown";
            ended = true;
        }
    }

    private void runOurs(byte[] line) {
        String foreign = ScriptLine.isIgnored(line) ? null : ScriptLine.foreignLetters(line);
        if (foreign != null) {
            fail(foreign + "; nothing was done for it");
        } else if (ScriptLine.isExit(line)) {
            ended |= answers.exit(ScriptLine.exitStatus(line));
        } else if (!ScriptLine.isIgnored(line)) {
            try {
                answers.note(commands.run(
                        line, ScriptLine.lengthWithoutEnd(line), answers.out(), answers.screen()));
            } catch (KvException | CommandException e) {
                answers.fail(ExitCode.of(e), FailureMessage.text(e));
            }
            ended |= answers.endsScript(typed);
        }
    }

    /** @param line null while the line's blocks or the requests of a BATCH are being read */
    private boolean advanceProtocol(byte @Nullable [] line) {
        AnnouncedBlocks blocks = awaited;
        ByteBuf unread = bytes.unread();
        int before = unread.readableBytes();
        Inbound found = decoder.next(unread);
        if (found == null) {
            if (blocks == null && line != null && !decoder.gathersBatch()) {
                blocks = AnnouncedBlocks.of(line);
                blocks.received(-line.length);
                awaited = blocks;
            }
            if (blocks != null) {
                blocks.received(before - unread.readableBytes());
            }
            return false;
        }
        awaited = null;
        if (found instanceof Request request) {
            noteForeignLetters(line);
            answers.answer(request);
            ended |= answers.quit() || answers.endsScript(typed);
        } else if (found instanceof Refusal refusal) {
            if (unread.readableBytes() == before) {
                bytes.skipLine();
            }
            refuse(refusal, line);
        }
        return true;
    }

    /**
     * Warns about invalid UTF-8 only once, because a file usually has one encoding throughout. The bytes may be
     * intended, so the line still runs.
     */
    private void noteForeignLetters(byte @Nullable [] line) {
        String foreign = line == null || !numbered || foreignLettersSaid
                ? null
                : ScriptLine.foreignLetters(line);
        if (foreign != null) {
            foreignLettersSaid = true;
            answers.say(foreign + ", unless you mean these bytes: they are taken unchanged, "
                    + "here and in the lines after it");
        }
    }

    /** @param line null if the error was found in the line's blocks */
    private void refuse(Refusal refusal, byte @Nullable [] line) {
        String foreign = line == null ? null : ScriptLine.foreignLetters(line);
        if (foreign == null) {
            answers.refuse(refusal.reply(), line == null ? "" : ScriptLine.firstWord(line));
        } else {
            fail(foreign);
        }
        if (refusal.closes() && typed) {
            forgetBlock();
        } else if (refusal.closes()) {
            // There is no connection to close here, and the next line may be valid.
            decoder = decoder();
            endAtUnknownBlock(line);
        }
    }
}
