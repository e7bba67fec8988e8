package io.ringkv.runtime.text;

import io.ringkv.protocol.Limits;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads the lines of a text, which end with LF, CR LF or CR. The first line has number 1. */
public final class TextLines implements Closeable {
    /** Enough for the largest value with its key. */
    private static final int LINE_BYTES_MAX =
            Limits.VALUE_BYTES_CEILING + Limits.DEFAULT.lineBytesMax();

    private final InputStream in;
    private final int lineBytesMax;
    private final byte[] buffer = new byte[8 << 10];
    private int at;

    /** -1 at the end of the input. */
    private int end;

    private int number;
    private boolean endedByCr;

    public TextLines(InputStream in) throws IOException {
        this(in, LINE_BYTES_MAX);
    }

    TextLines(InputStream in, int lineBytesMax) throws IOException {
        this.lineBytesMax = lineBytesMax;
        this.in = TextInput.skipBom(in);
    }

    /** Returns all lines of a file. */
    public static List<String> of(Path file) throws IOException {
        return of(Files.newInputStream(file));
    }

    /** Returns all lines of the input, and closes it. */
    public static List<String> of(InputStream in) throws IOException {
        List<String> all = new ArrayList<>();
        try (TextLines lines = new TextLines(in)) {
            for (String line = lines.next(); line != null; line = lines.next()) {
                all.add(line);
            }
        }
        return all;
    }

    /**
     * Returns the next line without its terminator, or null after the last one.
     *
     * @throws NoTextException if the line is not valid text; the lines after it can still be read
     */
    public @Nullable String next() throws IOException {
        byte[] line = nextBytes();
        return line == null ? null : new String(line, StandardCharsets.UTF_8);
    }

    /** Returns the same as {@link #next}, in UTF-8. */
    public byte @Nullable [] nextBytes() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        if (endedByCr && fill() && buffer[at] == '\n') {
            at++;
        }
        endedByCr = false;
        if (!fill()) {
            return null;
        }
        boolean hasEnded = false;
        while (!hasEnded && fill()) {
            int from = at;
            while (at < end && buffer[at] != '\n' && buffer[at] != '\r') {
                at++;
            }
            if (at - from > lineBytesMax - line.size()) {
                throw new IOException("line " + (number + 1) + " is too long: it has more than "
                        + lineBytesMax + " bytes");
            }
            line.write(buffer, from, at - from);
            hasEnded = at < end;
        }
        endedByCr = hasEnded && buffer[at++] == '\r';
        number++;
        byte[] bytes = line.toByteArray();
        String problem = Utf8.problem(bytes);
        if (problem != null) {
            throw new NoTextException(number, problem);
        }
        return bytes;
    }

    /** Reads more if the buffer is used up. Returns false at the end of the input. */
    private boolean fill() throws IOException {
        if (at == end) {
            at = 0;
            end = in.read(buffer);
        }
        return end > 0;
    }

    /** Returns the number of the line that was read last. */
    public int number() {
        return number;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
