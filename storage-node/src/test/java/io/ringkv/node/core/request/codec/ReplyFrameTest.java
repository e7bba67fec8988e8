package io.ringkv.node.core.request.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.node.core.request.retry.BinaryReplies;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.codec.ProtocolException;
import io.ringkv.protocol.codec.PushEncoder;
import io.ringkv.protocol.codec.ReplyDecoder;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Objects;

class ReplyFrameTest {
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
                Reply.ok().withItem(Item.of("OK").withBlock(BYTES)),
                Reply.error(ErrorCode.NOT_PRIMARY, "ask another node").with("epoch", 9));
        List<ReplyFrame.Entry> entries = replies.stream()
                .map(reply -> new ReplyFrame.Entry(replies.indexOf(reply), reply))
                .toList();
        ByteBuf wire = Unpooled.buffer();
        PushEncoder.encode(new ReplyFrame(entries, 0).toPush(), wire);
        Push received = (Push) Objects.requireNonNull(new ReplyDecoder(Limits.DEFAULT).next(wire));
        assertThat(ReplyFrame.of(received, new BinaryReplies()))
                .extracting(ReplyFrame::entries)
                .isEqualTo(entries);
        assertThat(wire.isReadable()).isFalse();
    }

    @Test
    void a_truncated_frame_is_malformed() {
        assertThat(ReplyFrame.of(
                        Push.of(Push.FORWARDED_REPLIES).withBlock(BYTES), new BinaryReplies()))
                .isNull();
    }
}
