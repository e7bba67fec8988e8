package io.ringkv.cli.shell;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** The destination of one line's output: the terminal, a pager, or a program. */
public final class LineOutput implements AutoCloseable {
    /** This exit code needs no message, because the user pressed Ctrl-C. */
    private static final int SIGINT_EXIT_CODE = 130;

    private final PrintStream stream;

    /** Runs after all output is written. */
    private final Runnable finisher;

    private LineOutput(PrintStream stream, Runnable finisher) {
        this.stream = stream;
        this.finisher = finisher;
    }

    static LineOutput plain(OutputStream terminal) {
        PrintStream stream = print(terminal);
        return new LineOutput(stream, stream::flush);
    }

    static LineOutput paged(Pager pager) {
        PrintStream stream = print(pager);
        return new LineOutput(stream, () -> {
            stream.flush();
            pager.finish();
        });
    }

    /**
     * Pipes the output to a program.
     *
     * @param warn receives a message if the program fails, because the program itself may print none
     * @throws IOException if the program cannot be started
     */
    public static LineOutput toProgram(String command, Consumer<String> warn) throws IOException {
        Process program = Program.start(command);
        PrintStream stream = print(program.getOutputStream());
        return new LineOutput(stream, () -> {
            // The program may have exited early; its unread input is discarded.
            stream.close();
            int exitCode = Program.await(program);
            if (exitCode != 0 && exitCode != SIGINT_EXIT_CODE) {
                warn.accept("'" + command + "' failed with exit code " + exitCode);
            }
        });
    }

    private static PrintStream print(OutputStream to) {
        return new PrintStream(to, false, StandardCharsets.UTF_8);
    }

    public PrintStream stream() {
        return stream;
    }

    /** Waits until the pager or program has finished. */
    @Override
    public void close() {
        finisher.run();
    }
}
