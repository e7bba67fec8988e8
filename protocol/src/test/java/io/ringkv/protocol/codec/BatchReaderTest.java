package io.ringkv.protocol.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

class BatchReaderTest {
    private final RequestDecoder decoder = new RequestDecoder(Limits.DEFAULT);

    private List<Inbound> read(String lines) {
        ByteBuf in = Unpooled.copiedBuffer(lines, StandardCharsets.UTF_8);
        List<Inbound> found = new ArrayList<>();
        for (Inbound next = decoder.next(in); next != null; next = decoder.next(in)) {
            found.add(next);
        }
        return found;
    }

    private static Reply refusal(Inbound found) {
        assertThat(found).isInstanceOf(Refusal.class);
        return Objects.requireNonNull(((Refusal) found).reply());
    }

    @Test
    void a_batch_is_decoded_as_one_request_once_its_last_line_arrives() {
        assertThat(read("@7 BATCH --count=2\nPUT a 1\n")).isEmpty();
        assertThat(read("GET a\nGET b\n"))
                .hasToString("[@7 BATCH --count=2 (PUT a [1 bytes]) (GET a), GET b]");
    }

    /** Otherwise its requests would be executed one by one instead of atomically. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "BATCH",
                "BATCH --count=0",
                "BATCH --count=x",
                "BATCH --count=5000000",
                "BATCH --count=2 --foo=1",
                "BATCH --count=2 --level=two",
                "BATCH --count=2 --if=absent",
                "BATCH --count=2 more"
            })
    void an_invalid_batch_header_closes_the_connection(String line) {
        List<Inbound> found = read(line + "\nPUT a 1\nPUT b 2\n");
        assertThat(found).hasSize(1);
        assertThat(((Refusal) found.get(0)).closes()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"PUTT a 1", "PUT a", "PING", "SCAN", "GET --level=one a", "PUT --db=1 a 1"})
    void an_invalid_request_refuses_the_whole_batch_and_the_next_line_is_read(String invalidLine) {
        List<Inbound> found =
                read("BATCH --count=3\nPUT a 1\n" + invalidLine + "\nPUT b 2\nGET b\n");
        assertThat(found).hasSize(2);
        assertThat(refusal(found.get(0)).field("at")).isEqualTo("2");
        assertThat(found.get(1)).isInstanceOf(Request.class);
    }

    @Test
    void a_connection_that_ends_inside_a_batch_gets_an_error() {
        read("BATCH --count=2\nPUT a 1\n");
        Refusal refusal = Objects.requireNonNull(decoder.onEndOfInput(Unpooled.EMPTY_BUFFER));
        assertThat(refusal(refusal).text()).contains("ended within a BATCH");
    }

    @Test
    void the_total_size_of_its_values_is_limited() {
        String put = "PUT --length=1000000 a\n" + "x".repeat(1_000_000) + "\n";
        assertThat(refusal(read("BATCH --count=20\n" + put.repeat(20)).get(0))
                        .isError(ErrorCode.TOO_LARGE))
                .isTrue();
    }
}
