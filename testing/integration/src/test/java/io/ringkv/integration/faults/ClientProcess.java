package io.ringkv.integration.faults;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.Tool;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A client in its own process. It reports its progress in lines of the form {@code WORD NUMBER}, and exits when its
 * stdin closes.
 */
final class ClientProcess implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(120);

    private final Path dir;
    private final Path outputFile;
    private final Process process;

    ClientProcess(Class<?> main, String... arguments) throws IOException {
        this(javaCommand(main, arguments));
    }

    static List<String> javaCommand(Class<?> main, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
        command.addAll(Arrays.asList(arguments));
        return command;
    }

    ClientProcess(List<String> command) throws IOException {
        dir = Files.createTempDirectory("ringkv-client");
        outputFile = dir.resolve("said");
        process = Tool.builder(dir, command)
                .redirectErrorStream(true)
                .redirectOutput(outputFile.toFile())
                .start();
    }

    /** Returns the number in the last line with this word; 0 if there is no such line yet. */
    long last(String word) throws IOException {
        return Files.readAllLines(outputFile).stream()
                .filter(line -> line.matches(word + " \\d+"))
                .mapToLong(line -> Long.parseLong(line.substring(word.length() + 1)))
                .reduce(0, (before, after) -> after);
    }

    void awaitAtLeast(String word, long number) throws IOException {
        boolean reached =
                Await.holdsWithin(TIMEOUT, () -> last(word) >= number || !process.isAlive());
        if (!reached || last(word) < number) {
            throw new AssertionError("no \"" + word + " " + number + "\" from a client "
                    + (process.isAlive() ? "that is still running" : "that has exited")
                    + "; its output: "
                    + Files.readString(outputFile));
        }
    }

    String output() throws IOException {
        return Files.readString(outputFile);
    }

    void pause() {
        Tool.signal(dir, "-STOP", process);
    }

    void resume() {
        Tool.signal(dir, "-CONT", process);
    }

    /** Closes the client's stdin, and waits until the client has finished its requests and exited. */
    void awaitEnd() throws IOException, InterruptedException {
        process.getOutputStream().close();
        if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
            throw new AssertionError(
                    "a client did not exit cleanly: " + Files.readString(outputFile));
        }
    }

    @Override
    public void close() throws IOException {
        List<ProcessHandle> workers = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        workers.forEach(ProcessHandle::destroyForcibly);
        Tool.delete(dir);
    }
}
