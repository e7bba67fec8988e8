package io.ringkv.script.lua;

import java.io.InputStream;
import java.util.BitSet;
import java.util.function.LongConsumer;

/**
 * The compiler's input: a source with some bytes hidden, and with the parameter {@code arg} before each "..." of a
 * parameter list. It tracks how far it was read.
 */
final class SourceInput extends InputStream {
    private static final String ARG = "arg,";

    private final byte[] source;
    private final BitSet hidden;
    private final BitSet varargs;
    private final LongConsumer work;
    private int offset;

    /** How much of {@link #ARG} has been read at this offset. */
    private int inserted;

    SourceInput(byte[] source, BitSet hidden, BitSet varargs, LongConsumer work) {
        this.varargs = varargs;
        this.source = source;
        this.hidden = hidden;
        this.work = work;
    }

    @Override
    public int read() {
        work.accept(1);
        if (varargs.get(offset) && inserted < ARG.length()) {
            return ARG.charAt(inserted++);
        }
        inserted = 0;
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
        return inserted > 0 ? offset : offset - 1;
    }
}
