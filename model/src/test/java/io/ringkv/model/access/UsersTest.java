package io.ringkv.model.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.util.List;

class UsersTest {
    private static final String STORED = "pbkdf2:1:" + "0".repeat(32) + ":" + "a".repeat(64);

    private static Catalog with(Catalog catalog, String name, String... rules)
            throws BadRuleException {
        return catalog.with(name, List.of(rules));
    }

    @Test
    void encoding_round_trips() throws BadRuleException {
        Catalog catalog = with(Catalog.NONE, "alice", "on", "#" + STORED, "~a:*", "+@read", "-get");
        Catalog decoded = Catalog.decode(catalog.encode());
        assertThat(decoded).isEqualTo(catalog);
        assertThat(decoded.version()).isEqualTo(1);
        assertThat(decoded.toString()).doesNotContain("aaaa");
        assertThat(decoded.all().toString()).contains("alice on #stored:").doesNotContain("aaaa");
    }

    @Test
    void damaged_text_is_refused() {
        assertThatThrownBy(() -> Catalog.decode(new byte[0]))
                .isInstanceOf(IllegalArgumentException.class);
        byte[] encoded = Catalog.NONE.encode();
        assertThatThrownBy(
                        () -> Catalog.decode(java.util.Arrays.copyOf(encoded, encoded.length - 1)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void the_default_user_cannot_be_removed() {
        assertThat(Catalog.NONE.without(List.of(User.DEFAULT)).defaultUser())
                .isEqualTo(User.UNRESTRICTED_DEFAULT);
    }

    @Test
    void selectors_are_stored_and_travel_with_scripts() throws BadRuleException {
        Catalog catalog = with(
                Catalog.NONE, User.DEFAULT, "resetkeys", "~(a)", "(~(b[)] &c db=1 +get)", "()");
        User user = Catalog.decode(catalog.encode()).defaultUser();
        assertThat(user.rules())
                .isEqualTo(
                        "on nopass ~(a) &* +@all (~(b[)] &c db=1 -@all +get) (resetchannels -@all)");
        assertThat(User.forScript(user.permissions()).permissions()).isEqualTo(user.permissions());
    }
}
