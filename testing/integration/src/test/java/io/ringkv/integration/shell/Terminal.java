package io.ringkv.integration.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.Tool;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a command in a pseudo-terminal, types into it, and waits for its output. */
final class Terminal implements AutoCloseable {
    private static final Path SCRIPT = Path.of("/usr/bin/script");

    private final Path screen;
    private final Process process;
    private final OutputStream keys;
    private int searchFrom;

    /** @param dir the working directory, which also holds the file with the output */
    Terminal(Path dir, String command) throws IOException {
        assertThat(SCRIPT).as("the script command, of Debian's bsdutils").isExecutable();
        screen = Files.createTempFile(dir, "screen", "");
        // With a pipe as its input, script cannot know the terminal size. The shell must exec the
        // command, or it would receive each Ctrl-C itself.
        String sized = "stty cols 100 rows 30; exec " + Tool.INTERRUPTIBLE + " " + command;
        ProcessBuilder builder =
                Tool.builder(dir, List.of(SCRIPT.toString(), "-qec", sized, "/dev/null"));
        builder.environment().put("SHELL", "/bin/sh");
        builder.environment().put("TERM", "xterm");
        builder.environment().put("PAGER", "cat");
        process = builder.redirectErrorStream(true)
                .redirectOutput(screen.toFile())
                .start();
        keys = process.getOutputStream();
    }

    /** Returns everything that was written to the terminal. */
    String raw() throws IOException {
        return new String(Files.readAllBytes(screen), StandardCharsets.UTF_8);
    }

    /** Returns the output without colours and cursor movements. */
    String screen() throws IOException {
        return raw().replaceAll("\u001b(\\[[0-9;?$]*[a-zA-Z]|[=>])", "");
    }

    /** Counts the accepted lines: the line editor turns bracketed paste off after each. */
    int linesAccepted() throws IOException {
        return raw().split("\u001b\\[\\?2004l", -1).length - 1;
    }

    Terminal type(String text) throws IOException {
        keys.write(text.getBytes(StandardCharsets.UTF_8));
        keys.flush();
        return this;
    }

    /** Waits until the text appears after the previous match. */
    Terminal expect(String text) throws IOException {
        boolean found =
                Await.holdsWithin(Tool.TIMEOUT, () -> screen().indexOf(text, searchFrom) >= 0);
        assertThat(found).as("%s on the screen: %s", text, screen()).isTrue();
        searchFrom = screen().indexOf(text, searchFrom) + text.length();
        return this;
    }

    int exitCode() throws InterruptedException {
        assertThat(process.waitFor(20, TimeUnit.SECONDS)).isTrue();
        return process.exitValue();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
