package io.ringkv.client.bench;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;

/** Generates one connection's requests on random keys, and parses their replies. There is one subclass per protocol. */
public abstract class Workload {
    protected final SplittableRandom random;
    private final NumberedKeys keys;

    protected Workload(NumberedKeys keys, long seed) {
        this.keys = keys;
        this.random = new SplittableRandom(seed);
    }

    /** Returns the maximum size of one operation, including its share of the batch trailer. */
    public abstract int operationBytesMax();

    /** Appends the request of one operation. */
    public abstract Operation append(ByteBuffer out);

    /** Parses the reply line that starts at the buffer's position. Need not advance the position. */
    public abstract ReplyLine parseReply(ByteBuffer in, int end);

    protected final int keyBytes() {
        return keys.keyBytes();
    }

    protected final void appendKey(ByteBuffer out) {
        keys.append(random.nextInt(keys.size()), out);
    }

    public static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the decimal number that starts at this index. */
    protected static int number(ByteBuffer in, int at) {
        int number = 0;
        for (int i = at; in.get(i) >= '0' && in.get(i) <= '9'; i++) {
            number = number * 10 + in.get(i) - '0';
        }
        return number;
    }

    /** Returns the word of a line at the given index, or the last word if there are fewer. */
    protected static String word(ByteBuffer in, int end, int index) {
        byte[] line = new byte[end - in.position()];
        in.get(in.position(), line);
        String[] words = new String(line, StandardCharsets.UTF_8).trim().split(" ", -1);
        return words[Math.min(index, words.length - 1)];
    }
}
