package io.ringkv.model.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.model.access.BadRuleException;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.library.Libraries.Policy;

import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;

class LibrariesTest {
    private static Libraries one(String name, String function, int bytes) {
        return new Libraries(List.of(new Library(
                name,
                new byte[bytes],
                List.of(new Library.Function(function, "", List.of("no-writes"))))));
    }

    private static Libraries restore(Libraries before, Libraries added, Policy policy) {
        return LibraryChange.apply(before, LibraryChange.restore(added.encode(), policy));
    }

    @Test
    void libraries_are_stored_with_the_users_and_outlast_their_changes() throws BadRuleException {
        Libraries libraries = one("a", "f", 3);
        Catalog catalog =
                Catalog.NONE.with(libraries).with("x", List.of("on")).without(List.of("x"));
        assertThat(Catalog.decode(catalog.encode()).libraries().all())
                .usingRecursiveComparison()
                .isEqualTo(libraries.all());
    }

    @Test
    void the_policy_decides_about_existing_libraries() {
        Libraries two = restore(one("a", "f", 1), one("b", "g", 1), Policy.APPEND);
        Libraries added = one("a", "h", 1);
        assertThatThrownBy(() -> restore(two, added, Policy.APPEND))
                .hasMessage("ERR Library a already exists");
        assertThat(restore(two, added, Policy.REPLACE).find("f")).isNull();
        assertThat(restore(two, added, Policy.REPLACE).find("G")).isNotNull();
        assertThat(restore(two, added, Policy.FLUSH).find("g")).isNull();
    }

    @Test
    void the_total_size_is_bounded() {
        Libraries first = one("a", "f", Libraries.BYTES_MAX / 2);
        Libraries second = one("b", "g", Libraries.BYTES_MAX / 2);
        assertThatThrownBy(() -> restore(first, second, Policy.APPEND))
                .hasMessageContaining("at most 512 KiB");
    }

    @Test
    void a_truncated_payload_is_refused() {
        byte[] payload = one("a", "f", 3).encode();
        for (int length = 0; length < payload.length - 2; length++) {
            byte[] truncated = Arrays.copyOf(payload, length);
            assertThatThrownBy(() -> Libraries.decode(truncated))
                    .hasMessageContaining("checksum are wrong");
        }
    }
}
