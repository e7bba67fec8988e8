package io.ringkv.protocol.codec;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.protocol.ParsedValue;

/** A block that is encoded straight into a connection's output, so that a large one needs no copy on the heap. */
public interface StreamedValue extends ParsedValue {
    void writeTo(ByteBuf out);

    @Override
    default byte[] encode() {
        ByteBuf out = Unpooled.buffer();
        writeTo(out);
        return ByteBufUtil.getBytes(out);
    }
}
