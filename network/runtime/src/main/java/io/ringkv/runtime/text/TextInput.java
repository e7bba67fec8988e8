package io.ringkv.runtime.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * Converts input to UTF-8 from the encoding that its byte-order mark (BOM) indicates, and removes the BOM. Input
 * without a BOM is returned unchanged. It reads no further ahead than the BOM requires, because the sender may wait for
 * a reply to its first line.
 */
public final class TextInput {
    private static final int BOM_BYTES_MAX = 3;

    private TextInput() {}

    public static InputStream skipBom(InputStream in) throws IOException {
        PushbackInputStream ahead = new PushbackInputStream(in, BOM_BYTES_MAX);
        if (readBom(ahead, 0xEF, 0xBB, 0xBF)) {
            return ahead;
        }
        if (readBom(ahead, 0xFF, 0xFE)) {
            return new Utf8Transcoder(ahead, StandardCharsets.UTF_16LE);
        }
        return readBom(ahead, 0xFE, 0xFF)
                ? new Utf8Transcoder(ahead, StandardCharsets.UTF_16BE)
                : ahead;
    }

    /** Whether the input continues with these bytes; if so, they are consumed. */
    private static boolean readBom(PushbackInputStream in, int... bom) throws IOException {
        for (int i = 0; i < bom.length; i++) {
            int next = in.read();
            if (next != bom[i]) {
                if (next >= 0) {
                    in.unread(next);
                }
                while (--i >= 0) {
                    in.unread(bom[i]);
                }
                return false;
            }
        }
        return true;
    }

    /** Converts text of another encoding to UTF-8. */
    private static final class Utf8Transcoder extends InputStream {
        private static final int CHUNK_CHARS = 8_192;

        private final Reader text;
        private final char[] chars = new char[CHUNK_CHARS + 1];
        private byte[] bytes = {};
        private int at;

        Utf8Transcoder(InputStream in, Charset encoding) {
            text = new InputStreamReader(in, encoding.newDecoder());
        }

        @Override
        public int read() throws IOException {
            return fill() ? bytes[at++] & 0xFF : -1;
        }

        @Override
        public int read(byte[] to, int from, int count) throws IOException {
            if (count == 0) {
                return 0;
            }
            if (!fill()) {
                return -1;
            }
            int taken = Math.min(count, available());
            System.arraycopy(bytes, at, to, from, taken);
            at += taken;
            return taken;
        }

        @Override
        public int available() {
            return bytes.length - at;
        }

        /** Makes sure that bytes are ready. Returns false at the end. */
        private boolean fill() throws IOException {
            if (at == bytes.length) {
                int count = decode(0, CHUNK_CHARS);
                if (count > 0 && Character.isHighSurrogate(chars[count - 1])) {
                    // Half of a surrogate pair has no bytes in UTF-8.
                    count += decode(count, 1);
                }
                bytes = new String(chars, 0, count).getBytes(StandardCharsets.UTF_8);
                at = 0;
            }
            return at < bytes.length;
        }

        private int decode(int from, int count) throws IOException {
            try {
                return Math.max(0, text.read(chars, from, count));
            } catch (CharacterCodingException e) {
                throw new IOException(
                        "the text starts with the byte-order mark of UTF-16, but is not valid UTF-16;"
                                + " save it as UTF-8",
                        e);
            }
        }

        @Override
        public void close() throws IOException {
            text.close();
        }
    }
}
