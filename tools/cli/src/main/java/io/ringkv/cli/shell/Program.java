package io.ringkv.cli.shell;

import java.io.File;
import java.io.IOException;
import java.util.List;

/** Runs a program that reads a command's output. The program's own output goes to the terminal. */
final class Program {
    private Program() {}

    static Process start(String command) throws IOException {
        boolean windows = File.separatorChar == '\\';
        List<String> words =
                windows ? List.of("cmd", "/c", command) : List.of("/bin/sh", "-c", command);
        return new ProcessBuilder(words)
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /**
     * Waits until the program exits. Ctrl-C also reaches the program, which decides how to react: a pager keeps
     * running.
     */
    static int await(Process program) {
        return program.onExit().join().exitValue();
    }
}
