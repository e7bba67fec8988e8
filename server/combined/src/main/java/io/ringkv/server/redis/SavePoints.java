package io.ringkv.server.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The {@code save} directives: when the snapshot file is written without a command.
 *
 * @param areGiven false for the defaults of Redis, which here only keep an existing file from going stale
 */
public record SavePoints(List<Point> points, boolean areGiven) {
    private static final SavePoints OF_REDIS = new SavePoints(
            List.of(new Point(3_600, 1), new Point(300, 100), new Point(60, 10_000)), false);

    /** A save is due once both have been reached since the last one. */
    public record Point(long seconds, long changes) {}

    static SavePoints take(Directives directives) {
        List<Directive> lines = directives.takeAll(each -> each.name().equals("save"));
        List<Point> points = new ArrayList<>();
        for (Directive line : lines) {
            String value = line.value().strip();
            if (value.isEmpty()) {
                points.clear();
            } else if (value.matches("([0-9]{1,18} +[0-9]{1,18}( +|$))+")) {
                String[] numbers = value.split(" +", -1);
                for (int i = 0; i < numbers.length; i += 2) {
                    points.add(
                            new Point(Long.parseLong(numbers[i]), Long.parseLong(numbers[i + 1])));
                }
            } else {
                directives.refuse(
                        line,
                        "takes pairs of seconds and changes, such as 60 1000, or an empty value");
            }
        }
        return lines.isEmpty() ? OF_REDIS : new SavePoints(points, true);
    }

    boolean isDue(Duration elapsed, long changes) {
        return points.stream()
                .anyMatch(
                        point -> elapsed.toSeconds() >= point.seconds && changes >= point.changes);
    }

    /** Returns the value of {@code CONFIG GET save}. */
    String text() {
        return areGiven
                ? points.stream()
                        .map(point -> point.seconds + " " + point.changes)
                        .collect(Collectors.joining(" "))
                : "";
    }
}
