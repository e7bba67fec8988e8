package io.ringkv.protocol;

/**
 * The versions of the format that members of a cluster share: records, options and messages. Members of several
 * releases run side by side during an upgrade, so the coordinators enable a new format only once every member supports
 * it.
 */
public final class Formats {
    /** The format of version 0.1.0. */
    public static final int FIRST = 1;

    /**
     * The newest format that this build supports. Format 2 adds key expiry, counters, APPEND, key scans, multi-key
     * operations, databases and users. Format 3 adds collections, shards, cross-slot transactions and ACL rules that name
     * any Redis command, and forwards Redis commands unchanged to their primary. Format 4 adds ACL rules for databases,
     * the reply cache, log tails, Sentinels, colocation, paged strings, deltas, settings, and the values of Redis 8.
     * Format 5 adds {@code JSON.NUMPOWBY}, forced stream ids, short cursors, flush notices, replica ports, client capacity,
     * deletes whose request ids have their own rows, frames for all forwarded requests, and consistency groups.
     * Format 6 makes {@code strict} and the cluster secret the defaults.
     */
    public static final int NEWEST = 6;

    /** The first format whose members can store hashes, lists, sets, sorted sets and streams. */
    public static final int COLLECTIONS = 3;

    /** The first format whose members exchange pub/sub messages, and know tracked keys and each other's clients. */
    public static final int MESSAGES = 3;

    /** The first format whose nodes may have several shards. */
    public static final int SHARDS = 3;

    /** The first format whose members take part in cross-slot transactions. */
    public static final int TRANSACTIONS = 3;

    /** The first format whose views list the Sentinels. */
    public static final int SENTINELS = 4;

    /** A primary region, and reads that go to the nearest replica. */
    public static final int REGIONS = 3;

    /** The first format whose nodes run the commands of a coordinator's console. */
    public static final int CONSOLE = 3;

    /** The first format whose nodes cache replies, so that they can retry every request of their clients. */
    public static final int REPLY_CACHE = 4;

    /** The first format whose nodes forward the digests of scripts. */
    public static final int PINNED_SCRIPTS = 4;

    /** The first format in which transactions wait for their turn, and messages, pops, keyless commands and tracking follow their order. */
    public static final int ORDERED_TRANSACTIONS = 4;

    /** The first format whose incremental slot transfers may delete keys, and span several terms. */
    public static final int LOG_TAILS = 4;

    /** The first format whose operations may have more rows than one log entry, and use several databases. */
    public static final int LARGE_OPERATIONS = 4;

    /** The first format whose members can read ACL rules that name databases. */
    public static final int DATABASE_RULES = 4;

    /** The first format whose coordinators can colocate database 0, and whose heartbeats report the load. */
    public static final int COLOCATION = 4;

    /** The first format whose members can store a string in pages. */
    public static final int PAGED_STRINGS = 4;

    /** The first format with the empty key, and with names and lines above the following two limits. */
    public static final int LONG_KEYS = 4;

    public static final int SHORT_KEY_BYTES_MAX = 1 << 10;
    public static final int SHORT_LINE_BYTES_MAX = 8 << 10;

    /** The first format that deletes all keys of a slot with one record. */
    public static final int FLUSH_MARKS = 4;

    /** The first format whose members replicate and store a changed page as a delta. */
    public static final int DELTAS = 4;

    /** The first format whose members take one request for the keys of an {@code MGET} in several slots. */
    public static final int MGET_PER_PRIMARY = 4;

    /** The first format whose members confirm a read by forwarding it. */
    public static final int CONFIRMING_FRAMES = 4;

    /** The first format with settings besides the keyspace notifications. */
    public static final int SETTINGS = 4;

    /** The first format whose members can pause clients, wait for syncs, leave access times unchanged, and tell which client or script did what. */
    public static final int CLIENT_CONTROL = 4;

    /** The first format whose members can store deadlines of hash fields, JSON documents and Bloom filters. */
    public static final int REDIS_8_VALUES = 4;

    /** The first format whose members can lower the highest deleted id of a stream, as a restore may have to. */
    public static final int FORCED_STREAM_IDS = 5;

    /** The first format whose members can resolve a SCAN cursor of 53 bits. */
    public static final int SHORT_CURSORS = 5;

    /** The first format whose nodes tell each other that a client has flushed a database. */
    public static final int FLUSH_NOTICES = 5;

