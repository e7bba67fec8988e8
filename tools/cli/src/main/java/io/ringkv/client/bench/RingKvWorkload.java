package io.ringkv.client.bench;

import java.nio.ByteBuffer;

/** GETs and PUTs over the text protocol. */
public final class RingKvWorkload extends Workload {
    /** A longer value is sent as a block, because the line length is limited. */
    private static final int INLINE_BYTES_MAX = 1_024;

    /** The verb, the {@code --length} option, spaces and line endings. */
    private static final int FRAMING_BYTES_MAX = 40;

    private static final int VALUE_LENGTH_OFFSET = "VALUE ".length();
    private static final int ERROR_CODE_WORD = 2;

    private final RequestMix mix;
    private final byte[] get;
    private final byte[] put;

    public RingKvWorkload(RequestMix mix, NumberedKeys keys, long seed) {
        super(keys, seed);
        this.mix = mix;
        String options = mix.options().isEmpty() ? "" : mix.options() + " ";
        this.get = ascii("GET " + options);
        this.put = ascii("PUT " + options);
    }

    @Override
    public int operationBytesMax() {
        return FRAMING_BYTES_MAX + put.length + keyBytes() + mix.values().bytesMax();
    }

    @Override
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

    @Override
    public ReplyLine parseReply(ByteBuffer in, int end) {
        return switch (in.get(in.position())) {
            case 'O' -> ReplyLine.DONE;
            case 'V' -> ReplyLine.value(number(in, in.position() + VALUE_LENGTH_OFFSET));
            // An error line has its class and then its code. NOT_FOUND is a single word.
            default -> ReplyLine.failed(word(in, end, ERROR_CODE_WORD));
        };
    }
}
