package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Limits;
import io.ringkv.redis.collection.StringLimits;
import io.ringkv.redis.wire.RespValue;

import org.junit.jupiter.api.Test;

import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;

class JsonLimitsTest {
    private final MapServer server = new MapServer();

    private static String nested(int depth) {
        return "[".repeat(depth) + "]".repeat(depth);
    }

    @Test
    void a_document_cannot_become_too_deep_or_too_large() {
        assertThat(server.run("JSON.SET k $", nested(128))).isEqualTo("OK");
        assertThat(server.run("JSON.SET k $", nested(100_000))).contains("at most 128 levels");
        assertThat(server.run("JSON.ARRAPPEND k $", nested(128))).contains("at most 128 levels");
        server.keys.setLimits(new StringLimits(Limits.DEFAULT.withValueBytesMax(10_000), 1_024));
        assertThat(server.run("JSON.ARRAPPEND k $..*", '"' + "x".repeat(100) + '"'))
                .contains("--max-value-bytes is 10000");
        assertThat(server.run("JSON.GET k")).isEqualTo(nested(128));
    }

    @Test
    void a_path_cannot_be_too_long_too_deep_or_too_costly() {
        server.run("JSON.SET k $", "[\"" + "a".repeat(1_000_000) + "\"]");
        assertThat(server.run("JSON.GET k", "$" + ".a".repeat(10_000)))
                .contains("at most 16384 bytes");
        assertThat(server.run("JSON.GET k", "$[?" + "(".repeat(5_000)))
                .contains("at most 32 levels");
        assertThat(server.run("JSON.GET k", "$[?(@ =~ '[ab]{900}c')]"))
                .contains("would visit more than");
    }

    /** RE2/J folds case with the JDK's tables, so a newer JDK could add characters for which it never ends. */
    @Test
    void all_other_characters_can_be_matched_without_case() {
        server.run("JSON.SET k $ [\"A\"]");
        assertThat(
                        server.run(
                                "JSON.GET k",
                                "$[?(@ =~ '(?i)[\\x{0}-\\x{1c7f}\\x{1c89}-\\x{10ffff}]\\pL?\\P{Ll}?\\W?')]"))
                .isEqualTo("[\"A\"]");
    }

    @Test
    void selected_values_and_indentation_count_as_memory() {
        server.run("JSON.SET k $", nested(100));
        server.run("JSON.TYPE k $..*..*..*");
        assertThat(server.keys.memoryMax()).isBetween(1_000_000L, 4_000_000L);
        server.run("JSON.GET k INDENT", "x".repeat(500));
        assertThat(server.keys.memoryMax()).isGreaterThan(5_000_000);
    }

    @Test
    void text_that_is_not_utf_8_is_refused() {
        assertThat(server.run("JSON.SET k $", (Object) new byte[] {'"', (byte) 0xff, '"'}))
                .contains("not UTF-8");
    }

    @Test
    void a_dump_has_the_layout_of_redis_and_is_restored() {
        server.run("JSON.SET k $ [1]");
        byte[] dump = server.call("DUMP k").bytes();
        // The module type, the id of ReJSON-RL in version 3, a string, and the end.
        assertThat(HexFormat.of().formatHex(dump))
                .startsWith("07" + "8145e25238df912c03" + "05035b315d" + "00");
        assertThat(server.run("RESTORE copy 0", (Object) dump)).isEqualTo("OK");
        assertThat(server.run("JSON.GET copy")).isEqualTo("[1]");
    }

    /** A layout makes the command parse the document, which it otherwise avoids. */
    @Test
    void members_are_found_without_parsing_whatever_precedes_them() {
        server.run(
                "JSON.SET k $",
                "{\"\":{},\"s\":\"\\\"b\\\":},\\\\\",\"l\":[{\"b\":[]}],\"\\u0062\":{\"\u00e9\\n\":-1e30,\"b\":{\"b\":null}}}");
        List<String> names = List.of("", "s", "l", "b", "\u00e9\\n", "none");
        for (String first : names) {
            for (String second : names) {
                for (String path :
                        List.of("$['" + first + "']", "$['" + first + "']['" + second + "']")) {
                    assertThat(server.run("JSON.GET k", path))
                            .as(path)
                            .isEqualTo(server.run("JSON.GET k SPACE ~", path).replace("~", ""));
                }
            }
        }
        assertThat(server.run("JSON.GET k .b.b")).isEqualTo("{\"b\":null}");
    }

    /** An exception other than an error reply fails the test. */
    @Test
    void random_paths_get_an_error_or_valid_json() {
        List<String> pieces = List.of(
                "$ . .. .a .l .* [ ] [0] [-1] [1:] [::2] [*] [?( )] ( ) ! @ @.a == != < =~ && || , : ' \" 'a' \"^a+\" \\ \\u00 1 - 1e9 99999999999999999999 null true \t \u00e9"
                        .split(" "));
        List<String> valid =
                List.of("$..a", "$.l[0,1:2]", "$..[?(@.a>0&&!(@.a=~'x'))]", "l[-1]['a']");
        SplittableRandom random = new SplittableRandom(1);
        int accepted = 0;
        int rounds = Integer.getInteger("ringkv.fuzz.rounds", 5_000);
        for (int round = 0; round < rounds; round++) {
            StringBuilder path = new StringBuilder(valid.get(random.nextInt(valid.size())));
            for (int edits = random.nextInt(4); edits >= 0; edits--) {
                int at = random.nextInt(path.length() + 1);
                path.replace(at, at + random.nextInt(3), pieces.get(random.nextInt(pieces.size())));
            }
            server.run("JSON.SET k $ {\"a\":\"aa\",\"l\":[1,{\"a\":2.5},[null]]}");
            RespValue selected = server.call("JSON.GET k", path);
            if (selected.type() == RespValue.Type.ERROR) {
                assertThat(selected.text()).as("%s", path).matches("(?s)ERR (invalid|Path) .*");
                continue;
            }
            accepted++;
            assertThat(server.run("JSON.SET other $", (Object) selected.bytes()))
                    .as("%s", path)
                    .isEqualTo("OK");
            server.run("JSON.MERGE k", path, "{\"a\":{\"a\":null}}");
            server.run("JSON.DEL k", path);
            assertThat(server.run("JSON.TYPE k")).as("%s", path).isIn("object", "nil");
        }
        assertThat(accepted).isBetween(rounds / 20, rounds / 2);
    }
}
