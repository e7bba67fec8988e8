package io.ringkv.script.lua;

import java.io.InputStream;
import java.util.BitSet;
import java.util.function.LongConsumer;

/** The compiler's input: a source with some bytes hidden. It tracks how far it was read. */
final class SourceInput extends InputStream {
    private final byte[] source;
    private final BitSet hidden;
    private final LongConsumer work;
    private int offset;

    SourceInput(byte[] source, BitSet hidden, LongConsumer work) {
        this.source = source;
        this.hidden = hidden;
        this.work = work;
    }

    @Override
    public int read() {
        work.accept(1);
        if (hidden.get(offset)) {
            offset++;
        }
        int position = offset++;
        return position < source.length ? source[position] & 0xff : -1;
    }

    @Override
    public int read(byte[] into, int start, int count) {
        int nextByte = count == 0 ? 0 : read();
        if (count > 0 && nextByte >= 0) {
            into[start] = (byte) nextByte;
        }
        return nextByte < 0 ? -1 : Math.min(count, 1);
    }

    /** Returns the end of the last token read; the compiler looks one byte ahead. */
    int tokenEnd() {
        return offset - 1;
    }
}
