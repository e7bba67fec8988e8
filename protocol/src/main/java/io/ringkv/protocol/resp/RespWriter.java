package io.ringkv.protocol.resp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;

import java.nio.charset.StandardCharsets;

/** Writes replies in version 2 or 3 of RESP. Reused from reply to reply. */
final class RespWriter {
    private static final int CRLF = '\r' << 8 | '\n';
    private static final int OK = '+' << 16 | 'O' << 8 | 'K';

    /** With its mark and the line end, such a number has eight bytes at most. */
    private static final int SHORT_NUMBER_MAX = 99_999;

    private ByteBuf out = io.netty.buffer.Unpooled.EMPTY_BUFFER;
    private boolean resp3;

    /** Returns a position that grows with each written byte. */
    int position() {
        return out.writerIndex();
    }

    RespWriter to(ByteBuf newOut, boolean version3) {
        out = newOut;
        resp3 = version3;
        return this;
    }

    void ok() {
        out.writeMedium(OK).writeShort(CRLF);
    }

    void simple(String text) {
        out.writeByte('+');
        line(text);
    }

    /** @param text begins with the word that clients act on; line ends become spaces */
    void error(String text) {
        out.writeByte('-');
        line(text.replace('\r', ' ').replace('\n', ' '));
    }

    void number(long value) {
        head(':', value);
    }

    void bulk(String text) {
        bulk(text.getBytes(StandardCharsets.UTF_8));
    }

    void bulk(byte[] bytes) {
        head('$', bytes.length);
        out.writeBytes(bytes);
        out.writeShort(CRLF);
    }

    /** Writes a text of several lines, which version 3 marks as such. */
    void text(String text) {
        if (!resp3) {
            bulk(text);
            return;
        }
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        head('=', bytes.length + 4);
        ascii("txt:");
        out.writeBytes(bytes);
        out.writeShort(CRLF);
    }

    /** Writes the reply for something that is not there. */
    void nothing() {
        line(resp3 ? "_" : "$-1");
    }

    /** Writes the reply for a list that is not there. */
    void noArray() {
        line(resp3 ? "_" : "*-1");
    }

    void array(int size) {
        head('*', size);
    }

    /** Begins a map, whose keys and values follow in turn. */
    void map(int pairs) {
        head(resp3 ? '%' : '*', resp3 ? pairs : 2L * pairs);
    }

    void set(int size) {
        head(resp3 ? '~' : '*', size);
    }

    /** Writes a reply that is in RESP already. */
    void raw(byte[] bytes) {
        out.writeBytes(bytes);
    }

    /** Writes the line of a number. Each write to a buffer has its checks, so a short line is one write. */
    private void head(char mark, long number) {
        if (number < 0 || number > SHORT_NUMBER_MAX) {
            out.writeByte(mark);
            ascii(Long.toString(number));
            out.writeShort(CRLF);
            return;
        }
        long bytes = (long) CRLF << 48;
        int end = out.writerIndex() + 3;
        int rest = (int) number;
        do {
            bytes = bytes >>> Byte.SIZE | (long) ('0' + rest % 10) << 56;
            rest /= 10;
            end++;
        } while (rest > 0);
        out.writeLong(bytes >>> Byte.SIZE | (long) mark << 56).writerIndex(end);
    }

    private void line(String text) {
        ByteBufUtil.writeUtf8(out, text);
        out.writeShort(CRLF);
    }

    private void ascii(String text) {
        ByteBufUtil.writeAscii(out, text);
    }
}
