package io.ringkv.node.core.request.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.node.core.request.retry.BinaryReplies;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.ProtocolException;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.Test;

import java.util.List;

class FramesTest {
    private static final byte[] BYTES = {0, '\r', '\n', -1};

    @Test
    void every_kind_of_reply_survives_a_frame() throws ProtocolException {
        Version version = new Version(3, 4);
        List<Reply> replies = List.of(
                Reply.ok(),
                Reply.value(BYTES, version),
                Reply.value(new byte[0], version).with("ttl-ms", 5),
                Reply.ok().with("v", version).with("acks", "2/3"),
                Reply.ok().withBlock(BYTES).with("acks", "1/1"),
                Reply.notFound(),
                Reply.error(ErrorCode.NOT_PRIMARY, "ask another node").with("epoch", 9));
        ByteBuf frame = Unpooled.buffer();
        replies.forEach(reply -> new BinaryReplies().write(reply, frame));
        BinaryReplies codec = new BinaryReplies();
        for (Reply reply : replies) {

            assertThat(codec.read(frame)).isEqualTo(reply);
        }
        assertThat(frame.isReadable()).isFalse();
    }

    @Test
    void a_request_whose_options_would_be_lost_does_not_fit() {
        Request put = Request.of(Verb.PUT, BYTES, BYTES);
        assertThat(Frames.fits(put.in(3))).isTrue();
        assertThat(Frames.fits(put.toBuilder().option(Option.IF, "absent").build()))
                .isFalse();
        assertThat(Frames.fits(
                        put.toBuilder().option(Option.REQUEST_ID, "1-a-1").build()))
                .isFalse();
        assertThat(Frames.fits(Request.of(Verb.PUT, BYTES, new byte[Frames.BYTES_MAX])))
                .isFalse();
    }
}
