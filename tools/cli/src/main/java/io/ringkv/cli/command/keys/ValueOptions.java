package io.ringkv.cli.command.keys;

import io.ringkv.options.CommandException;
import io.ringkv.protocol.Limits;
import io.ringkv.runtime.process.FileProblem;
import io.ringkv.runtime.text.TextLines;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/** Reads a value from the command line, stdin or a file, either raw or encoded as hex or Base64. */
public final class ValueOptions {
    private static final int CHUNK_BYTES = 1 << 20;

    /** The command that uses this mixin; error messages name it. */
    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    @ArgGroup
    private Encoding encoding = new Encoding();

    /** The encoding of the value, if it has one. */
    static final class Encoding {
        @Option(names = "--hex", description = "The value is written in hexadecimal digits.")
        private boolean hex;

        @Option(names = "--b64", description = "The value is written in Base64.")
        private boolean base64;
    }

    private String name() {
        return command == null ? "put" : command.name();
    }

    /** @param source the VALUE argument of {@code kv put}, or the TEXT of {@code kv append} */
    public byte[] bytes(String source, InputStream stdin) {
        byte[] rawBytes = rawBytes(source, stdin);
        if (!encoding.hex && !encoding.base64) {
            return rawBytes;
        }
        try {
            String text = String.join("", TextLines.of(new ByteArrayInputStream(rawBytes)))
                    .replaceAll("[\\s\\p{Z}]", "");
            return encoding.hex
                    ? HexFormat.of().parseHex(text)
                    : Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw CommandException.usage((encoding.hex
                            ? "the value is not hexadecimal: --hex takes pairs of the "
                                    + "digits 0-9 and a-f, such as 00ff"
                            : "the value is not Base64: --b64 takes A-Z a-z 0-9 + / "
                                    + "with = at the end, such as aGVsbG8=")
                    + "; nothing was written");
        } catch (IOException e) {
            throw CommandException.usage(
                    "the value is not text, which " + (encoding.hex ? "--hex" : "--b64")
                            + " needs: " + FileProblem.why(e) + "; nothing was written");
        }
    }

    private String protocolVerbHint() {
        return name().toUpperCase(Locale.ROOT) + " in capitals in the shell";
    }

    private byte[] rawBytes(String source, InputStream stdin) {
        try {
            if (source.equals("-")) {
                return readLimited(stdin);
            }
            if (source.equals("@")) {
                throw CommandException.usage(
                        "@ needs the name of a file; nothing was written. Write @FILE; to store "
                                + "a bare @, pipe it into kv " + name() + " KEY -, or use "
                                + protocolVerbHint());
            }
            return source.startsWith("@")
                    ? file(Path.of(source.substring(1)))
                    : source.getBytes(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw unreadable(source, FileProblem.why(e));
        } catch (InvalidPathException e) {
            throw unreadable(source, "it is not a path: " + e.getReason());
        }
    }

    private static byte[] file(Path path) throws IOException {
        // A size of 0 may mean unknown, as for devices and generated files such as those in /proc.
        long size = Files.isRegularFile(path) ? Files.size(path) : 0;
        if (size > Limits.VALUE_BYTES_CEILING) {
            throw tooLarge();
        }
        // For an unreadable file, this call reports the reason.
        if (size > 0 || !Files.isReadable(path) || Files.isDirectory(path)) {
            return Files.readAllBytes(path);
        }
        // Files.newInputStream and an unbuffered FileInputStream query their position, which fails
        // on a pipe.
        try (InputStream in = new BufferedInputStream(new FileInputStream(path.toFile()))) {
            return readLimited(in);
        }
    }

    /** Reads in chunks, so that an oversized value is rejected before the chunks are joined. */
    private static byte[] readLimited(InputStream in) throws IOException {
        List<byte[]> chunks = new ArrayList<>();
        int length = 0;
        byte[] chunk;
        do {
            chunk = in.readNBytes(CHUNK_BYTES);
            chunks.add(chunk);
            length += chunk.length;
            if (length > Limits.VALUE_BYTES_CEILING) {
                throw tooLarge();
            }
            // A short chunk is the last. Do not read on: a terminal delivers more input after EOF.
        } while (chunk.length == CHUNK_BYTES);
        return chunks.size() == 1 ? chunks.get(0) : joined(chunks, length);
    }

    private static byte[] joined(List<byte[]> chunks, int length) {
        ByteBuffer all = ByteBuffer.allocate(length);
        chunks.forEach(all::put);
        return all.array();
    }

    private static CommandException tooLarge() {
        return CommandException.usage(
                "the value is larger than " + Limits.VALUE_BYTES_CEILING + " bytes, the limit "
                        + "of every server; nothing was written. Divide it among several keys");
    }

    private CommandException unreadable(String source, String why) {
        boolean stdin = source.equals("-");
        return CommandException.usage("cannot read the value from "
                + (stdin ? "standard input" : source.substring(1))
                + ": " + why + "; nothing was written. "
                + (stdin
                        ? "Pipe the value into kv; to store a bare -, use " + protocolVerbHint()
                        : "Check the path; to store a value that begins with @, pipe it "
                                + "into kv " + name() + " KEY -, or use "
                                + protocolVerbHint()));
    }
}
