package io.ringkv.redis.rdb;

/** How a value is stored, with the code that precedes it. */
enum Encoding {
    STRING(0),
    LIST(1),
    SET(2),
    ZSET_TEXT_SCORES(3),
    HASH(4),
    ZSET(5),
    MODULE(7),
    LIST_ZIPLIST(10),
    SET_INTSET(11),
    ZSET_ZIPLIST(12),
    HASH_ZIPLIST(13),
    LIST_OF_ZIPLISTS(14),
    STREAM(15),
    HASH_LISTPACK(16),
    ZSET_LISTPACK(17),
    LIST_OF_LISTPACKS(18),
    STREAM_WITH_COUNTERS(19),
    SET_LISTPACK(20),
    STREAM_WITH_ACTIVE_TIMES(21),
    VALKEY_HASH_WITH_EXPIRY(22),

    /** This one and the next are those of the release candidates of Redis 7.4. */
    EARLY_HASH_WITH_EXPIRY(22),
    EARLY_HASH_LISTPACK_WITH_EXPIRY(23),
    HASH_WITH_EXPIRY(24),
    HASH_LISTPACK_WITH_EXPIRY(25),
    STREAM_WITH_PRODUCERS(26),
    STREAM_WITH_NACKS(27),
    ARRAY(28);

    /** Valkey numbers its own formats from here, and assigns the codes above 21 differently. */
    static final int VALKEY_VERSION_MIN = 80;

    private static final Encoding[] ALL = values();

    final int code;

    Encoding(int code) {
        this.code = code;
    }

    static Encoding of(int code, int version) throws RdbException {
        for (Encoding encoding : ALL) {
            if (encoding.code == code && encoding.existsIn(version)) {
                return encoding;
            }
        }
        throw new RdbException("type " + code + " of RDB version " + version + " is unknown");
    }

    private boolean existsIn(int version) {
        return code < VALKEY_HASH_WITH_EXPIRY.code
                || (this == VALKEY_HASH_WITH_EXPIRY) == (version >= VALKEY_VERSION_MIN);
    }

    /** Whether a stream in this encoding has what the other one has added. */
    boolean includes(Encoding other) {
        return code >= other.code;
    }
}
