package io.ringkv.redis.types;

import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.collection.HashValue;
import io.ringkv.redis.collection.Iterables;
import io.ringkv.redis.collection.SortedSetValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.Iterator;
import java.util.Objects;

/** {@code OBJECT ENCODING}: the encoding that Redis, with its default settings, would choose for the current content. */
public final class ObjectEncodings {
    private static final int EMBSTR_BYTES_MAX = 44;
    private static final int LISTPACK_ELEMENTS_MAX = 128;
    private static final int LISTPACK_ELEMENT_BYTES_MAX = 64;
    private static final int LISTPACK_LIST_BYTES_MAX = 8 << 10;

    private ObjectEncodings() {}

    static void write(Args args, Keyspace keys, RespWriter out) throws RespException {
        byte[] key = args.bytes(2);
        ValueType type = keys.type(key);
        if (type == null) {
            out.nil();
            return;
        }
        out.bulk(
                switch (type) {
                    case STRING ->
                        keys.length(key) > EMBSTR_BYTES_MAX
                                ? "raw"
                                : ofShortString(Objects.requireNonNull(keys.get(key)));
                    case HASH -> {
                        HashValue hash = keys.openHash(key);
                        String encoding = ofHash(hash);
                        yield hash.hasDeadlines() && encoding.equals("listpack")
                                ? "listpackex"
                                : encoding;
                    }
                    case LIST ->
                        keys.estimateBytes(key) <= LISTPACK_LIST_BYTES_MAX
                                ? "listpack"
                                : "quicklist";
                    case SET ->
                        SetCommands.isIntset(keys.openSet(key))
                                ? "intset"
                                : ofHash(keys.openSet(key));
                    case ZSET -> isListpack(keys.openSortedSet(key)) ? "listpack" : "skiplist";
                    case STREAM -> "stream";
                    case JSON, BLOOM -> "raw";
                });
    }

    private static String ofShortString(byte[] value) {
        return WholeNumber.isNumber(value) ? "int" : "embstr";
    }

    private static String ofHash(HashValue hash) {
        return isListpack(hash) ? "listpack" : "hashtable";
    }

    static boolean isListpack(HashValue hash) {
        Iterable<Integer> lengths = Iterables.map(
                hash.entries(), entry -> Math.max(entry.key().length, entry.value().length));
        return isListpack(hash.size(), lengths);
    }

    public static boolean isListpack(SortedSetValue set) {
        Iterable<Integer> lengths =
                Iterables.map(set.range(0, set.size(), false), each -> each.member().length);
        return isListpack(set.size(), lengths);
    }

    private static boolean isListpack(long size, Iterable<Integer> lengths) {
        boolean fits = size <= LISTPACK_ELEMENTS_MAX;
        for (Iterator<Integer> all = lengths.iterator(); fits && all.hasNext(); ) {
            fits = all.next() <= LISTPACK_ELEMENT_BYTES_MAX;
        }
        return fits;
    }
}
