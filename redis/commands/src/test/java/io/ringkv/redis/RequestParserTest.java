package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.Unpooled;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.codec.RequestDecoder;
import io.ringkv.redis.request.InvalidRequestException;
import io.ringkv.redis.wire.RespException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Objects;

class RequestParserTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "@7 GET --db=3 --epoch=5 --forwarded --trace=t.1 --timeout=900ms --level=one --no-touch k",
                "PUT --if=3.4 --get --ttl=10ms --request-id=1700000000000-9f3c-12 --settled=3 k v",
                "PUT --keep-ttl k v",
                "EXPIRE --until=0 --has=some,later k",
                "INCR --by=-1.5 k",
                "APPEND --at=0 k v",
                "WATCH --since=3.4 --db=1 k",
                "COPY --if=absent --cross-slot k other",
                "CALL --resp=3 --cross-slot MGET a b",
                "BATCH --count=2\nPUT --if=absent a 1\nDELETE b",
                "BATCH --each --count=1\nCALL INCR a",
                "EVAL --resp=3 --read-only --length=28 a\n*3\r\n$4\r\neval\r\n$1\r\nx\r\n$1\r\n0\r\n"
            })
    void the_text_form_of_a_typed_request_says_the_same(String lines)
            throws InvalidRequestException, RespException {
        Inbound decoded =
                new RequestDecoder(Limits.DEFAULT).next(Unpooled.copiedBuffer(lines + "\n", UTF_8));
        Request line =
                CallRequests.resolve((Request) Objects.requireNonNull(decoded), Limits.DEFAULT);
        Request text = new RequestParser(Limits.DEFAULT).parse(line, null).toText();
        assertThat(text.toString().replaceAll(" \\[.*", "").split(" "))
                .containsExactlyInAnyOrder(
                        line.toString().replaceAll(" \\[.*", "").split(" "));
        assertThat(text.value()).isEqualTo(line.value());
        assertThat(text.parts()).isEqualTo(line.parts());
    }
}
