package io.ringkv.cli.command.output;

import java.util.List;
import java.util.Map;

/** Shows people the established terms in place of released names, which scripts depend on. */
public final class TerminalWords {
    private static final Map<String, String> COLUMNS =
            Map.of("coming", "incoming", "going", "outgoing", "sweep", "scrub");

    /** By column, because a user may give a node or a zone any name. */
    private static final Map<String, Map<Object, Object>> CELLS = Map.of(
            "store",
            Map.of("whole", "intact", "doubtful", "suspect"),
            "pace",
            Map.of("leisure", "background"));

    private TerminalWords() {}

    public static Report applyTo(Report report) {
        List<String> columns = report.columns();
        Report shown = new Report(
                report.rowsName(),
                columns.stream().map(name -> COLUMNS.getOrDefault(name, name)).toList());
        report.fields().forEach(shown::field);
        report.footerLines().forEach(shown::footer);
        for (List<Object> row : report.rows()) {
            Object[] cells = row.toArray();
            for (int i = 0; i < cells.length; i++) {
                cells[i] = CELLS.getOrDefault(columns.get(i), Map.of())
                        .getOrDefault(cells[i], cells[i]);
            }
            shown.row(cells);
        }
        return shown;
    }
}
