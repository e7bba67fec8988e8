package io.ringkv.redis.command;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.zip.CRC32C;

/**
 * The source of a script, which its calls share, so that it is hashed only once. Threads may race to compute the same
 * hashes. It is comparable, which keeps a hash map fast despite collisions.
 */
public final class ScriptSource implements Comparable<ScriptSource> {
    private final byte[] bytes;
    private final boolean isRepetition;
    private int hash;
    private @Nullable String digest;
    private @Nullable Boolean usesOnlyDeclaredKeys;

    public ScriptSource(byte[] bytes) {
        this(bytes, false);
    }

    private ScriptSource(byte[] bytes, boolean isRepetition) {
        this.bytes = bytes;
        this.isRepetition = isRepetition;
    }

    /** Returns this source for the later calls of the same batch, which neither count nor send it again. */
    public ScriptSource asRepetition() {
        ScriptSource repetition = new ScriptSource(bytes, true);
        repetition.hash = hash;
        repetition.digest = digest;
        return repetition;
    }

    public boolean isRepetition() {
        return isRepetition;
    }

    public byte[] bytes() {
        return bytes;
    }

    /** Returns the SHA-1 in hexadecimal, which the script engine's function computes the first time. */
    public String digest(Function<byte[], String> sha1) {
        String known = digest;
        if (known == null) {
            known = sha1.apply(bytes);
            digest = known;
        }
        return known;
    }

    /** Returns the result of the analysis, which runs only the first time. */
    public boolean usesOnlyDeclaredKeys(Predicate<byte[]> analysis) {
        Boolean known = usesOnlyDeclaredKeys;
        if (known == null) {
            known = analysis.test(bytes);
            usesOnlyDeclaredKeys = known;
        }
        return known;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ScriptSource source && Arrays.equals(bytes, source.bytes);
    }

    /** A CRC costs a fraction of SHA-1 or {@link Arrays#hashCode}, which matters if each call brings its source. */
    @Override
    public int hashCode() {
        int known = hash;
        if (known == 0) {
            CRC32C crc = new CRC32C();
            crc.update(bytes);
            known = (int) crc.getValue();
            hash = known;
        }
        return known;
    }

    @Override
    public int compareTo(ScriptSource other) {
        return Arrays.compare(bytes, other.bytes);
    }
}
