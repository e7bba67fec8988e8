package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.record.Row;
import io.ringkv.protocol.Limits;
import io.ringkv.redis.collection.StringLimits;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

class PagedJsonTest {
    private static final List<String> NAMES = List.of("a", "b", "c", "7", "12", "é\\n\\\"[");
    private static final List<String> SCALARS = List.of(
            "null",
            "true",
            "0",
            "-7",
            "2.5",
            "1e+30",
            "18446744073709551615",
            "-9223372036854775808",
            "\"\"",
            "\"x,]}\\\\\\u0001{\"");
    private static final List<String> SEGMENTS = List.of(
            ".a",
            ".b",
            ".c",
            "['7']",
            "[0]",
            "[-1]",
            "[2]",
            "[1,1]",
            "[1:4]",
            ".*",
            "..a",
            "..*",
            "[?(@.a)]",
            "[?(@<1)]");

    /** P is a path, V a value and I an index. */
    private static final List<String> COMMANDS = List.of(
            "SET k P V",
            "SET k P V NX",
            "MSET k P V k P V k P V",
            "MERGE k P V",
            "DEL k P",
            "CLEAR k P",
            "ARRAPPEND k P V V",
            "ARRINSERT k P I V",
            "ARRPOP k P I",
            "ARRTRIM k P I I",
            "ARRINDEX k P V",
            "ARRLEN k P",
            "NUMINCRBY k P 1",
            "TOGGLE k P",
            "STRAPPEND k P \"y\"",
            "STRLEN k P",
            "OBJKEYS k P",
            "OBJLEN k P",
            "TYPE k P",
            "RESP k P",
            "GET k P P",
            "GET k INDENT _ P");

    private final MapServer server = new MapServer();
    private final Random random = new Random(1);

    private String oneOf(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private String several(int countMax, String separator, Supplier<String> each) {
        return Stream.generate(each)
                .limit(random.nextInt(countMax + 1))
                .collect(Collectors.joining(separator));
    }

    private String value(int depth) {
        return switch (depth == 0 ? 0 : random.nextInt(5)) {
            case 0 -> oneOf(SCALARS);
            case 1, 2 -> "[" + several(9, ",", () -> value(depth - 1)) + "]";
            default ->
                "{" + several(9, ",", () -> '"' + oneOf(NAMES) + "\":" + value(depth - 1)) + "}";
        };
    }

    private String command() {
        return Stream.of(oneOf(COMMANDS).split(" "))
                .map(word -> switch (word) {
                    case "P" -> "$" + several(3, "", () -> oneOf(SEGMENTS));
                    case "V" -> value(random.nextInt(3));
                    case "I" -> Integer.toString(random.nextInt(-3, 6));
                    default -> word;
                })
                .collect(Collectors.joining(" ", "JSON.", ""));
    }

    private static String numbers(int count) {
        return "[" + "1234,".repeat(count) + "0]";
    }

    private boolean isPaged() {
        Row row = server.keys.find(new byte[] {'k'});
        return row != null && row.hasPages();
    }

    @Test
    void a_paged_document_behaves_like_a_flat_one() {
        MapServer flat = new MapServer();
        flat.keys.setLimits(new StringLimits(Limits.DEFAULT, 1 << 20));
        server.keys.setLimits(new StringLimits(Limits.DEFAULT, 32));
        int paged = 0;
        for (int i = 0; i < 2_000; i++) {
            String command = i % 20 == 0 ? "JSON.SET k $ " + value(4) : command();

            assertThat(server.run(command)).as(command).isEqualTo(flat.run(command));
            assertThat(server.run("JSON.GET k")).as(command).isEqualTo(flat.run("JSON.GET k"));
            // This relies on the length that the head has.
            assertThat(server.run("DUMP k")).as(command).isEqualTo(flat.run("DUMP k"));
            paged += isPaged() ? 1 : 0;
        }
        assertThat(paged).isGreaterThan(400);
    }

    @Test
    void a_document_is_paged_sooner_by_an_edit_that_does_not_shrink_it() {
        server.run("JSON.SET k $ " + numbers(4_000));
        server.run("JSON.ARRPOP k");
        assertThat(isPaged()).isFalse();
        server.run("JSON.ARRAPPEND k $ 1");
        assertThat(isPaged()).isTrue();
    }

    @Test
    void replaced_containers_leave_nothing_behind() {
        String nested = "{\"x\":{\"y\":" + numbers(2_000) + "},\"z\":[" + numbers(2_000) + "]}";
        server.run("JSON.SET k $ {}");
        for (int i = 0; i < 50; i++) {
            server.run("JSON.SET k $.a " + nested);
        }
        server.run("JSON.SET k $.a 1");
        assertThat(isPaged()).isTrue();
        assertThat(Long.parseLong(server.run("MEMORY USAGE k"))).isLessThan(200);
        server.run("COPY k copy");
        assertThat(server.run("JSON.GET copy")).isEqualTo("{\"a\":1}");
    }

    @Test
    void a_refused_change_leaves_the_pages_unchanged() {
        String text = numbers(150_000);
        server.run("JSON.SET k $ " + text);
        int changes = server.keys.changes();
        assertThat(server.run("JSON.ARRAPPEND k $ " + text)).contains("--max-value-bytes");
        assertThat(server.run("JSON.ARRAPPEND k $ " + "[".repeat(128) + "]".repeat(128)))
                .contains("128 levels");
        assertThat(server.keys.changes()).isEqualTo(changes);
        assertThat(server.run("JSON.GET k")).isEqualTo(text);
    }

    @Test
    void visiting_the_densest_document_of_a_megabyte_fits_the_smallest_heap() {
        server.run("JSON.SET k $ [" + "0,".repeat(500_000) + "1]");

        assertThat(server.run("JSON.ARRINDEX k . 1")).isEqualTo("500000");
        assertThat(server.run("JSON.GET k $[?(@>0)]")).isEqualTo("[1]");

        assertThat(server.keys.memoryMax()).isLessThan(40 << 20);
    }

    @Test
    void the_copies_of_a_value_that_is_set_in_many_places_count_as_memory() {
        server.run("JSON.SET k $ [" + "[0],".repeat(199) + "[0]]");

        server.run("JSON.MSET k $[*] " + numbers(1_000) + " k $[*][0] 1");

        assertThat(server.keys.memoryMax()).isGreaterThan(200 * 1_000 * 24);
    }

    @Test
    void a_path_can_pop_one_array_many_times() {
        server.run("JSON.SET k $ [[" + numbers(100_000) + "]]");
        String repeated = "[" + "0,".repeat(299) + "0]";
        long steps = server.keys.steps();

        server.run("JSON.ARRPOP k $" + repeated + repeated + " -3");

        assertThat(server.keys.steps() - steps).isLessThan(2_000_000);
        assertThat(server.run("JSON.ARRLEN k [0][0]")).isEqualTo("10001");
    }
}
