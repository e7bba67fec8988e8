package io.ringkv.cli.command.output;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of a command, independent of the output format: a few summary fields, and rows with named columns. Cells
 * are text, numbers, or lists of them.
 */
public final class Report {
    private final String rowsName;
    private final List<String> columns;
    private final Map<String, Object> fields = new LinkedHashMap<>();
    private final List<List<Object>> rows = new ArrayList<>();

    private final List<String> footerLines = new ArrayList<>();

    /** @param rowsName the name of the list of rows in JSON */
    public Report(String rowsName, List<String> columns) {
        this.rowsName = rowsName;
        this.columns = List.copyOf(columns);
    }

    public Report field(String name, Object value) {
        fields.put(name, value);
        return this;
    }

    public Report row(Object... cells) {
        rows.add(List.of(cells));
        return this;
    }

    /**
     * Returns the report with rows and columns swapped, for a few rows with many cells. Each row's first cell becomes a
     * column name.
     */
    public Report transposed(String firstColumn) {
        List<String> names = new ArrayList<>(List.of(firstColumn));
        rows.forEach(row -> names.add(row.get(0).toString()));
        Report transposed = new Report(rowsName, names);
        transposed.fields.putAll(fields);
        for (int i = 1; i < columns.size(); i++) {
            List<Object> cells = new ArrayList<>(List.of(columns.get(i)));
            for (List<Object> row : rows) {
                cells.add(row.get(i));
            }
            transposed.row(cells.toArray());
        }
        return transposed;
    }

    /** Adds a line below the table. Other formats omit it. */
    public Report footer(String line) {
        footerLines.add(line);
        return this;
    }

    List<String> footerLines() {
        return footerLines;
    }

    String rowsName() {
        return rowsName;
    }

    List<String> columns() {
        return columns;
    }

    Map<String, Object> fields() {
        return fields;
    }

    List<List<Object>> rows() {
        return rows;
    }

    /** Returns the text, or the placeholder for a field that a reply lacks. */
    public static String orDash(@Nullable String text) {
        return text == null ? "-" : text;
    }

    /** Returns a number if the text is a short integer, else the text. */
    public static Object cell(String text) {
        boolean number = !text.isEmpty()
                && text.length() < 16
                && text.chars().allMatch(c -> c >= '0' && c <= '9');
        return number ? (Object) Long.valueOf(text) : text;
    }
}
