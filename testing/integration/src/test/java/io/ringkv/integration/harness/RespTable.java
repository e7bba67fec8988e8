package io.ringkv.integration.harness;

import org.assertj.core.api.SoftAssertions;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks a server's replies against the expected replies in {@code resp/replies.txt}. */
public final class RespTable {
    private static final String ARROW = " => ";
    private static final Pattern ESCAPE = Pattern.compile("\\\\(x[0-9a-f]{2}|.)");
    private static final Pattern POSITIVE = Pattern.compile(":([1-9][0-9]*)\r\n");
    private static final int TTL_TOLERANCE_SECONDS = 60;

    /** One line of the table: what is sent, and the expected replies in RESP2 and RESP3. */
    private record Row(String line, String sent, String version2, String version3) {
        List<String> words() {
            return Arrays.stream(sent.split(" ", -1))
                    .map(word -> word.equals("\"\"") ? "" : unescaped(word))
                    .toList();
        }
    }

    /** How the command of a row is sent. */
    public enum Mode {
        PLAIN,
        MULTI,
        SCRIPT
    }

    private RespTable() {}

    private static List<Row> rows(String section) throws IOException {
        List<Row> rows = new ArrayList<>();
        boolean inside = false;
        for (String line : resource("replies.txt").split("\n")) {
            if (line.startsWith("[")) {
                inside = line.matches("\\[(" + section + ")]");
            } else if (inside && !line.isEmpty() && !line.startsWith("#")) {
                String[] parts = line.split(ARROW);
                String version2 = unescaped(parts[1]);
                rows.add(new Row(
                        line,
                        parts[0],
                        version2,
                        parts.length == 3 ? unescaped(parts[2]) : version2));
            }
        }
        return rows;
    }

    private static String unescaped(String text) {
        return ESCAPE.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(character(found.group(1))));
    }

    private static String character(String escape) {
        return switch (escape.charAt(0)) {
            case 'r' -> "\r";
            case 'n' -> "\n";
            case 't' -> "\t";
            case 'x' -> String.valueOf((char) Integer.parseInt(escape.substring(1), 16));
            default -> escape;
        };
    }

    /** Runs the commands of the matching sections in order, after deleting every key that they could name. */
    public static void check(int port, String section, int version) throws IOException {
        check(port, section, version, Mode.PLAIN);
    }

    public static void check(int port, String section, int version, Mode mode) throws IOException {

        List<Row> rows = rows(section);
        SoftAssertions softly = new SoftAssertions();
        softly.assertThat(rows).isNotEmpty();
        try (RespWire wire = new RespWire(port)) {
            List<String> delete = new ArrayList<>(List.of("DEL"));
            delete.addAll(new TreeSet<>(rows.stream()
                    .flatMap(row -> row.words().stream().skip(1))
                    .filter(word -> !word.isEmpty())
                    .toList()));
            WrappedCommands wrapped = new WrappedCommands(wire, mode, version);
            softly.assertThat(wire.call(delete)).startsWith(":");
            if (version == 3) {
                softly.assertThat(wire.call("HELLO", "3")).startsWith("%7\r\n");
            }
            for (Row row : rows) {
                String expected = version == 3 ? row.version3() : row.version2();
                String answer = wrapped.run(row.words(), expected);
                softly.assertThat(isTtlWithinTolerance(row, answer, expected) ? expected : answer)
                        .as(row.line())
                        .isEqualTo(expected);
            }
            softly.assertThat(wrapped.count())
                    .as("rows in this mode")
                    .isGreaterThan(mode == Mode.PLAIN ? 0 : rows.size() / 2);
        }
        softly.assertAll();
    }

    /** Whether a TTL reply is the expected value minus the time that has passed since it was set. */
    private static boolean isTtlWithinTolerance(Row row, String answer, String expected) {
        Matcher actualTtl = POSITIVE.matcher(answer);
        Matcher expectedTtl = POSITIVE.matcher(expected);
        if (!row.sent().startsWith("TTL ") || !actualTtl.matches() || !expectedTtl.matches()) {
            return false;
        }
        long passed = Long.parseLong(expectedTtl.group(1)) - Long.parseLong(actualTtl.group(1));
        return passed >= 0 && passed < TTL_TOLERANCE_SECONDS;
    }

    /** Sends each row on a connection of its own. */
    public static void checkBytes(int port, String section) throws IOException {
        SoftAssertions softly = new SoftAssertions();
        softly.assertThat(rows(section)).isNotEmpty();
        for (Row row : rows(section)) {
            try (RespWire wire = new RespWire(port)) {
                wire.send(unescaped(row.sent()));
                boolean closes = row.version2().endsWith(RespWire.CLOSED);
                String answers = closes
                        ? wire.readToEnd() + RespWire.CLOSED
                        : wire.finishSending().readToEnd();
                softly.assertThat(answers).as(row.line()).isEqualTo(row.version2());
            }
        }
        softly.assertAll();
    }

    public static String resource(String name) throws IOException {
        try (InputStream in = RespTable.class.getResourceAsStream("/resp/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII);
        }
    }
}