    /** The first format whose views list the ports on which nodes answer as Redis replicas. */
    public static final int REPLICA_PORTS = 5;

    /** The first format whose heartbeats report how many clients a node can take. */
    public static final int CLIENT_CAPACITY = 5;

    /** The first format whose full replicas accept a delete together with the records that store and drop request ids. */
    public static final int IDS_BESIDE_DELETES = 5;

    /** The first format whose nodes forward every data request in a binary frame. */
    public static final int TYPED_FRAMES = 5;

    /** The first format with the setting {@code cross-slot}, whose nodes execute pipelines in a consistency group. */
    public static final int CONSISTENCY_GROUPS = 5;

    /** The first format whose replicas take cached replies before the message that brings them in sync. */
    public static final int REPLIES_BEFORE_SYNC = 5;

    /** The first format whose heartbeats report the capacity of the store, on which colocation then depends. */
    public static final int STORE_CAPACITY = 5;

    /** The first format whose members take one request for the keys of any split command in several slots. */
    public static final int COMMANDS_PER_PRIMARY = 5;

    /** The first format whose members keep an index of pending stream entries by their delivery time. */
    public static final int DELIVERY_INDEX = 5;

    /** The first format whose nodes can return a random key without estimates of expiry, or the estimates alone. */
    public static final int PARTIAL_SAMPLES = 5;

    /** The first format whose nodes bound the bytes of their part of a scan by its number of keys. */
    public static final int SHORT_SCAN_PARTS = 5;

    /** The first format whose members can store a JSON document in pages. */
    public static final int PAGED_DOCUMENTS = 5;

    /** The first format whose members can change a sorted set that has no index, and is longer than a page. */
    public static final int LONG_SORTED_SET_HEADS = 5;

    /** The first format whose members can store a Bloom filter in Redis' layout. */
    public static final int CLASSIC_FILTERS = 5;

    /** The first format with the settings for loading the files of Redis at the start, and for sending RDB files. */
    public static final int REDIS_FILES = 5;

    /** The first format whose members can read and enforce ACL selectors. */
    public static final int SELECTORS = 5;

    /** The first format whose nodes answer a request for a backup that has no destination. */
    public static final int LOCAL_BACKUPS = 5;

    /** The first format whose primaries send their changes to a Redis that follows the cluster. */
    public static final int LIVE_COPIES = 5;

    /** The first format with search indexes. */
    public static final int SEARCH = 5;

    /** The format of version 0.6.0, which enables everything that members of 0.5.0 would misread or refuse. */
    public static final int SAFE_DEFAULTS = 6;

    private static final int FORMAT_3_BLOCK_BYTES_MAX = 128 << 20;

    private Formats() {}

    /** Whether the members of a format can take this key. */
    public static boolean allowsKey(int format, byte[] key) {
        return format >= LONG_KEYS || key.length > 0 && key.length <= SHORT_KEY_BYTES_MAX;
    }

    /** Returns the minimum format that a data request requires. */
    public static int neededBy(Request request) {
        if (request.isLarge()) {
            return LARGE_OPERATIONS;
        }
        if (request.verb() == Verb.WAIT_SYNC
                || request.optionCount() > 0
                        && (request.has(Option.NO_TOUCH)
                                || request.has(Option.REPORT)
                                || request.has(Option.CHECK_OOM))) {
            return CLIENT_CONTROL;
        }
        Invocation command = request.invocation();
        if (command != null) {
            return command.size() > FORMAT_3_BLOCK_BYTES_MAX ? LARGE_OPERATIONS : command.format();
        }
        if (request.verb() == Verb.BATCH) {
            return request.parts().stream().mapToInt(Formats::neededBy).reduce(2, Math::max);
        }
        if (request.optionCount() > 0 && request.database() > 0) {
            return 2;
        }
        return switch (request.verb()) {
            case INCR,
                    APPEND,
                    EXPIRE,
                    PERSIST,
                    SCAN,
                    COUNT,
                    DELETE_ALL,
                    BACKUP,
                    FOLLOW,
                    COPY,
                    RENAME,
                    EVAL,
                    SCRIPT,
                    WATCH -> 2;
            case PUT, DELETE ->
                request.optionCount() > 0
                                && (request.has(Option.TTL)
                                        || request.has(Option.UNTIL)
                                        || request.has(Option.KEEP_TTL)
                                        || request.has(Option.GET))
                        ? 2
                        : FIRST;
            default -> FIRST;
        };
    }
}
