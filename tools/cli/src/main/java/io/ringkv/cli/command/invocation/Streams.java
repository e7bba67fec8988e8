package io.ringkv.cli.command.invocation;

import io.ringkv.cli.command.output.Output;

import java.io.BufferedInputStream;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The streams and the environment of a command. Stdout carries only data; messages go to stderr.
 *
 * @param terminal whether both stdin and stdout are a terminal
 */
public record Streams(
        InputStream in,
        PrintStream out,
        PrintStream err,
        boolean terminal,
        Map<String, String> env) {
    private static final String STDOUT_TERMINAL = "terminal";

    /** Whether stdout is a terminal, even if stdin is not. */
    public boolean stdoutIsTerminal() {
        return terminal
                || out instanceof Output && STDOUT_TERMINAL.equals(System.getProperty("kv.stdout"));
    }

    /** Whether stdin is closed or {@code /dev/null}, as under nohup or cron. Reads nothing from it. */
    public boolean hasNoInput() {
        try {
            return in instanceof NoInput
                    || out instanceof Output
                            && Files.isSameFile(Path.of("/dev/stdin"), Path.of("/dev/null"));
        } catch (IOException noSuchDevices) {
            return false;
        }
    }

    /** Writes a line to stderr, after the program's name. */
    public void printMessage(String text) {
        err.print("kv: " + text + "\n");
        err.flush();
    }

    public static Streams ofProcess() {
        return new Streams(
                input(),
                print(FileDescriptor.out),
                print(FileDescriptor.err),
                isTerminal(),
                System.getenv());
    }

    private static InputStream input() {
        boolean closed = System.getProperty("kv.stdin", "").equals("closed");
        return closed
                ? new NoInput("it is closed")
                // Without a buffer, the stream would query its position, which a pipe does not
                // have.
                : new BufferedInputStream(new FileInputStream(FileDescriptor.in));
    }

    private static PrintStream print(FileDescriptor descriptor) {
        return Output.to(new FileOutputStream(descriptor));
    }

    /**
     * Whether both stdin and stdout are a terminal. Newer JDKs have a console even without one, and {@code
     * Console.isTerminal} to tell.
     */
    @SuppressWarnings("SystemConsoleNull")
    private static boolean isTerminal() {
        Console console = System.console();
        if (console == null) {
            return false;
        }
        try {
            return (boolean) Console.class.getMethod("isTerminal").invoke(console);
        } catch (ReflectiveOperationException e) {
            return true;
        }
    }
}
