package io.ringkv.cli.command.transfer.bulk;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;

import io.ringkv.protocol.Limits;
import io.ringkv.runtime.text.TextInput;
import io.ringkv.runtime.text.Utf8;

import org.jspecify.annotations.Nullable;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits CSV into rows of cells in UTF-8, and skips empty rows. */
final class CsvRows {
    private static final int PEEKED_BYTES = 8_192;
    private static final int CELLS_MAX = 16_384;
    /** The largest value with every character doubled (escaped quotes), plus space for the other cells. */
    private static final int ROW_BYTES_MAX = 2 * Limits.VALUE_BYTES_CEILING + (16 << 10);

    /**
     * A sentinel line appended to the input, because the parser accepts an unclosed quote. Its byte never occurs in
     * UTF-8, so a cell that ends with it has an unclosed quote.
     */
    private static final byte[] END_SENTINEL = {'\n', -1};

    /** Excel reads the separator from such a first line. */
    private static final Pattern SEPARATOR_DECLARATION =
            Pattern.compile("(?i)\"?sep=([^\"\r\n])\"?[\r\n]");

    private static final Pattern FIRST_SEPARATOR =
            Pattern.compile("(?:\"[^\"]*+\"|[^\",;\t]++)*+([,;\t])( ?)");

    private final Cells cells = new Cells();
    private final Iterator<List<byte[]>> rows;
    private final boolean separatorDeclared;
    private final boolean padded;
    private long line = 1;

    CsvRows(InputStream in) throws IOException {
        InputStream text = new BufferedInputStream(TextInput.skipBom(in));
        text.mark(PEEKED_BYTES);
        String start = new String(text.readNBytes(PEEKED_BYTES), StandardCharsets.ISO_8859_1);
        text.reset();
        Matcher declaration = SEPARATOR_DECLARATION.matcher(start);
        separatorDeclared = declaration.lookingAt();
        Matcher first = FIRST_SEPARATOR.matcher(
                start.substring(separatorDeclared ? declaration.end() : 0).strip());
        boolean found = first.lookingAt();
        padded = found && !first.group(2).isEmpty();
        String separator = separatorDeclared ? declaration.group(1) : found ? first.group(1) : ",";
        // ISO 8859-1 passes every byte through, so that invalid UTF-8 can be reported with its line
        // number.
        rows = CsvReader.builder()
                .fieldSeparator(separator.charAt(0))
                .allowExtraFields(true)
                .allowMissingFields(true)
                .trimWhitespacesAroundQuotes(padded)
                .maxBufferSize(ROW_BYTES_MAX)
                .build(
                        cells,
                        new SequenceInputStream(text, new ByteArrayInputStream(END_SENTINEL)),
                        StandardCharsets.ISO_8859_1)
                .iterator();
    }

    /** Whether the header has a space after its separator. Spaces around unquoted cells are then removed. */
    boolean padded() {
        return padded;
    }

    /** Returns the line on which the last row started. */
    long line() {
        return line;
    }

    /** Returns the next row; null after the last one. */
    @Nullable
    List<byte[]> next() throws IOException {
        try {
            while (rows.hasNext()) {
                List<byte[]> row = rows.next();
                line = cells.start;
                if (isEnd(row) && !rows.hasNext()) {
                    break;
                }
                if (!isEmpty(row) && !(separatorDeclared && line == 1)) {
                    for (byte[] cell : row) {
                        requireText(cell);
                    }
                    return row;
                }
            }
            return null;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (CsvParseException e) {
            line = cells.start;
            String cause = String.valueOf(e.getCause());
            throw new IOException(
                    cause.contains("after closing quote")
                            ? "a quoted cell has text after its closing quote; write a quote inside it as \"\""
                            : "the row is too long, or has a quote that is never closed",
                    e);
        }
    }

    private static boolean isEnd(List<byte[]> row) {
        return row.size() == 1 && row.get(0).length == 1 && row.get(0)[0] == END_SENTINEL[1];
    }

    private static boolean isEmpty(List<byte[]> row) {
        return row.size() == 1
                ? new String(row.get(0), StandardCharsets.ISO_8859_1).isBlank()
                : row.stream().allMatch(cell -> cell.length == 0);
    }

    private static void requireText(byte[] cell) throws IOException {
        if (Utf8.isValid(cell)) {
            return;
        }
        int from = Math.max(0, cell.length - END_SENTINEL.length);
        throw new IOException(
                Arrays.equals(cell, from, cell.length, END_SENTINEL, 0, END_SENTINEL.length)
                        ? "a quote is never closed; close it, and write a quote inside a cell as \"\""
                        : "a cell " + Utf8.problem(cell));
    }

    private final class Cells extends AbstractBaseCsvCallbackHandler<List<byte[]>> {
        private List<byte[]> row = new ArrayList<>();
        private long bytes;
        private long start = 1;

        @Override
        protected void handleBegin(long startingLine) {
            row = new ArrayList<>();
            bytes = 0;
            start = startingLine;
        }

        @Override
        protected void handleField(
                int index, char[] chars, int offset, int length, boolean quoted) {
            bytes += length;
            if (index >= CELLS_MAX || bytes > ROW_BYTES_MAX) {
                throw new CsvParseException("the row is too long");
            }
            String cell = new String(chars, offset, length);
            row.add((padded && !quoted ? cell.strip() : cell)
                    .getBytes(StandardCharsets.ISO_8859_1));
        }

        @Override
        protected List<byte[]> buildRecord() {
            return row;
        }
    }
}
