package io.ringkv.cli.command.transfer.bulk;

import io.ringkv.cli.command.output.Csv;
import io.ringkv.cli.command.output.Json;
import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.cli.command.output.TerminalEscaper;
import io.ringkv.client.core.ChangeSubscriber;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.record.ValueType;

import org.jspecify.annotations.Nullable;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Writes the events of the change feed, one per line. */
final class ChangeWriter {
    private static final String EVENT = "event";
    private static final String SLOTS = "slots";

    private final OutputFormat format;
    private final PrintStream out;
    private final boolean toTerminal;

    ChangeWriter(OutputFormat format, PrintStream out, boolean toTerminal) {
        this.toTerminal = toTerminal;
        this.format = format;
        this.out = out;
        if (format == OutputFormat.csv) {
            out.print(EVENT + "," + EntryWriter.CSV_HEADER + "\n");
        }
    }

    /** Writes a gap event: deletes may have been missed, and the current keys of these slots follow. */
    void gap(Push push) {
        String slots = String.valueOf(push.field(SLOTS));
        switch (format) {
            case table -> out.print("GAP in slots " + slots + "\n");
            case csv -> out.print(Csv.line(List.of("gap", "", slots, "", "")) + "\n");
            case json, jsonl -> {
                Map<String, Object> document = new LinkedHashMap<>();
                document.put(EVENT, "gap");
                document.put(SLOTS, slots);
                out.print(Json.write(document) + "\n");
            }
            case raw -> {
                // Raw output has only keys.
            }
        }
    }

    void change(Push push) {
        byte[] key = ChangeSubscriber.key(push);
        byte[] value = push.block();
        ValueType collection = ChangeSubscriber.collectionType(push);
        String event = collection == null ? push.event().toLowerCase(Locale.ROOT) : "collection";
        switch (format) {
            case table ->
                out.print(event.toUpperCase(Locale.ROOT) + " " + displayText(key)
                        + (collection == null ? "" : " " + collection.typeName())
                        + (value == null ? "" : " " + displayText(value)) + "\n");
            case raw -> {
                out.writeBytes(TerminalEscaper.escapeIf(toTerminal, key));
                out.print("\n");
            }
            case csv -> {
                List<String> cells = EntryWriter.csvCells(
                        TerminalEscaper.escapeIf(toTerminal, key),
                        TerminalEscaper.escapeIf(toTerminal, value == null ? new byte[0] : value),
                        push.longField(EntryWriter.UNTIL, Row.NEVER));
                out.print(event + "," + Csv.line(cells) + "\n");
            }
            case json, jsonl -> out.print(json(event, key, value, push) + "\n");
        }
    }

    private static String json(String event, byte[] key, byte @Nullable [] value, Push push) {
        Map<String, Object> document = new LinkedHashMap<>();
        document.put(EVENT, event);
        document.put(EntryWriter.KEY, Json.bytes(key));
        if (value != null) {
            document.put(EntryWriter.VALUE, Json.bytes(value));
        }
        ValueType collection = ChangeSubscriber.collectionType(push);
        if (collection != null) {
            document.put(EntryWriter.TYPE, collection.typeName());
        }
        long until = push.longField(EntryWriter.UNTIL, Row.NEVER);
        if (until != Row.NEVER) {
            document.put(EntryWriter.UNTIL, until);
        }
        document.put("version", String.valueOf(push.field("v")));
        return Json.write(document);
    }

    private static String displayText(byte[] bytes) {
        return TerminalEscaper.key(new String(bytes, StandardCharsets.UTF_8));
    }
}
