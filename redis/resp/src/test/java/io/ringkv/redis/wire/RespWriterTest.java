package io.ringkv.redis.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;

class RespWriterTest {
    @ParameterizedTest
    @ValueSource(
            longs = {Long.MIN_VALUE, -1, 0, 9, 10, 100, 1_234, 99_999, 100_000, Long.MAX_VALUE})
    void writesNumbersOfEveryLengthBetweenOtherReplies(long number) {
        ByteBuf out = Unpooled.buffer(1);
        RespWriter writer = new RespWriter().to(out, false);

        writer.ok();
        writer.integer(number);
        writer.bulk("");

        assertThat(out.toString(StandardCharsets.US_ASCII))
                .isEqualTo("+OK\r\n:" + number + "\r\n$0\r\n\r\n");
    }
}
