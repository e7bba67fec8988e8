package io.ringkv.cli.command.transfer.content;

import io.ringkv.protocol.Limits;
import io.ringkv.redis.wire.InlineCommand;
import io.ringkv.redis.wire.RespProtocolException;
import io.ringkv.redis.wire.RespValue;
import io.ringkv.runtime.text.TextInput;

import org.jspecify.annotations.Nullable;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits a file of Redis commands into the bytes of each command. It is stricter than a server, which accepts any two
 * bytes as a bulk string's terminator, and so would store a value whose length is wrong.
 */
public final class RespFile {
    private static final int LINE_BYTES_MAX = 64 << 10;
    private static final int COMMAND_BYTES_MAX = Limits.VALUE_BYTES_CEILING + (1 << 20);
    private static final Pattern HEADER = Pattern.compile("([*$])([0-9]{1,18})\r?\n");

    private final InputStream in;

    public RespFile(InputStream in) throws IOException {
        this.in = new BufferedInputStream(TextInput.skipBom(in));
    }

    /** Returns the next command, as an array or an inline command; null after the last one. */
    public byte @Nullable [] next() throws IOException {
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
                throw FileErrors.tooLong();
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

    /** Returns the words of a command that {@link #next} has returned. */
    public static List<byte[]> words(byte[] command) throws IOException {
        List<byte[]> words = command[0] == '*'
                ? RespValue.parse(command).elements().stream()
                        .map(RespValue::bytes)
                        .toList()
                : inlineWords(command);
        if (words.isEmpty()) {
            throw new IOException("a command is empty");
        }
        return words;
    }

    /** Splits a line by the quoting rules of Redis. */
    public static List<byte[]> inlineWords(byte[] line) throws IOException {
        try {
            return InlineCommand.words(line);
        } catch (RespProtocolException e) {
            throw new IOException(e.getMessage(), e);
        }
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
                    + FileErrors.excerpt(line.replaceFirst("\r?\n", "")));
        }
        command.writeBytes(bytes(line));
        return Long.parseLong(header.group(2));
    }

    private static IOException truncated() {
        return new EOFException("the file ends in the middle of a command");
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
