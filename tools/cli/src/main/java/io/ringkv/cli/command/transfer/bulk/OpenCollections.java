package io.ringkv.cli.command.transfer.bulk;

import io.ringkv.model.keys.CollectionPart;
import io.ringkv.protocol.keys.KeyText;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The collections of a file whose last part is still to come. A backup interleaves those of its nodes. A part that is
 * missing or repeated would silently change the content, so it is refused.
 */
final class OpenCollections {
    private static final int OPEN_MAX = 10_000;

    /** The number of the last part of each. */
    private final Map<ByteBuffer, Long> lastParts = new LinkedHashMap<>();

    /** A first part is always accepted, because a resumed export starts its collection again. */
    void add(CollectionPart part) throws IOException {
        ByteBuffer key = ByteBuffer.wrap(part.key());
        long expected = lastParts.getOrDefault(key, 0L) + 1;
        if (!part.isFirst() && part.number() != expected) {
            throw new IOException(KeyText.of(part.key()) + " has part " + part.number()
                    + " where part " + expected
                    + " belongs; keep all lines of a collection, in their order");
        }
        if (part.more()) {
            lastParts.put(key, part.number());
        } else {
            lastParts.remove(key);
        }
        if (lastParts.size() > OPEN_MAX) {
            throw new IOException("more than " + OPEN_MAX + " collections lack their last part");
        }
    }

    boolean isEmpty() {
        return lastParts.isEmpty();
    }

    /** Returns the key of the oldest one, for a message. */
    String first() {
        return KeyText.of(lastParts.keySet().iterator().next().array());
    }
}
