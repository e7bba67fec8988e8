package io.ringkv.cli.command.transfer.bulk;

import io.ringkv.cli.command.output.Csv;
import io.ringkv.cli.command.output.Json;
import io.ringkv.cli.command.output.TerminalEscaper;
import io.ringkv.cli.command.transfer.content.KeyCalls;
import io.ringkv.cli.command.transfer.content.KeyWriter;
import io.ringkv.cli.command.transfer.content.PartRequests;
import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.record.Row;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.runtime.text.Utf8;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Writes keys and their values in one of the text formats. */
public final class EntryWriter implements KeyWriter {
    static final String KEY = "key";
    static final String VALUE = "value";
    /** When the key expires, in milliseconds since 1970. */
    static final String UNTIL = "until-ms";

    static final String TYPE = "type";
    static final String PART = "part";
    static final String MORE = "more";
    static final String COMMANDS = "redis-commands";

    static final String ENCODING = "encoding";
    static final String BASE64 = "b64";

    /** The names of the columns. */
    static final String CSV_HEADER = Csv.line(List.of(KEY, VALUE, UNTIL, ENCODING));

    private static final byte[] NO_VALUE = {};

    private final FileFormat format;
    private final PrintStream out;
    private final Writer text;
    private final boolean toTerminal;
    private long formulaRows;
    private boolean mayDropExpiries;
    private long lostExpiries;

    /**
     * @param isNewFile whether the output is a new file, rather than a resumed export
     * @param toTerminal whether the output goes to a terminal
     */
    public EntryWriter(FileFormat format, PrintStream out, boolean isNewFile, boolean toTerminal) {
        this.format = format;
        this.out = out;
        this.text = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
        this.toTerminal = toTerminal;
        if (isNewFile && format == FileFormat.csv) {
            out.print(CSV_HEADER + "\n");
        }
    }

    @Override
    public void requireCollections(byte[] key, ValueType type) {
        if (format == FileFormat.csv || format == FileFormat.lines) {
            boolean isString = type == ValueType.STRING;
            throw new CommandException(
                    ExitCode.REJECTED,
                    TerminalEscaper.key(utf8(key)) + " is a " + type.typeName()
                            + (isString ? " above --max-value-bytes" : "") + ", which --format="
                            + format
                            + " cannot hold; the export is incomplete. Use --format=jsonl or resp"
                            + (isString ? "" : ", or add --type=string"));
        }
    }

