package io.ringkv.cli.shell;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;

/** Buffers output until it exceeds the screen, and then starts a pager for it. Shorter output is printed at the end. */
final class Pager extends OutputStream {
    private final OutputStream screen;
    private final int rowsMax;
    private final int columns;
    private final String command;
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private int rows;
    private int column;
    private @Nullable Process program;

    Pager(OutputStream screen, int rowsMax, int columns, String command) {
        this.screen = screen;
        this.rowsMax = rowsMax;
        this.columns = Math.max(1, columns);
        this.command = command;
    }

    /** Returns the pager's command; empty if there is none, or the user wants none. */
    static String command(Map<String, String> env) {
        String wanted = env.get("PAGER");
        if (wanted != null && (wanted.isBlank() || wanted.equals("cat"))) {
            return "";
        }
        if (wanted != null && !isMissing(wanted.strip().split("\\s+", 2)[0], env)) {
            return wanted;
        }
        for (String dir : env.getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
            if (!dir.isEmpty() && Files.isExecutable(Path.of(dir, "less"))) {
                // These options keep the screen contents, and make less exit if everything fits.
                return env.containsKey("LESS") ? "less" : "less -FRX";
            }
        }
        return "";
    }

    /** Whether the program certainly does not exist. False for any other text that a shell might accept. */
    private static boolean isMissing(String program, Map<String, String> env) {
        if (!program.matches("[A-Za-z0-9._+/-]+") || File.separatorChar == '\\') {
            return false;
        }
        if (program.contains("/")) {
            return !Files.isExecutable(Path.of(program));
        }
        String path = env.get("PATH");
        return path != null
                && Arrays.stream(path.split(File.pathSeparator, -1))
                        .noneMatch(dir -> Files.isExecutable(Path.of(dir, program)));
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
        if (program != null) {
            program.getOutputStream().write(bytes, from, count);
            return;
        }
        buffer.write(bytes, from, count);
        for (int i = from; i < from + count; i++) {
            column = bytes[i] == '\n' ? 0 : column + 1;
            if (column == 0 || column % columns == 0) {
                rows++;
            }
        }
        if (rows > rowsMax) {
            program = Program.start(command);
            buffer.writeTo(program.getOutputStream());
            buffer.reset();
        }
    }

    /** Prints the buffered output, or waits until the user has quit the pager. */
    void finish() {
        try {
            if (program == null) {
                buffer.writeTo(screen);
                screen.flush();
            } else {
                program.getOutputStream().close();
            }
        } catch (IOException e) {
            // The user quit the pager early, and needs no more output.
        }
        if (program != null) {
            Program.await(program);
        }
    }
}
