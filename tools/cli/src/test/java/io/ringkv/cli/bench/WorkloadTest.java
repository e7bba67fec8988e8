package io.ringkv.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.buffer.Unpooled;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.RequestDecoder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.ByteBuffer;

class WorkloadTest {
    private static final NumberedKeys KEYS = NumberedKeys.of("mine:", 1);

    private static Workload workload(int readPercent, int valueBytes, String options) {
        RequestMix mix = new RequestMix(readPercent, new Values(valueBytes, valueBytes), options);
        return new Workload(mix, KEYS, 1);
    }

    /** Returns the workload's next request, as a server decodes it. */
    private static Request sent(Workload workload, Operation expected) {
        ByteBuffer out = ByteBuffer.allocate(workload.operationBytesMax());
        assertThat(workload.append(out)).isEqualTo(expected);
        Inbound found = new RequestDecoder(Limits.DEFAULT).next(Unpooled.wrappedBuffer(out.flip()));
        assertThat(found).isInstanceOf(Request.class);
        return (Request) found;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100, 1_024, 1_025, 100_000})
    void a_put_has_a_value_of_the_wanted_length(int bytes) {
        Request put = sent(workload(0, bytes, "--level=one"), Operation.WRITE);
        assertThat(put.verb()).isEqualTo(Verb.PUT);
        assertThat(put.argument(0)).isEqualTo("mine:000000000");
        assertThat(put.option(Option.LEVEL)).isEqualTo("one");
        assertThat(put.requiredValue()).hasSize(bytes);
    }

    @Test
    void a_get_names_its_database() {
        Request get = sent(workload(100, 1, "--db=3"), Operation.READ);
        assertThat(get.verb()).isEqualTo(Verb.GET);
        assertThat(get.database()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({
        "OK v=8.1 acks=2/3, 0, ",
        "VALUE 100 v=8.1, 102, ",
        "NOT_FOUND, 0, NOT_FOUND",
        "ERR BUSY OVERLOADED retry-after=5ms : too much, 0, OVERLOADED"
    })
    void a_reply_completes_one_operation(String line, int blockBytes, String error) {
        byte[] reply = ("before" + line + "\r\nbehind").getBytes(US_ASCII);
        ByteBuffer in = ByteBuffer.wrap(reply).position("before".length());
        ReplyLine parsed = workload(0, 1, "").parseReply(in, reply.length - "behind".length());
        assertThat(parsed).isEqualTo(new ReplyLine(blockBytes, error));
    }
}
