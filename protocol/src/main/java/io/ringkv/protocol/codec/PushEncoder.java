package io.ringkv.protocol.codec;

import io.netty.buffer.ByteBuf;
import io.ringkv.protocol.Push;

/** Writes a push, which may appear between replies but never inside one. */
public final class PushEncoder {
    private PushEncoder() {}

    public static void encode(Push push, ByteBuf out) {
        WordWriter.ascii(out, "! ");
        if (push.parsedBlock() != null) {
            WordWriter.ascii(out, push.event());
            WordWriter.ascii(out, " len=");
            WordWriter.lengthAndBlock(out, (StreamedValue) push.parsedBlock());
        } else {
            LineWriter.write(push.line(), out, false);
        }
    }
}
