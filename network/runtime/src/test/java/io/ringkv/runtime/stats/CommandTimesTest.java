package io.ringkv.runtime.stats;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.model.access.Login;
import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.RespCodec;
import io.ringkv.redis.session.ClientState;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

class CommandTimesTest {
    private static final long SLOW_NANOS = Duration.ofMinutes(5).toNanos();

    private final SlowLog log = new SlowLog(Duration.ofMinutes(1));
    private final CommandCounts counts = new CommandCounts();
    private final CommandTimes times = new CommandTimes(log, counts);
    private final ClientState client = new ClientState(1, "10.0.0.7:4711", false);
    private final RespCodec codec =
            new RespCodec(client, Login.ofServer(), Limits.DEFAULT, any -> true, () -> 0);
    private int requests;

    private void send(String lines) {
        client.observeWith(times);
        ByteBuf in = Unpooled.copiedBuffer(lines, StandardCharsets.US_ASCII);
        while (codec.next(in) instanceof AnyRequest request) {
            times.started(requests++, request);
        }
    }

    private List<Item> logged() {
        return log.reply(Request.of(Verb.SLOWLOG)).items();
    }

    @Test
    void a_command_takes_as_long_as_its_slowest_request_and_not_as_long_as_earlier_commands() {
        send("GET quick\r\n".repeat(5) + "INFO server\r\n" + "GET behind\r\n".repeat(20));

        for (int sequence = requests - 1; sequence >= 0; sequence--) {
            times.finished(sequence, sequence == 6 ? SLOW_NANOS : 1);
        }
        for (int sequence = 0; sequence < requests; sequence++) {
            times.writing(sequence, Reply.notFound());
            codec.write(Reply.notFound(), Unpooled.buffer());
            times.written();
        }

        assertThat(logged()).singleElement().satisfies(entry -> {
            assertThat(entry.words()).startsWith("INFO");
            assertThat(entry.longField("took-us", 0)).isEqualTo(SLOW_NANOS / 1_000);
        });
    }

    @ParameterizedTest
    @CsvSource({"GET, false, get=3", "GET, true, get=3", "TTL, false, get=2 ttl=1"})
    void each_command_of_a_run_is_counted_and_logged(String last, boolean isSlow, String expected) {
        client.database(1);
        client.useRuns(() -> 16);
        send("GET a\r\nGET b\r\n" + last + " c\r\n");
        assertThat(requests).isOne();
        Reply output =
                Reply.ok().withBlock("$-1\r\n".repeat(3).getBytes(StandardCharsets.US_ASCII));

        times.finished(0, isSlow ? SLOW_NANOS : 1);
        times.writing(0, output);
        codec.write(output, Unpooled.buffer());

        assertThat(counts.reply().items())
                .extracting(item -> item.word(0) + "=" + item.field("calls"))
                .containsExactly(expected.split(" "));
        assertThat(logged()).hasSize(isSlow ? 3 : 0);
    }

    @Test
    void the_command_that_a_client_gave_up_on_is_logged() {
        send("KEYS *\r\nGET behind\r\n");

        times.clientDisconnected(client, SLOW_NANOS);

        assertThat(logged())
                .extracting(entry -> entry.word(0) + " " + entry.field("status"))
                .containsExactly("KEYS LEFT");
    }
}
