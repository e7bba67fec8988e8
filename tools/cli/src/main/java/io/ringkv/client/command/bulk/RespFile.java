package io.ringkv.client.command.bulk;

import io.ringkv.protocol.Limits;
import io.ringkv.runtime.text.TextInput;

import org.jspecify.annotations.Nullable;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits a file of Redis commands into the bytes of each command. It is stricter than a server, which accepts any two
 * bytes as a bulk string's terminator, and so would store a value whose length is wrong.
 */
final class RespFile {
    private static final int LINE_BYTES_MAX = 64 << 10;
    private static final int COMMAND_BYTES_MAX = Limits.VALUE_BYTES_CEILING + (1 << 20);
    private static final Pattern HEADER = Pattern.compile("([*$])([0-9]{1,18})\r?\n");

    private final InputStream in;

    RespFile(InputStream in) throws IOException {
        this.in = new BufferedInputStream(TextInput.skipBom(in));
    }

    /** Returns the next command, as an array or an inline command; null after the last one. */
    byte @Nullable [] next() throws IOException {
        String line = line();
        // An append-only file has timestamps in lines that start with #.
        while (!line.isEmpty() && (line.trim().isEmpty() || line.startsWith("#"))) {
            line = line();
        }
        if (line.isEmpty()) {
            return null;
        }
        if (line.strip().indexOf('\r') >= 0) {
            throw new IOException("a line ends with CR alone; lines end with CR LF");
        }
        if (!line.startsWith("*")) {
            return bytes(line.endsWith("\n") ? line : line + "\n");
        }
        ByteArrayOutputStream command = new ByteArrayOutputStream();
        for (long left = header(line, "*", command); left > 0; left--) {
            long length = header(line(), "$", command);
            if (command.size() + length > COMMAND_BYTES_MAX) {
                throw EntryFields.tooLong();
            }
            byte[] string = in.readNBytes((int) length + 2);
            if (string.length < length + 2) {
                throw truncated();
            }
            if (string[string.length - 2] != '\r' || string[string.length - 1] != '\n') {
                throw new IOException("a string of length " + length + " is not followed by CR LF;"
                        + " lengths count bytes, not characters, and lines end with CR LF");
            }
            command.writeBytes(string);
        }
        return command.toByteArray();
    }

    /** Appends a line such as {@code $12} to the command, and returns its number. */
    private static long header(String line, String mark, ByteArrayOutputStream command)
            throws IOException {
        if (!line.endsWith("\n")) {
            throw truncated();
        }
        Matcher header = HEADER.matcher(line);
        if (!header.matches() || !header.group(1).equals(mark)) {
            throw new IOException("expected " + mark + " and a number, but found "
                    + EntryFields.excerpt(line.replaceFirst("\r?\n", "")));
        }
        command.writeBytes(bytes(line));
        return Long.parseLong(header.group(2));
    }

    private static IOException truncated() {
        return new IOException("the file ends in the middle of a command");
    }

    /** Returns a line including its line ending; empty at the end of the file. */
    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next >= 0; next = in.read()) {
            line.append((char) next);
            if (next == '\n') {
                break;
            }
            if (line.length() > LINE_BYTES_MAX) {
                throw new IOException(
                        "a line is too long: it has more than " + LINE_BYTES_MAX + " bytes");
            }
        }
        return line.toString();
    }

    private static byte[] bytes(String line) {
        return line.getBytes(StandardCharsets.ISO_8859_1);
    }
}
