package io.ringkv.node.core.request.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.node.core.ScriptedPrimary;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.ScriptCall;

import org.junit.jupiter.api.Test;

import java.util.List;

class NameLengthsTest {
    private static final String LONG = "{user:alice}" + "k".repeat(Formats.SHORT_KEY_BYTES_MAX);

    private final ScriptedPrimary primary = ScriptedPrimary.ofFormat(Formats.LONG_KEYS - 1);

    @Test
    void an_older_format_refuses_the_names_that_its_members_cannot_take() {
        for (String line : List.of(
                "PUT \"\" v",
                "GET " + LONG,
                "COPY user:alice " + LONG,
                "CALL LPUSH " + LONG + " v",
                "SCAN " + LONG.repeat(8))) {
            assertThat(primary.execute(line).isError(ErrorCode.STARTING))
                    .as(line)
                    .isTrue();
        }
        assertThat(primary.records()).isEmpty();
    }

    @Test
    void a_script_cannot_write_such_a_key_either() {
        byte[] source = ("redis.call('set', '" + LONG + "', 1)").getBytes(UTF_8);
        primary.node.client(Request.builder(Verb.EVAL)
                .argument("user:alice")
                .value(new ScriptCall(false, source, List.of(), List.of()).encode()));
        assertThat(primary.node.lastClientReply().isError(ErrorCode.STARTING)).isTrue();
        assertThat(primary.records()).isEmpty();
    }
}
