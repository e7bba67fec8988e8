package io.ringkv.redis.types;

import io.ringkv.protocol.keys.Glob;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/** One call of {@code HSCAN}, {@code SSCAN} or {@code ZSCAN}. */
public final class CollectionScan {
    private static final int PATTERN_BYTES_MAX = 4_096;
    private static final int COMPARISONS_PER_STEP = 100;
    private static final int WORD_OVERHEAD_BYTES = 32;

    /** Redis returns a collection up to this size in one call, and programs have come to rely on that. */
    private static final int WHOLE_SIZE_MAX = 128;

    private final Keyspace keys;
    private final long cursor;
    private final List<byte[]> words = new ArrayList<>();
    private long count = 10;
    private @Nullable Glob match;
    private int patternLength;

    public CollectionScan(Args args, Keyspace keys) throws RespException {
        this.keys = keys;
        String digits = args.text(2);
        if (!digits.matches("[0-9]{1,20}") || new BigInteger(digits).bitLength() > Long.SIZE) {
            throw new RespException("ERR invalid cursor");
        }
        this.cursor = Long.parseUnsignedLong(digits);
    }

    /** Like Redis, this ignores the options if the key does not exist. */
    public void parseOptions(Args args, long size) throws RespException {
        for (int i = 3; size > 0 && i < args.count(); i += 2) {
            if (args.is(i, "count", 1)) {
                count = args.integer(i + 1);
            } else if (args.is(i, "match", 1)) {
                patternLength = args.bytes(i + 1).length;
                match = new Glob(args.bytes(i + 1));
            } else {
                throw RespException.syntax();
            }
            if (count < 1) {
                throw RespException.syntax();
            }
        }
        if (patternLength > PATTERN_BYTES_MAX) {
            throw new RespException("ERR a pattern has at most " + PATTERN_BYTES_MAX + " bytes");
        }
        count = size <= WHOLE_SIZE_MAX ? Math.max(count, size) : count;
    }

    public long cursor() {
        return cursor;
    }

    public long count() {
        return count;
    }

    /** Adds an element to the reply if it matches. Only a set has no value. */
    public void add(byte[] name, byte @Nullable [] value) {
        keys.spend((long) patternLength * name.length / COMPARISONS_PER_STEP);
        if (match == null || match.matches(name)) {
            addWord(name);
            if (value != null) {
                addWord(value);
            }
        }
    }

    private void addWord(byte[] word) {
        keys.reserve(WORD_OVERHEAD_BYTES + word.length);
        words.add(word);
    }

    public void write(long nextCursor, RespWriter out) {
        out.array(2);
        out.bulk(Long.toString(nextCursor));
        out.array(words.size());
        words.forEach(out::bulk);
    }
}
