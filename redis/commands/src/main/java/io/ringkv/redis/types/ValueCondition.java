package io.ringkv.redis.types;

import com.dynatrace.hash4j.hashing.Hashing;

import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** One of the options {@code IFEQ}, {@code IFNE}, {@code IFDEQ} and {@code IFDNE}, with its argument. */
record ValueCondition(String option, byte[] expected) {
    static final String SYNTAX = "IFEQ value|IFNE value|IFDEQ digest|IFDNE digest";
    static final List<String> OPTIONS = List.of("ifeq", "ifne", "ifdeq", "ifdne");

    private static final int DIGEST_CHARS = 16;
    private static final int BYTES_PER_STEP = 512;

    /** Returns null unless the argument is such an option, and another argument follows. */
    static @Nullable ValueCondition at(Args args, int i) {
        return i + 1 < args.count() && OPTIONS.contains(args.option(i))
                ? new ValueCondition(args.option(i), args.bytes(i + 1))
                : null;
    }

    /** Returns the 64-bit XXH3 hash in hexadecimal, which clients also compute themselves. */
    static String digest(byte[] value, Keyspace keys) {
        keys.spend(value.length / BYTES_PER_STEP);
        return HexFormat.of().toHexDigits(Hashing.xxh3_64().hashBytesToLong(value));
    }

    /** A missing key differs from every value. */
    boolean holds(Keyspace keys, byte[] key) throws RespException {
        byte[] value = keys.get(key);
        return (value != null && matches(value, keys)) == option.endsWith("eq");
    }

    private boolean matches(byte[] value, Keyspace keys) throws RespException {
        if (!option.startsWith("ifd")) {
            return Arrays.equals(value, expected);
        }
        if (expected.length != DIGEST_CHARS) {
            throw new RespException(
                    "ERR must be exactly " + DIGEST_CHARS + " hexadecimal characters");
        }
        return digest(value, keys)
                .equalsIgnoreCase(new String(expected, StandardCharsets.US_ASCII));
    }
}
