package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.model.access.BadRuleException;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.access.Login;
import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.request.RunAction;
import io.ringkv.redis.session.ClientState;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Which lines of a strict client the text codec joins into runs, and how it writes their replies. */
class VerbRunsTest {
    private final Login login = new Login(Catalog.NONE);
    private final ClientState client = new ClientState(1, "", false);
    private final TextCodec codec =
            new TextCodec(client, login, Limits.DEFAULT, any -> true, () -> 0);

    @BeforeEach
    void enableRuns() {
        // Other databases have runs with any setting.
        client.database(1);
        client.useRuns(() -> RunAction.KEYS_MAX);
    }

    /** Returns the number of lines in each request, or 0 for a refusal. */
    private List<Integer> type(String... lines) {
        ByteBuf in = Unpooled.copiedBuffer(String.join("\n", lines) + "\n", StandardCharsets.UTF_8);
        List<Integer> counts = new ArrayList<>();
        for (Inbound next = codec.next(in); next != null; next = codec.next(in)) {
            counts.add(next instanceof AnyRequest request ? request.commandCount() : 0);
        }
        return counts;
    }

    private List<String> write(Reply reply) {
        ByteBuf out = Unpooled.buffer();
        codec.write(reply, out);
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void a_run_ends_before_the_second_write_of_a_key() {
        assertThat(type("GET a", "PUT a 1", "GET a", "PUT b 1", "DELETE a", "GET b"))
                .containsExactly(4, 2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "@tag GET c",
                "GET --level=one c",
                "GET --timeout=1s c",
                "GET --db=2 c",
                "GET --trace=t c",
                "PUT --request-id=1700000000000-9f3c-1 c 1",
                "COPY c d",
                "STRLEN c",
                "PING"
            })
    void a_line_with_a_route_or_a_reply_of_its_own_stays_alone(String line) {
        assertThat(type("GET a", "GET b", line, "GET a", "GET b")).containsExactly(2, 1, 2);
    }

    @Test
    void a_reserved_key_stays_alone_so_that_the_node_refuses_it() {
        assertThat(type("GET a", "GET b", "PUT \"\\xFFRKVpage1\" 1", "GET a"))
                .containsExactly(2, 1, 1);
    }

    @Test
    void a_verb_that_the_user_may_not_send_is_refused_alone() throws BadRuleException {
        Catalog catalog = Catalog.NONE.with("app", List.of("on", "~a", "~b", "+get", "+select"));
        login.updateCatalog(catalog);
        login.logInAs(Objects.requireNonNull(catalog.find("app")));

        assertThat(type("GET a", "GET b", "GET c", "PUT a 1", "GET a", "GET b"))
                .containsExactly(2, 0, 0, 2);
    }

    @Test
    void the_error_of_a_run_names_no_version_and_leaves_no_read_unknown() {
        assertThat(type("PUT a 1", "GET b")).containsExactly(2);

        assertThat(write(Reply.error(ErrorCode.TIMEOUT, "late").with("v", "3.4")))
                .satisfiesExactly(
                        put -> assertThat(put).isEqualTo("ERR UNKNOWN TIMEOUT : late"),
                        get -> assertThat(get).startsWith("ERR RETRY UNAVAILABLE"));
    }
}
