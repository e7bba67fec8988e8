package io.ringkv.integration.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Builds a Markdown table. */
final class Table {
    private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--[a-z][\\w=-]*");

    private final List<String> lines = new ArrayList<>();

    Table(String... headings) {
        row(headings);
        lines.add("|---".repeat(headings.length) + "|");
    }

    void row(String... cells) {
        lines.add(List.of(cells).stream()
                .map(cell -> cell.replace("|", "\\|"))
                .collect(Collectors.joining(" | ", "| ", " |")));
    }

    static String code(String text) {
        return "`" + text + "`";
    }

    /** Converts a help text, which is written for a terminal, to Markdown. */
    static String prose(String help) {
        String escaped = help.strip().replaceAll("\\s+", " ").replaceAll("[\\\\*<~$]", "\\\\$0");
        return OPTION.matcher(escaped)
                .replaceAll(option -> Matcher.quoteReplacement(code(option.group())));
    }

    @Override
    public String toString() {
        return String.join("\n", lines) + "\n";
    }
}
