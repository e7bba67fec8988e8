package io.ringkv.cli.bench;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;

/** Generates one connection's GETs and PUTs on random keys, in the text protocol, and parses their replies. */
public final class Workload {
    /** A longer value is sent as a block, because the line length is limited. */
    private static final int INLINE_BYTES_MAX = 1_024;

    /** The verb, the {@code --length} option, spaces and line endings. */
    private static final int FRAMING_BYTES_MAX = 40;

    private static final int VALUE_LENGTH_OFFSET = "VALUE ".length();
    private static final int ERROR_CODE_WORD = 2;

    private final NumberedKeys keys;
    private final SplittableRandom random;
    private final RequestMix mix;
    private final byte[] get;
    private final byte[] put;

    public Workload(RequestMix mix, NumberedKeys keys, long seed) {
        this.keys = keys;
        this.random = new SplittableRandom(seed);
        this.mix = mix;
        String options = mix.options().isEmpty() ? "" : mix.options() + " ";
        this.get = ascii("GET " + options);
        this.put = ascii("PUT " + options);
    }

    /** Returns the maximum size of one request. */
    public int operationBytesMax() {
        return FRAMING_BYTES_MAX + put.length + keys.keyBytes() + mix.values().bytesMax();
    }

    /** Appends the request of one operation. */
    public Operation append(ByteBuffer out) {
        if (random.nextInt(100) < mix.readPercent()) {
            out.put(get);
            appendKey(out);
            out.put((byte) '\n');
            return Operation.READ;
        }
        int bytes = mix.values().bytes(random);
        boolean inline = bytes <= INLINE_BYTES_MAX;
        out.put(put);
        if (!inline) {
            out.put(ascii("--length=" + bytes + " "));
        }
        appendKey(out);
        out.put((byte) (inline ? ' ' : '\n'));
        mix.values().append(bytes, random, out);
        out.put((byte) '\n');
        return Operation.WRITE;
    }

    /** Parses the reply line that starts at the buffer's position, without advancing it. */
    public ReplyLine parseReply(ByteBuffer in, int end) {
        return switch (in.get(in.position())) {
            case 'O' -> ReplyLine.DONE;
            case 'V' -> ReplyLine.value(number(in, in.position() + VALUE_LENGTH_OFFSET));
            // An error line has its class and then its code. NOT_FOUND is a single word.
            default -> ReplyLine.failed(word(in, end, ERROR_CODE_WORD));
        };
    }

    private void appendKey(ByteBuffer out) {
        keys.append(random.nextInt(keys.size()), out);
    }

    public static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the decimal number that starts at this index. */
    private static int number(ByteBuffer in, int at) {
        int number = 0;
        for (int i = at; in.get(i) >= '0' && in.get(i) <= '9'; i++) {
            number = number * 10 + in.get(i) - '0';
        }
        return number;
    }

    /** Returns the word of a line at the given index, or the last word if there are fewer. */
    private static String word(ByteBuffer in, int end, int index) {
        byte[] line = new byte[end - in.position()];
        in.get(in.position(), line);
        String[] words = new String(line, StandardCharsets.UTF_8).trim().split(" ", -1);
        return words[Math.min(index, words.length - 1)];
    }
}
