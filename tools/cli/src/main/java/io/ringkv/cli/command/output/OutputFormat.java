package io.ringkv.cli.command.output;

/** The formats of a command's output. */
public enum OutputFormat {
    /** An aligned table for users. */
    table,
    /** One JSON document. */
    json,
    /** One JSON document for each row. */
    jsonl,
    /** A header and rows, by RFC 4180. */
    csv,
    /** Only the data: tab-separated cells, or the bytes of a value. */
    raw;

    /** Whether a report is written as rows only, without its summary fields. */
    public boolean isRowsOnly() {
        return this == jsonl || this == csv || this == raw;
    }

    /** Whether the format is machine-readable, so that an empty result needs no explanatory message. */
    public boolean isMachineReadable() {
        return this == json || this == jsonl || this == csv;
    }
}
