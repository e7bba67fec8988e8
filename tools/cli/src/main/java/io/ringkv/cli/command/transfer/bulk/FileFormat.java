package io.ringkv.cli.command.transfer.bulk;

import io.ringkv.options.CommandException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Pattern;

/** The file formats of {@code kv export} and {@code kv load}. */
public enum FileFormat {
    /** One JSON document per key. Binary data is in Base64. */
    jsonl,
    /** A header and rows, by RFC 4180. */
    csv,
    /** A key, a space and its value on each line. */
    lines,
    /** Commands as Redis clients send them. */
    resp,
    /** A snapshot of Redis or Valkey. */
    rdb,
    /** An append-only file of Redis or Valkey, which only {@code kv load} takes. */
    aof;

    private static final int SIGNATURE_BYTES = 10;
    /** The magic numbers of gzip, zstd, xz and zip. None of them is valid text. */
    private static final Pattern COMPRESSED = Pattern.compile(
            "\\x1f\\x8b|\\x28\\xb5\\x2f\\xfd|\\xfd7zXZ|PK\\x03\\x04.\\x00", Pattern.DOTALL);

    /** Returns the format that a file's extension indicates. */
    static FileFormat ofName(String file) {
        int dot = file.lastIndexOf('.');
        String extension = extension(file);
        FileFormat format = ofExtension(extension);
        if (format != null) {
            return format;
        }
        throw CommandException.usage(
                switch (extension) {
                    case ".gz" -> compressed("zcat", file, dot);
                    case ".zst" -> compressed("zstdcat", file, dot);
                    case ".xz" -> compressed("xzcat", file, dot);
                    case ".zip" -> compressed("unzip -p", file, dot);

                    default ->
                        "the name does not tell the format; add --format=jsonl, csv, lines, resp, rdb or aof";
                });
    }

    private static String extension(String file) {
        int dot = file.lastIndexOf('.');
        return dot < 0 ? "" : file.substring(dot).toLowerCase(Locale.ROOT);
    }

    private static @Nullable FileFormat ofExtension(String extension) {
        return switch (extension) {
            case ".csv", ".tsv" -> csv;
            case ".json", ".jsonl", ".ndjson" -> jsonl;
            case ".resp" -> resp;
            case ".aof", ".manifest" -> aof;
            case ".txt" -> lines;
            case ".rdb" -> rdb;
            default -> null;
        };
    }

    private static String compressed(String program, String file, int dot) {
        FileFormat inner = ofExtension(extension(file.substring(0, dot)));
        return "the file is compressed; write: " + program + " " + file + " | kv load - --format="
                + (inner == null ? "FORMAT, which is jsonl, csv, lines, resp, rdb or aof" : inner);
    }

    /** Rejects a compressed file, recognized by its magic number. The stream must support marks. */
    void rejectCompressed(InputStream in) throws IOException {
        in.mark(SIGNATURE_BYTES);
        String start = new String(in.readNBytes(SIGNATURE_BYTES), StandardCharsets.ISO_8859_1);
        in.reset();
        if (COMPRESSED.matcher(start).lookingAt()) {
            throw new IOException(
                    "the file is compressed, or is a spreadsheet; unpack it or save it as " + this
                            + " first");
        }
    }
}
