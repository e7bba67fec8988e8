package io.ringkv.redis.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledHeapByteBuf;
import io.ringkv.protocol.record.Bytes;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.IntConsumer;

/** Writes replies in RESP2 or RESP3. One instance is reused for many replies. */
public final class RespWriter {
    /** Thrown when a reply outgrows the limit that {@link #limit} has set. */
    public static final class ReplyTooLargeException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public ReplyTooLargeException() {
            super(null, null, false, false);
        }
    }

    private static final int CRLF = '\r' << 8 | '\n';
    private static final int OK = '+' << 16 | 'O' << 8 | 'K';

    /** Up to this number, a header with its type byte and line end fits into eight bytes. */
    private static final int SHORT_NUMBER_MAX = 99_999;

    private ByteBuf out = Unpooled.EMPTY_BUFFER;
    private boolean resp3;
    private long positionMax = Long.MAX_VALUE;
    private @Nullable IntConsumer onFull;

    /** Directs the following replies to a buffer. */
    public RespWriter to(ByteBuf buffer, boolean useResp3) {
        out = buffer;
        resp3 = useResp3;
        positionMax = Long.MAX_VALUE;
        onFull = null;
        return this;
    }

    /** Returns the write position in the buffer. */
    public int position() {
        return out.writerIndex();
    }

    /** Discards everything that was written after this position. */
    public void truncate(int position) {
        out.writerIndex(position);
    }

    /** Makes space for a long reply at once. Netty grows a large buffer in fixed steps, which takes quadratic time. */
    public void reserve(long bytes) {
        out.ensureWritable(Math.toIntExact(bytes));
    }

    /** Makes a bulk string fail if it would end after this position. */
    public void limit(long position) {
        positionMax = position;
    }

    /** Sets an action that empties the buffer when it reaches the {@link #limit}, so that the reply can go on. It gets the length of the next element. */
    public RespWriter whenFull(IntConsumer action) {
        onFull = action;
        return this;
    }

    public void ok() {
        out.writeMedium(OK).writeShort(CRLF);
    }

    public void simple(String text) {
        requireSpace(0);
        out.writeByte('+');
        line(text);
    }

    /** @param text starts with the error code that clients act on; line ends become spaces */
    public void error(String text) {
        out.writeByte('-');
        line(text.replace('\r', ' ').replace('\n', ' '));
    }

    public void integer(long value) {
        requireSpace(0);
        header(':', value);
    }

    /** Writes 1 or 0. */
    public void integer(boolean value) {
        integer(value ? 1 : 0);
    }

    /** Writes a boolean, which is an integer in RESP2. */
    public void bool(boolean value) {
        requireSpace(0);
        out.writeByte(resp3 ? '#' : ':');
        line(resp3 ? value ? "t" : "f" : value ? "1" : "0");
    }

    public void bulk(String text) {
        bulk(text.getBytes(StandardCharsets.UTF_8));
    }

    public void bulk(byte[] bytes) {
        bulk(bytes, 0, bytes.length);
    }

    /** @param bytes a part of an array */
    public void bulk(ByteBuffer bytes) {
        bulk(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
    }

    private void bulk(byte[] bytes, int from, int length) {
        requireSpace(length);
        if (length <= SHORT_NUMBER_MAX && out instanceof UnpooledHeapByteBuf heap) {
            bulkToArray(heap, bytes, from, length);
            return;
        }
        header('$', length);
        if (out instanceof UnpooledHeapByteBuf heap && length > 2 * heap.capacity()) {
            // The array of a reply that is one long string can then be passed on without a copy.
            heap.capacity(heap.writerIndex() + length + Short.BYTES);
        }
        out.writeBytes(bytes, from, length);
        out.writeShort(CRLF);
    }

    /** The buffer's checks for each of three writes would be most of the time of a long array of short strings. */
    private static void bulkToArray(UnpooledHeapByteBuf heap, byte[] bytes, int from, int length) {
        heap.ensureWritable(Long.BYTES + length + Short.BYTES);
        byte[] array = heap.array();
        long header = shortHeader('$', length);
        int at = heap.writerIndex() + lengthOf(header);
        Bytes.putLong(array, heap.writerIndex(), header);
        System.arraycopy(bytes, from, array, at, length);
        Bytes.putShort(array, at + length, CRLF);
        heap.writerIndex(at + length + Short.BYTES);
    }

    /** Writes a floating-point number: a double in RESP3, a bulk string in RESP2. */
    public void decimal(double value) {
        decimal(Doubles.text(value));
    }

    public void decimal(byte[] digits) {
        if (resp3) {
            requireSpace(digits.length);
            out.writeByte(',').writeBytes(digits).writeShort(CRLF);
        } else {
            bulk(digits);
        }
    }

    public void integerOrNil(@Nullable Long value) {
        if (value == null) {
            nil();
        } else {
            integer(value);
        }
    }

    public void decimalOrNil(@Nullable Double value) {
        if (value == null) {
            nil();
        } else {
            decimal(value);
        }
    }

    /** Starts a list of pairs, each of which starts with {@link #pair}. RESP2 has a flat array instead. */
    public void pairs(long count) {
        array(resp3 ? count : 2 * count);
    }

    public void pair() {
        if (resp3) {
            array(2);
        }
    }

    public boolean isResp3() {
        return resp3;
    }

    private void requireSpace(int bytes) {
        if ((long) out.writerIndex() + bytes > positionMax) {
            if (onFull == null) {
                throw new ReplyTooLargeException();
            }
            onFull.accept(bytes);
        }
    }

    public void bulkOrNil(byte @Nullable [] bytes) {
        if (bytes == null) {
            nil();
        } else {
            bulk(bytes);
        }
    }

    /** Writes human-readable text: a verbatim string in RESP3, a bulk string in RESP2. */
    public void verbatim(String text) {
        if (!resp3) {
            bulk(text);
            return;
        }
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        header('=', bytes.length + 4);
        ByteBufUtil.writeAscii(out, "txt:");
        out.writeBytes(bytes);
        out.writeShort(CRLF);
    }

    public void nil() {
        requireSpace(0);
        line(resp3 ? "_" : "$-1");
    }

    public void nilArray() {
        requireSpace(0);
        line(resp3 ? "_" : "*-1");
    }

    public void array(long size) {
        header('*', size);
    }

    /** Starts a map. Its keys and values follow alternately. */
    public void map(long pairs) {
        header(resp3 ? '%' : '*', resp3 ? pairs : 2 * pairs);
    }

    /** Starts a push, which is an array in RESP2. */
    public void push(int size) {
        header(resp3 ? '>' : '*', size);
    }

    public void set(long size) {
        header(resp3 ? '~' : '*', size);
    }

    /** Copies bytes that are already encoded in RESP. */
    public void raw(byte[] bytes, int from, int to) {
        out.writeBytes(bytes, from, to - from);
    }

    /** Every write to a buffer checks its bounds, so a short header is assembled in a long and written at once. */
    private void header(char type, long number) {
        if (number < 0 || number > SHORT_NUMBER_MAX) {
            out.writeByte(type);
            ByteBufUtil.writeAscii(out, Long.toString(number));
            out.writeShort(CRLF);
            return;
        }
        long header = shortHeader(type, (int) number);
        int end = out.writerIndex() + lengthOf(header);
        out.writeLong(header).writerIndex(end);
    }

    private static int lengthOf(long header) {
        return Long.BYTES - Long.numberOfTrailingZeros(header) / Byte.SIZE;
    }

    private static long shortHeader(char type, int number) {
        long bytes = (long) CRLF << 48;
        int rest = number;
        do {
            bytes = bytes >>> Byte.SIZE | (long) ('0' + rest % 10) << 56;
            rest /= 10;

        } while (rest > 0);
        return bytes >>> Byte.SIZE | (long) type << 56;
    }

    private void line(String text) {
        ByteBufUtil.writeUtf8(out, text);
        out.writeShort(CRLF);
    }
}
