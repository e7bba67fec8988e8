package io.ringkv.cli.command.line;

import io.ringkv.cli.command.admin.RemoveCommand;
import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.help.Help;
import io.ringkv.cli.command.invocation.Confirmation;
import io.ringkv.cli.command.invocation.FailureMessage;
import io.ringkv.cli.command.invocation.Prompter;
import io.ringkv.cli.command.invocation.Streams;
import io.ringkv.cli.command.keys.MessageFeed;
import io.ringkv.cli.command.output.Output;
import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.cli.command.output.ReplyWriter;
import io.ringkv.cli.command.output.TerminalEscaper;
import io.ringkv.client.KvException;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import java.io.PrintStream;
import java.util.List;
import java.util.function.Supplier;

/**
 * Executes the request of one text protocol line: sends it to a server that handles its verb, and prints the reply in
 * the protocol's format. A value is printed as its bytes and a newline. Errors go to stderr, and the first error
 * determines the exit code.
 */
final class LineExecutor {
    /** A no-break space in UTF-8, as it appears when each byte of the line is read as one character. */
    private static final String NO_BREAK_SPACE = "\u00C2\u00A0";

    private final ClusterClient cluster;
    private final Streams streams;
    private final OutputFormat format;
    private final Prompter prompter;
    private final Supplier<String> errorPrefix;
    private final Commands commands;
    private final RedisLines redis;
    private PrintStream out;
    private ReplyWriter writer;
    private @Nullable String lastKey;
    private int exitCode;
    private boolean unreachable;
    private boolean quit;
    /** Whether the output goes to a terminal. */
    private boolean toTerminal;

    private boolean interactive;

    /**
     * Whether a program reads the output. A program must not mistake a message for a value; a user at the terminal sees
     * stdout and stderr anyway.
     */
    private boolean toProgram = true;

    /** @param errorPrefix returns the prefix for error messages, which identifies the line */
    LineExecutor(
            ClusterClient cluster,
            Streams streams,
            OutputFormat format,
            Prompter prompter,
            Supplier<String> errorPrefix,
            Commands commands) {
        this.cluster = cluster;
        this.format = format;
        this.prompter = prompter;
        this.errorPrefix = errorPrefix;
        this.commands = commands;
        this.redis = new RedisLines(cluster);
        this.out = streams.out();
        this.toTerminal = streams.stdoutIsTerminal();
        this.writer = new ReplyWriter(out, toTerminal);
        this.streams = streams;
    }

    /** Resets the state for a line typed in the shell. Earlier lines do not affect its exit code. */
    void startInteractiveLine(PrintStream to, boolean pipedToProgram) {
        out = to;
        toTerminal = !pipedToProgram;
        writer = new ReplyWriter(to, toTerminal);
        toProgram = pipedToProgram;
        interactive = true;
        exitCode = 0;
        unreachable = false;
        lastKey = null;
    }

    boolean toTerminal() {
        return toTerminal;
    }

    PrintStream out() {
        return out;
    }

    void flush() {
        out.flush();
    }

    /** Whether the reader of the output closed the pipe. */
    boolean isPipeClosed() {
        return Output.isBrokenPipe(out);
    }

    int exitCode() {
        return exitCode;
    }

    /** Returns the key of the last line, if that line had a key and got a reply. */
    @Nullable
    String lastKey() {
        return lastKey;
    }

    boolean isInTransaction() {
        return redis.isInTransaction();
    }

    int database() {
        return cluster.database();
    }

    boolean quit() {
        return quit;
    }

    /** Whether to skip the rest of a script because no server is reachable, so that each line would only time out. */
    boolean abortsScript(boolean atPrompt) {
        return unreachable && !atPrompt;
    }

    /** Records the exit code of a command, unless an earlier one has failed. */
    int recordExitCode(int code) {
        exitCode = exitCode == 0 ? code : exitCode;
        return code;
    }

    /**
     * Handles {@code exit [CODE]}; without a code, the current exit code is kept. Returns false for a malformed code,
     * in which case reading continues.
     */
    boolean exit(String status) {
        if (!status.matches("[0-9]{0,3}") || !status.isEmpty() && Integer.parseInt(status) > 255) {
            fail(
                    ExitCode.USAGE,
                    "'exit " + status + "' has no exit code; write exit, or exit with a number"
                            + " from 0 to 255");
            return false;
        }
        exitCode = status.isEmpty() ? exitCode : Integer.parseInt(status);
        return true;
    }

    /** Executes a request, prints the reply, and returns the exit code. */
    int execute(Request request) {
        try {
            return dispatch(request);
        } catch (KvException | CommandException e) {
            unreachable |= e instanceof KvException && ExitCode.of(e) == ExitCode.CANNOT_CONNECT;
            return fail(ExitCode.of(e), FailureMessage.text(e));
        }
    }

