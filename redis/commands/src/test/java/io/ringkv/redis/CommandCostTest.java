package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.redis.command.Command;
import io.ringkv.redis.wire.RespValue;

import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Holds the rows and pages that each command uses against its complexity in Redis. {@code workloads.txt} explains its format. */
class CommandCostTest {
    private static final int SMALL = 1_000;
    private static final int LARGE = 32_000;

    /** Allows for a deeper tree, or more layers of a Bloom filter. A linear cost grows 32 times. */
    private static final double LOGARITHM = 4;

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$[RQHFVS]");

    private record Line(String kind, List<String> commands) {
        static Line parse(String text) {
            String[] parts = text.split("\\*? ", 2);
            return new Line(parts[0], List.of(parts[1].split(" ; ")));
        }

        boolean isSetup() {
            return kind.equals("once") || kind.equals("each");
        }

        boolean isCounted() {
            return !isSetup() && !kind.equals("-");
        }
    }

    private static final class Database {
        private final MapServer server = new MapServer();
        private final SplittableRandom random = new SplittableRandom(1);
        private final int size;
        private byte[] payload = {};

        Database(int size) {
            this.size = size;
        }

        long costOf(Line line) {
            long before = server.keys.cost();
            int repeats = switch (line.kind) {
                case "each" -> size;
                case "once", "N" -> 1;
                case "-" -> 0;
                default -> 5;
            };
            for (long i = 0; i < repeats; i++) {
                // The same relative positions in each size.
                long number = (2 * i + 1) * size / (2L * repeats);
                line.commands.forEach(command -> run(expand(command, number), line));
            }
            return server.keys.cost() - before;
        }

        private void run(String command, Line line) {
            RespValue reply = command.endsWith(" $P")
                    ? server.call(command.replace(" $P", ""), payload)
                    : server.call(command);
            assertThat(reply.firstError()).as("%s", line).isNull();
            if (line.kind.equals("once")) {
                keepPayload(reply);
            }
        }

        private void keepPayload(RespValue reply) {
            if (reply.type() == RespValue.Type.ARRAY) {
                reply.elements().forEach(this::keepPayload);
            } else {
                payload = reply.bytes();
            }
        }

        private String expand(String command, long number) {
            return PLACEHOLDER.matcher(command).replaceAll(match -> switch (match.group()) {
                case "$R" -> padded(number, 12);
                case "$Q" -> padded(random.nextInt(size), 12);
                case "$F" -> padded(random.nextInt(10_000), 4);
                case "$H" -> Integer.toString(size / 2);
                case "$V" -> "v".repeat(100);
                default -> "1234,".repeat(size);
            });
        }

        private static String padded(long number, int digits) {
            return "0".repeat(digits - Long.toString(number).length()) + number;
        }
    }

    private static List<Named<List<Line>>> sections() throws IOException {
        List<Named<List<Line>>> sections = new ArrayList<>();
        try (InputStream in = Objects.requireNonNull(
                CommandCostTest.class.getResourceAsStream("/workloads.txt"))) {
            for (String text : new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                if (text.startsWith("[")) {
                    sections.add(Named.of(text, new ArrayList<>()));
                } else if (!text.isEmpty() && !text.startsWith("#")) {
                    sections.get(sections.size() - 1).getPayload().add(Line.parse(text));
                }
            }
        }
        return sections;
    }

    static Stream<Named<List<Line>>> countedSections() throws IOException {
        return sections().stream()
                .filter(section -> section.getPayload().stream().anyMatch(Line::isCounted));
    }

    @Test
    void every_data_command_has_a_workload() throws IOException {
        List<Command> missing = new ArrayList<>(
                RedisCommands.TABLE.withSubcommands().filter(Command::isData).toList());
        sections().stream()
                .flatMap(section -> section.getPayload().stream())
                .filter(line -> !line.isSetup())
                .flatMap(line -> line.commands.stream())
                .forEach(command ->
                        missing.remove(RedisCommands.TABLE.find(MapKeyStore.words(command))));

        assertThat(missing).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("countedSections")
    @Tag("thorough")
    void only_the_marked_workloads_cost_more_than_in_redis(List<Line> lines) {
        Database small = new Database(SMALL);
        Database large = new Database(LARGE);
        List<String> wrong = new ArrayList<>();
        for (Line line : lines) {
            long before = small.costOf(line);
            long after = large.costOf(line);
            double allowed =
                    LOGARITHM * before * (line.kind.equals("N") ? (double) LARGE / SMALL : 1);
            if (line.isCounted() && (after > allowed) != line.kind.equals("!")) {
                wrong.add(line + " costs " + before + ", and then " + after);
            }
        }

        assertThat(wrong).isEmpty();
    }
}
