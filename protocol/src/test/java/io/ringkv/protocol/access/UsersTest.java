package io.ringkv.protocol.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.util.List;

class UsersTest {
    private static final String STORED = "pbkdf2:1:" + "0".repeat(32) + ":" + "a".repeat(64);

    private static Users with(Users users, String name, String... rules) throws BadRuleException {
        return users.with(name, List.of(rules));
    }

    @Test
    void encoding_round_trips() throws BadRuleException {
        Users users = with(Users.NONE, "alice", "on", "#" + STORED, "~a:*", "+@read", "-get");
        Users decoded = Users.decode(users.encode());
        assertThat(decoded).isEqualTo(users);
        assertThat(decoded.version()).isEqualTo(1);
        assertThat(decoded.toString()).doesNotContain("aaaa");
        assertThat(decoded.all().toString()).contains("alice on #stored:").doesNotContain("aaaa");
    }

    @Test
    void damaged_text_is_refused() {
        assertThatThrownBy(() -> Users.decode(new byte[0]))
                .isInstanceOf(IllegalArgumentException.class);
        byte[] encoded = Users.NONE.encode();
        assertThatThrownBy(() -> Users.decode(java.util.Arrays.copyOf(encoded, encoded.length - 1)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void the_default_user_cannot_be_removed() {
        assertThat(Users.NONE.without(List.of(User.DEFAULT)).defaultUser())
                .isEqualTo(User.UNRESTRICTED_DEFAULT);
    }

    @Test
    void selectors_are_stored_and_travel_with_scripts() throws BadRuleException {
        Users users =
                with(Users.NONE, User.DEFAULT, "resetkeys", "~(a)", "(~(b[)] &c db=1 +get)", "()");
        User user = Users.decode(users.encode()).defaultUser();
        assertThat(user.rules())
                .isEqualTo(
                        "on nopass ~(a) &* +@all (~(b[)] &c db=1 -@all +get) (resetchannels -@all)");
        assertThat(User.forScript(user.permissions()).permissions()).isEqualTo(user.permissions());
    }
}
