package io.ringkv.cli.command.output;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.Collection;
import java.util.regex.Pattern;

/** Writes comma-separated values, quoted by RFC 4180, with LF as the line end like all output here. */
public final class Csv {
    private static final Pattern FORMULA =
            Pattern.compile("[=@]|[-+](?![0-9.]*+([eE][-+]?[0-9]++)?$)");

    private Csv() {}

    public static String line(Collection<?> cells) {
        StringWriter text = new StringWriter();
        try {
            write(cells, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /** Writes a line without its line ending, and without copying its cells. */
    public static void write(Collection<?> cells, Writer out) throws IOException {
        String separator = "";
        for (Object cell : cells) {
            out.write(separator);
            writeCell(cell.toString(), out);
            separator = ",";
        }
    }

    private static void writeCell(String cell, Writer out) throws IOException {
        if (cell.indexOf(',') < 0
                && cell.indexOf('"') < 0
                && cell.indexOf('\n') < 0
                && cell.indexOf('\r') < 0) {
            out.write(cell);
            return;
        }
        out.write('"');
        int from = 0;
        for (int quote = cell.indexOf('"'); quote >= 0; quote = cell.indexOf('"', quote + 1)) {
            // The next segment starts with this quote again, which doubles it.
            out.write(cell, from, quote + 1 - from);
            from = quote;
        }
        out.write(cell, from, cell.length() - from);
        out.write('"');
    }

    /** Whether a spreadsheet would execute the cell. */
    public static boolean isFormula(String cell) {
        return FORMULA.matcher(cell).lookingAt();
    }
}
