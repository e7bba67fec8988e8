package io.ringkv.node.core.script;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * The source of a script as the key of a map. Job queues send scripts of 20 kB with every call, and a CRC costs a
 * fraction of SHA-1 or {@link Arrays#hashCode}. It is comparable, which keeps a hash map fast despite collisions.
 */
record Source(byte[] bytes) implements Comparable<Source> {
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Source source && Arrays.equals(bytes, source.bytes);
    }

    @Override
    public int hashCode() {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    @Override
    public int compareTo(Source other) {
        return Arrays.compare(bytes, other.bytes);
    }
}
