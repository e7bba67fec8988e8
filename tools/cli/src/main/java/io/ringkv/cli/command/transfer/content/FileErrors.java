package io.ringkv.cli.command.transfer.content;

import io.ringkv.cli.command.output.TerminalEscaper;
import io.ringkv.protocol.Limits;

import java.io.IOException;

/** Parts of the messages about a file that cannot be loaded. */
public final class FileErrors {
    private static final int SHOWN_CHARS_MAX = 60;

    private FileErrors() {}

    /** Truncates and escapes a text from the file. */
    public static String excerpt(String text) {
        return TerminalEscaper.key(
                text.length() > SHOWN_CHARS_MAX
                        ? text.substring(0, SHOWN_CHARS_MAX) + "..."
                        : text);
    }

    public static IOException tooLong() {
        return new IOException("the entry is too long: a value has at most "
                + (Limits.VALUE_BYTES_CEILING >> 20) + " MiB");
    }
}
