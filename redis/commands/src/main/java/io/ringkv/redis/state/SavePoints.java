package io.ringkv.redis.state;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The parameter {@code save}: when the snapshot file is written without a command. */
public record SavePoints(List<Point> points) {
    public static final SavePoints NONE = new SavePoints(List.of());
    private static final int POINTS_MAX = 100;
    static final SavePoints OF_REDIS = parse("3600 1 300 100 60 10000");

    /** A save is due once both have been reached since the last one. */
    public record Point(long seconds, long changes) {}

    /** @throws IllegalArgumentException unless the text is empty, or has pairs of numbers */
    public static SavePoints parse(String text) {
        // The limit leaves the rest of a longer text in one odd part.
        String[] numbers =
                text.isBlank() ? new String[0] : text.strip().split(" +", 2 * POINTS_MAX + 1);
        if (numbers.length % 2 != 0
                || !Stream.of(numbers).allMatch(number -> number.matches("[0-9]{1,18}"))) {
            throw new IllegalArgumentException(
                    "takes pairs of seconds and changes, such as 60 1000, at most " + POINTS_MAX
                            + " of them, or an empty value");
        }
        List<Point> points = new ArrayList<>();
        for (int i = 0; i < numbers.length; i += 2) {
            points.add(new Point(Long.parseLong(numbers[i]), Long.parseLong(numbers[i + 1])));
        }
        return new SavePoints(List.copyOf(points));
    }

    public SavePoints plus(SavePoints more) {
        return new SavePoints(
                Stream.concat(points.stream(), more.points.stream()).toList());
    }

    public boolean isEmpty() {
        return points.isEmpty();
    }

    public boolean isDue(Duration elapsed, long changes) {
        return points.stream()
                .anyMatch(
                        point -> elapsed.toSeconds() >= point.seconds && changes >= point.changes);
    }

    /** Returns the value of {@code CONFIG GET save}. */
    String text() {
        return points.stream()
                .map(point -> point.seconds + " " + point.changes)
                .collect(Collectors.joining(" "));
    }
}
