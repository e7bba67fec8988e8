package io.ringkv.benchmarks;

import io.ringkv.client.bench.NumberedKeys;
import io.ringkv.client.bench.Operation;
import io.ringkv.client.bench.ReplyLine;
import io.ringkv.client.bench.Values;
import io.ringkv.client.bench.Workload;

import java.nio.ByteBuffer;

/**
 * Sends GET, SET or ECHO over RESP, optionally with WAIT 1 after each SET or each batch. ECHO measures the cost of a
 * request that does no work.
 */
final class RedisWorkload extends Workload {
    private static final byte[] WAIT = ascii("*3\r\n$4\r\nWAIT\r\n$1\r\n1\r\n$4\r\n1000\r\n");
    private static final byte[] SET = ascii("*3\r\n$3\r\nSET\r\n$");
    private static final byte[] GET = ascii("*2\r\n$3\r\nGET\r\n$");
    private static final byte[] ECHO = ascii("*2\r\n$4\r\nECHO\r\n");
    private static final byte[] EOL = ascii("\r\n");
    /** The length prefixes of a key and a value, with their line endings. */
    private static final int FRAMING_BYTES_MAX = 40;

    /** The requests that a batch consists of. */
    enum Kind {
        SET,
        SET_AND_WAIT_EACH,
        SETS_THEN_ONE_WAIT,
        GET,
        ECHO
    }

    private final Kind kind;
    private final Values values;
    private int batchSize;

    RedisWorkload(Kind kind, Values values, NumberedKeys keys, long seed) {
        super(keys, seed);
        this.kind = kind;
        this.values = values;
    }

    @Override
    public int operationBytesMax() {
        return SET.length + keyBytes() + values.bytesMax() + FRAMING_BYTES_MAX + WAIT.length;
    }

    @Override
    public Operation append(ByteBuffer out) {
        if (kind == Kind.ECHO) {
            appendValue(out.put(ECHO));
            return Operation.READ;
        }
        out.put(kind == Kind.GET ? GET : SET)
                .put(ascii(Integer.toString(keyBytes())))
                .put(EOL);
        appendKey(out);
        out.put(EOL);
        if (kind == Kind.GET) {
            return Operation.READ;
        }
        appendValue(out);
        if (kind == Kind.SET_AND_WAIT_EACH) {
            out.put(WAIT);
        }
        return Operation.WRITE;
    }

    private void appendValue(ByteBuffer out) {
        int bytes = values.bytes(random);
        out.put(ascii("$" + bytes)).put(EOL);
        values.append(bytes, random, out);
        out.put(EOL);
    }

    @Override
    public void endBatch(int operations, ByteBuffer out) {
        batchSize = operations;
        if (kind == Kind.SETS_THEN_ONE_WAIT) {
            out.put(WAIT);
        }
    }

    @Override
    public ReplyLine parseReply(ByteBuffer in, int end) {
        byte secondByte = in.get(in.position() + 1);
        return switch (in.get(in.position())) {
            // With a WAIT, a SET is complete only after the WAIT's reply.
            case '+' -> kind == Kind.SET ? ReplyLine.DONE : new ReplyLine(0, 0, null);
            case ':' ->
                new ReplyLine(
                        kind == Kind.SETS_THEN_ONE_WAIT ? batchSize : 1,
                        0,
                        secondByte == '0' ? "NO_REPLICA" : null);
            case '$' ->
                secondByte == '-' ? ReplyLine.DONE : ReplyLine.value(number(in, in.position() + 1));
            default -> ReplyLine.failed(word(in, end, 0));
        };
    }
}
