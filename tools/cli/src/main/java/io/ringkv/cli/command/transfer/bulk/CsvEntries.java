package io.ringkv.cli.command.transfer.bulk;

import io.ringkv.cli.command.transfer.content.FileErrors;
import io.ringkv.protocol.Request;
import io.ringkv.runtime.text.Utf8;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reads entries from CSV with the columns {@code key} and {@code value}, in any order and among other columns. */
final class CsvEntries implements EntryReader {
    private final CsvRows rows;
    private final EntryFields fields;
    private final List<String> header = new ArrayList<>();
    private int keyColumn;
    private int valueColumn;
    private int firstRowCells;

    CsvEntries(InputStream in, EntryFields fields, Consumer<String> warn) throws IOException {
        this.rows = new CsvRows(in);
        this.fields = fields;
        if (rows.padded()) {
            warn.accept(
                    "the header has spaces between its names, so spaces around unquoted cells are removed");
        }
    }

    @Override
    public @Nullable Request next() throws IOException {
        try {
            List<byte[]> row = rows.next();
            if (row != null && header.isEmpty()) {
                readHeader(row);
                row = rows.next();
            }
            return row == null ? null : entry(row);
        } catch (IOException e) {
            throw new IOException("line " + rows.line() + ": " + e.getMessage(), e);
        }
    }

    private void readHeader(List<byte[]> row) throws IOException {
        for (byte[] cell : row) {
            String problem = Utf8.problem(cell);
            if (problem != null) {
                throw new IOException("the header " + problem);
            }
            header.add(EntryFields.normalized(new String(cell, StandardCharsets.UTF_8)));
        }
        keyColumn = column(EntryWriter.KEY);
        valueColumn = column(EntryWriter.VALUE);
    }

    private int column(String name) throws IOException {
        int column = header.indexOf(name);
        if (column < 0 || column != header.lastIndexOf(name)) {
            throw new IOException(
                    "the first row must be a header with one column key and one column"
                            + " value, but it has: "
                            + FileErrors.excerpt(String.join(", ", header)));
        }
        return column;
    }

    private Request entry(List<byte[]> row) throws IOException {
        requireCells(row);
        for (int i = 0; i < Math.min(row.size(), header.size()); i++) {
            if (i != keyColumn && i != valueColumn) {
                String name = header.get(i);
                fields.add(
                        name.isEmpty() ? "in column " + (i + 1) : name,
                        new String(row.get(i), StandardCharsets.UTF_8));
            }
        }
        return fields.put(row.get(keyColumn), row.get(valueColumn));
    }

    /** Tolerates exports that end every row with a separator, or omit the last columns from every row. */
    private void requireCells(List<byte[]> row) throws IOException {
        firstRowCells = firstRowCells == 0 ? row.size() : firstRowCells;
        boolean fits = row.size() == header.size()
                || row.size() == firstRowCells
                        && row.size() > Math.max(keyColumn, valueColumn)
                        && row.stream().skip(header.size()).allMatch(cell -> cell.length == 0);
        if (!fits) {
            throw new IOException("the row has " + row.size() + " cells, but the header has "
                    + header.size()
                    + (row.size() > header.size()
                            ? "; put a cell with a separator into quotes"
                            : ""));
        }
    }
}