    /** Writes a part of a collection, and flushes the output. */
    @Override
    public void write(CollectionPart part) {
        requireCollections(part.key(), part.type());
        if (format == FileFormat.resp) {
            commands(part);
            return;
        }
        Map<String, Object> document = new LinkedHashMap<>();
        document.put(KEY, Json.bytes(part.key()));
        document.put(TYPE, part.type().typeName());
        if (part.expiryMs() != Row.NEVER) {
            document.put(UNTIL, part.expiryMs());
        }
        if (!part.isFirst() || part.more()) {
            document.put(PART, part.number());
            document.put(MORE, part.more());
        }
        document.put(
                COMMANDS,
                part.commands().stream()
                        .map(words -> words.stream().map(Json::bytes).toList())
                        .toList());
        try {
            Json.write(document, text);
            text.write('\n');
            text.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes strings, and flushes the output. */
    @Override
    public void write(List<ListedKey> page) {
        try {
            for (ListedKey entry : page) {
                byte[] value = Objects.requireNonNullElse(entry.value(), NO_VALUE);
                switch (format) {
                    case jsonl -> json(entry.key(), value, entry.expiryMs());
                    case csv ->
                        csv(
                                escapeForTerminal(entry.key()),
                                escapeForTerminal(value),
                                entry.expiryMs());
                    case lines -> line(entry.key(), value, entry.expiryMs());
                    case resp -> set(entry.key(), value, entry.expiryMs());
                    case rdb, aof ->
                        throw new IllegalArgumentException(format + " is no format of entries");
                }
            }
            text.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lets the format {@code lines} take keys that expire. */
    void allowDroppingExpiries() {
        mayDropExpiries = true;
    }

    /** Returns a warning about the entries written so far, if any is needed. */
    Optional<String> warning() {
        if (formulaRows > 0) {
            return Optional.of(
                    formulaRows + " rows have a cell that starts with =, +, - or @, which a"
                            + " spreadsheet executes as a formula; import their columns as text");
        }
        return lostExpiries == 0
                ? Optional.empty()
                : Optional.of(
                        lostExpiries
                                + " keys have an expiry, which this format leaves out; use --format=jsonl to keep it");
    }

    private byte[] escapeForTerminal(byte[] bytes) {
        return TerminalEscaper.escapeIf(toTerminal, bytes);
    }

    private void json(byte[] key, byte[] value, long expiryMs) throws IOException {
        Map<String, Object> document = new LinkedHashMap<>();
        document.put(KEY, Json.bytes(key));
        document.put(VALUE, Json.bytes(value));
        if (expiryMs != Row.NEVER) {
            document.put(UNTIL, expiryMs);
        }
        Json.write(document, text);
        text.write('\n');
    }

    private void csv(byte[] key, byte[] value, long expiryMs) throws IOException {
        List<String> cells = csvCells(key, value, expiryMs);
        if (Csv.isFormula(cells.get(0)) || Csv.isFormula(cells.get(1))) {
            formulaRows++;
        }
        Csv.write(cells, text);
        text.write('\n');
    }

    static List<String> csvCells(byte[] key, byte[] value, long expiryMs) {
        String until = expiryMs == Row.NEVER ? "" : Long.toString(expiryMs);
        Base64.Encoder base64 = Base64.getEncoder();
        // A row whose cells are all empty would be skipped.
        return key.length + value.length > 0 && Utf8.isValid(key) && Utf8.isValid(value)
                ? List.of(utf8(key), utf8(value), until, "")
                : List.of(base64.encodeToString(key), base64.encodeToString(value), until, BASE64);
    }

    private static String utf8(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private void line(byte[] key, byte[] value, long expiryMs) {
        if (!LineEntries.canHold(key, value)) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    TerminalEscaper.key(utf8(key))
                            + " has an empty key, a space in the key, a line end, or bytes that are not text, and cannot be"
                            + " loaded from a line; the export is incomplete. Use --format=jsonl");
        }
        if (expiryMs != Row.NEVER) {
            if (!mayDropExpiries) {
                throw new CommandException(
                        ExitCode.REJECTED,
                        TerminalEscaper.key(utf8(key))
                                + " has an expiry, which a line cannot hold; the export is incomplete. Use --format=jsonl, or add --partial");
            }
            lostExpiries++;
        }
        out.writeBytes(escapeForTerminal(key));
        out.write(' ');
        out.writeBytes(escapeForTerminal(value));
        out.write('\n');
    }

    private void set(byte[] key, byte[] value, long expiryMs) {
        command(
                expiryMs == Row.NEVER
                        ? KeyCalls.words("SET", key, value)
                        : KeyCalls.words("SET", key, value, "PXAT", expiryMs));
    }

    private void commands(CollectionPart part) {
        if (part.isFirst()) {
            command(KeyCalls.words("DEL", part.key()));
        }
        PartRequests.commands(part).forEach(this::command);
        if (part.setsExpiry()) {
            command(KeyCalls.words("PEXPIREAT", part.key(), part.expiryMs()));
        }
        out.flush();
    }

    void command(List<byte[]> words) {
        out.print("*" + words.size() + "\r\n");
        words.forEach(word -> bulk(escapeForTerminal(word)));
    }

    private void bulk(byte[] bytes) {
        out.print("$" + bytes.length + "\r\n");
        out.writeBytes(bytes);
        out.print("\r\n");
    }
}
