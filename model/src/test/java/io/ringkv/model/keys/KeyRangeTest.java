package io.ringkv.model.keys;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

class KeyRangeTest {
    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static boolean has(KeyRange range, String key) {
        return range.contains(bytes(key));
    }

    @Test
    void a_prefix_has_exactly_the_keys_that_begin_with_it() {
        KeyRange range = KeyRange.ofPrefix(bytes("ab"));
        assertThat(has(range, "ab") && has(range, "ab\u00ff\u00ff") && has(range, "ab\0"))
                .isTrue();
        assertThat(has(range, "aa\u00ff") || has(range, "ac") || has(range, "a"))
                .isFalse();
    }

    @Test
    void a_prefix_may_end_with_the_highest_byte() {
        KeyRange range = KeyRange.ofPrefix(bytes("a\u00ff"));
        assertThat(has(range, "a\u00ffz")).isTrue();
        assertThat(has(range, "b")).isFalse();
        assertThat(has(KeyRange.ofPrefix(bytes("\u00ff")), "\u00ff\u00ff")).isTrue();
        assertThat(has(KeyRange.ofPrefix(bytes("\u00ff")), "a")).isFalse();
    }

    @Test
    void no_cursor_widens_a_range() {
        KeyRange range = KeyRange.ofPrefix(bytes("b:"));
        List<String> keys = List.of("", "a", "b", "b9", "b:", "b:1", "b:2", "b;", "b;0", "c", "z");
        for (String cursor : keys) {
            for (String key : keys) {
                assertThat(has(range.beyond(bytes(cursor), false), key))
                        .as("%s after %s", key, cursor)
                        .isEqualTo(key.startsWith("b:") && key.compareTo(cursor) > 0);
                assertThat(has(range.beyond(bytes(cursor), true), key))
                        .as("%s before %s", key, cursor)
                        .isEqualTo(key.startsWith("b:") && key.compareTo(cursor) < 0);
            }
        }
    }

    @Test
    void the_range_beyond_a_cursor_depends_on_the_scan_direction() {
        KeyRange range = KeyRange.ofPrefix(bytes("a"));
        assertThat(has(range.beyond(bytes("ab"), false), "ab")).isFalse();
        assertThat(has(range.beyond(bytes("ab"), false), "ab\0")).isTrue();
        assertThat(has(range.beyond(bytes("ab"), true), "ab")).isFalse();
        assertThat(has(range.beyond(bytes("ab"), true), "aa\u00ff")).isTrue();
        assertThat(range.beyond(bytes("b"), false).isEmpty()).isTrue();
    }
}
