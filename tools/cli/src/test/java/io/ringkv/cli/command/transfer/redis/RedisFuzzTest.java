package io.ringkv.cli.command.transfer.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.ringkv.cli.command.transfer.content.KeyCalls;
import io.ringkv.cli.command.transfer.content.Window;
import io.ringkv.cli.command.transfer.redis.source.RedisAddress;
import io.ringkv.cli.command.transfer.redis.source.RedisCalls;
import io.ringkv.cli.command.transfer.redis.source.RedisConnection;
import io.ringkv.client.Fuzz;
import io.ringkv.options.CommandException;
import io.ringkv.redis.wire.RespValue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.List;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RedisFuzzTest {
    @Test
    void anAddressIsRejectedOrRoundTrips() {
        List<String> samples = List.of("rediss://me:p%40w@host:7/1", "valkey://[::1]?db=2", "h:7");
        Fuzz.run(5_000, IllegalArgumentException.class, samples, input -> {
            RedisAddress address = RedisAddress.parse(new String(input, ISO_8859_1));
            assertThat(catchThrowable(() -> assertThat(RedisAddress.parse(address.toString()))
                            .hasToString(address.toString())))
                    .isNull();
        });
    }

    @Test
    void anyBytesEndInAReplyOrInAnError() {
        List<String> samples = List.of(
                "*2\r\n$1\r\n0\r\n*1\r\n$1\r\nk\r\n",
                "-ERR no\r\n",
                ":-2\r\n",
                "$-1\r\n",
                "*-1\r\n",
                "+OK\r\n");
        Fuzz.run(500, CommandException.class, samples, input -> {
            RedisCalls calls = new RedisCalls("redis", Duration.ofHours(1));
            EmbeddedChannel channel = new EmbeddedChannel(RedisConnection.handlers(calls));
            RedisCalls.Call call = new RedisCalls.Call(KeyCalls.words("PING"));
            calls.send(channel, List.of(call));
            channel.writeInbound(Unpooled.wrappedBuffer(input));
            channel.finishAndReleaseAll();
            assertThat(call.reply()).isDone();
            RespValue reply = Window.await(call.reply());
            assertThat(reply.elements().isEmpty() || reply.type() == RespValue.Type.ARRAY)
                    .isTrue();
        });
    }
}