    private int dispatch(Request request) {
        switch (request.verb()) {
            case QUIT -> quit = true;
            case HELP ->
                out.print(
                        request.arguments().isEmpty() ? Help.all() : Help.of(request.argument(0)));
            case HELLO, SUBSCRIBE_VIEW, AUTH -> {
                return fail(
                        ExitCode.USAGE,
                        request.verb() + " is a connection-level verb; kv sends it automatically");
            }
            case CALL -> {
                List<byte[]> subscription = redis.subscription(request);
                if (subscription == null) {
                    return print(request, redis.run(request));
                }
                new MessageFeed(out, formatFor(true), toTerminal, this::printError)
                        .run(cluster, subscription);
            }
            case FOLLOW -> {
                return fail(
                        ExitCode.USAGE, "FOLLOW needs a connection of its own; write: kv follow");
            }
            default -> {
                if (request.verb().role() == Verb.Role.NODE) {
                    return fail(ExitCode.USAGE, request.verb() + " is for nodes only; see: help");
                }
                Request command = redis.commandFor(request);
                if (command != null) {
                    return redis.isInTransaction()
                            ? print(command, redis.run(command))
                            : print(request, redis.watch(command));
                }
                confirm(request);
                int code = print(request, cluster.sendWithFallback(request.withTag(null)));
                lastKey = request.arguments().isEmpty() || !request.hasKey()
                        ? null
                        : request.argument(0);
                return code;
            }
        }
        return ExitCode.OK;
    }

    /** Asks for confirmation of an irreversible request that was typed in the shell. */
    private void confirm(Request request) {
        if (interactive && request.verb() == Verb.ACCEPT_LOSS) {
            new Confirmation(prompter)
                    .promptIfInteractive(
                            "slots that lost their majority continue with the remaining stores; "
                                    + "writes that only the lost stores had are gone",
                            "nothing was changed");
        } else if (interactive && request.verb() == Verb.REMOVE_NODE && !request.has(Option.PLAN)) {
            RemoveCommand.confirm(prompter, request.argument(0), request.has(Option.FORCE));
        } else if (interactive && request.verb() == Verb.ACKNOWLEDGE_LOSS) {
            new Confirmation(prompter)
                    .promptIfInteractive(
                            "the notice of the possible loss will be cleared",
                            "the notice was not cleared");
        }
    }

    private int print(Request request, Reply reply) {
        int code = ExitCode.of(reply);
        if (reply.isError()) {
            return fail(code, reply.text() + " (" + reply.errorCode() + ")");
        }
        boolean noValue = request.verb() == Verb.GET && reply.status() == Status.NOT_FOUND;
        if (toProgram && noValue && !format.isMachineReadable()) {
            return fail(code, "there is no " + TerminalEscaper.key(request.argument(0)));
        }
        writer.write(
                request,
                reply.withTag(request.tag()),
                formatFor(reply.status() == Status.VALUE || request.verb() == Verb.CALL));
        return recordExitCode(code);
    }

    /** A program that the shell pipes a value to gets only its bytes. */
    private OutputFormat formatFor(boolean isValue) {
        boolean isRaw = interactive && toProgram && isValue && format == OutputFormat.table;
        return isRaw ? OutputFormat.raw : format;
    }

    /**
     * Reports a text protocol line that the decoder rejected.
     *
     * @param word the first word of the line
     */
    void reportRefusal(@Nullable Reply refusal, String word) {
        if (refusal == null) {
            fail(ExitCode.USAGE, "this is not a text protocol request");
            return;
        }
        // A verb that this build does not support is still valid syntax, so it is not a usage
        // error.
        boolean unsupported = refusal.isError(ErrorCode.UNSUPPORTED);
        fail(unsupported ? ExitCode.REJECTED : ExitCode.USAGE, refusal.text() + hintFor(word));
    }

    /** Returns a hint for a line whose first word is not a verb. */
    private String hintFor(String word) {
        if (word.contains(NO_BREAK_SPACE)) {
            return "; the line has no-break spaces, as in text copied from a web page: type "
                    + "plain spaces";
        }
        boolean command = Verb.named(word) == null && commands.byName().containsKey(word);
        return command ? "; did you mean the command: kv " + word : "";
    }

    int fail(int code, String text) {
        redis.failTransaction();
        printError(text);
        return recordExitCode(code);
    }

    /** Prints a message to stderr, with the prefix that identifies the line. */
    void printError(String text) {
        out.flush();
        streams.printMessage(errorPrefix.get() + text);
    }
}
