package io.ringkv.protocol.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Test;

import java.util.Collections;

/** Encoding a message with many blocks takes linear time. */
class LongMessagesTest {
    private static final int PARTS = 40;
    private static final byte[] VALUE = new byte[1 << 20];

    private static final class CountingBuffer extends UnpooledHeapByteBuf {
        long copiedBytes;

        CountingBuffer() {
            super(UnpooledByteBufAllocator.DEFAULT, 0, Integer.MAX_VALUE);
        }

        @Override
        public ByteBuf capacity(int bytes) {
            copiedBytes += writerIndex();
            return super.capacity(bytes);
        }
    }

    @Test
    void a_batch_is_not_copied_again_and_again() {
        CountingBuffer out = new CountingBuffer();
        Request put = Request.of(Verb.PUT, new byte[] {'k'}, VALUE);

        RequestEncoder.encode(
                Request.builder(Verb.BATCH)
                        .parts(Collections.nCopies(PARTS, put))
                        .build(),
                out);

        assertThat(out.copiedBytes).isLessThan(out.writerIndex());
    }

    @Test
    void nor_is_its_reply() {
        CountingBuffer out = new CountingBuffer();
        Item item = new Item(Reply.ok().withBlock(VALUE).line());

        ReplyEncoder.encode(Reply.ok().withItems(Collections.nCopies(PARTS, item)), out);

        assertThat(out.copiedBytes).isLessThan(out.writerIndex());
    }
}
