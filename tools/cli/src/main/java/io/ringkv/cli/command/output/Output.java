package io.ringkv.cli.command.output;

import org.jspecify.annotations.Nullable;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Standard output that records why a write failed. A closed pipe is not an error, but a full disk is. */
public final class Output extends PrintStream {
    /** Records the cause of a failure, which {@link PrintStream} discards. */
    private static final class ErrorRecordingStream extends FilterOutputStream {
        private @Nullable String lastError;

        ErrorRecordingStream(OutputStream to) {
            super(to);
        }

        @Override
        public void write(byte[] bytes, int from, int count) throws IOException {
            try {
                out.write(bytes, from, count);
            } catch (IOException e) {
                lastError = String.valueOf(e.getMessage());
                throw e;
            }
        }
    }

    private final ErrorRecordingStream recorder;

    private Output(ErrorRecordingStream recorder) {
        super(recorder, false, StandardCharsets.UTF_8);
        this.recorder = recorder;
    }

    public static Output to(OutputStream stream) {
        return new Output(new ErrorRecordingStream(stream));
    }

    /** Whether the reader closed the pipe. False for a stream that does not record its errors. */
    public static boolean isBrokenPipe(PrintStream stream) {
        return stream instanceof Output output && output.isBrokenPipe();
    }

    /**
     * Whether the reader closed the pipe, as in {@code kv ... | head}. The launcher script reports when stdout is a
     * pipe, because the OS error text may be localized. The fallback matches the English texts of Unix and Windows.
     */
    private boolean isBrokenPipe() {
        String lastError = recorder.lastError;
        return lastError != null
                && ("pipe".equals(System.getProperty("kv.stdout"))
                        || lastError.contains("Broken pipe")
                        || lastError.contains("pipe is being closed")
                        // A shell may implement a pipe as a socket pair.
                        || lastError.contains("Connection reset"));
    }
}
