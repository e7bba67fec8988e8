package io.ringkv.redis.collection.bloom.legacy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The first chunk of a dump, as release 0.4.0 wrote it. */
public final class BlockedHeaders {
    private BlockedHeaders() {}

    /** @param expansion 0 for a filter that does not scale */
    public static byte[] ofEmptyFilter(double errorRate, long capacity, int expansion) {
        ByteBuffer header = ByteBuffer.allocate(
                        2 * Integer.BYTES + Double.BYTES + BlockedLayer.BYTES)
                .put("RKBF".getBytes(StandardCharsets.US_ASCII))
                .putDouble(errorRate)
                .putInt(expansion);
        BlockedLayer.sized(capacity, expansion == 0 ? errorRate : errorRate / 2).write(header);
        return header.array();
    }
}
