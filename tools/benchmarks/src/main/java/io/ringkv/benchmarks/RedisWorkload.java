package io.ringkv.benchmarks;

import io.ringkv.client.bench.NumberedKeys;
import io.ringkv.client.bench.Operation;
import io.ringkv.client.bench.ReplyLine;
import io.ringkv.client.bench.Values;
import io.ringkv.client.bench.Workload;

import java.nio.ByteBuffer;

/** Sends GET or SET over RESP. */
final class RedisWorkload extends Workload {
    private static final byte[] SET = ascii("*3\r\n$3\r\nSET\r\n$");
    private static final byte[] GET = ascii("*2\r\n$3\r\nGET\r\n$");
    private static final byte[] EOL = ascii("\r\n");
    /** The length prefixes of a key and a value, with their line endings. */
    private static final int FRAMING_BYTES_MAX = 40;

    private final boolean reads;
    private final Values values;

    RedisWorkload(boolean reads, Values values, NumberedKeys keys, long seed) {
        super(keys, seed);
        this.reads = reads;
        this.values = values;
    }

    @Override
    public int operationBytesMax() {
        return SET.length + keyBytes() + values.bytesMax() + FRAMING_BYTES_MAX;
    }

    @Override
    public Operation append(ByteBuffer out) {
        out.put(reads ? GET : SET).put(ascii(Integer.toString(keyBytes()))).put(EOL);
        appendKey(out);
        out.put(EOL);
        if (reads) {
            return Operation.READ;
        }
        appendValue(out);
        return Operation.WRITE;
    }

    private void appendValue(ByteBuffer out) {
        int bytes = values.bytes(random);
        out.put(ascii("$" + bytes)).put(EOL);
        values.append(bytes, random, out);
        out.put(EOL);
    }

    @Override
    public ReplyLine parseReply(ByteBuffer in, int end) {
        byte secondByte = in.get(in.position() + 1);
        return switch (in.get(in.position())) {
            case '+' -> ReplyLine.DONE;
            case '$' ->
                secondByte == '-' ? ReplyLine.DONE : ReplyLine.value(number(in, in.position() + 1));
            default -> ReplyLine.failed(word(in, end, 0));
        };
    }
}
