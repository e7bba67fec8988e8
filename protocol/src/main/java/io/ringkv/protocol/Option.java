package io.ringkv.protocol;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/**
 * All options of the text protocol, each with the kind of value it takes. {@link Verb} says which verb accepts which
 * option. {@link #LENGTH} and {@link #KEY_LENGTH} announce blocks. They are framing: the encoder writes them, the
 * decoder consumes them, and no {@link Request} contains them.
 */
public enum Option {
    LENGTH(OptionKind.NUMBER),
    KEY_LENGTH(OptionKind.NUMBER),

    /** The database of the keys; 0 by default. */
    DB(OptionKind.DATABASE),
    LEVEL(OptionKind.LEVEL),
    TIMEOUT(OptionKind.DURATION),
    EPOCH(OptionKind.NUMBER),
    IF(OptionKind.CONDITION),
    /** The key's time to live. */
    TTL(OptionKind.DURATION),
    /** When the key expires, in milliseconds since 1970. */
    UNTIL(OptionKind.NUMBER),
    /** The key keeps its current expiry. */
    KEEP_TTL(OptionKind.FLAG),
    /** The reply includes the previous value. */
    GET(OptionKind.FLAG),
    /** The increment of {@code INCR}, an integer or a decimal number. */
    BY(OptionKind.TEXT),
    /** The byte offset at which {@code APPEND} writes. */
    AT(OptionKind.NUMBER),
    /** The condition for setting an expiry: none, some, sooner or later, like NX, XX, GT and LT in Redis. */
    HAS(OptionKind.TEXT),
    /** The maximum number of keys in one reply. */
    LIMIT(OptionKind.NUMBER),
    /** The cursor from the previous reply, where a scan continues. */
    CURSOR(OptionKind.TEXT),
    /** Return the values together with the keys. */
    VALUES(OptionKind.FLAG),
    REVERSE(OptionKind.FLAG),
    /** The arguments are the start (inclusive) and the end (exclusive) of a key range. */
    RANGE(OptionKind.FLAG),
    /** A glob pattern for keys, with * and ?. */
    MATCH(OptionKind.TEXT),
    /** The data type of the keys, as Redis names it, or {@code any}. */
    TYPE(OptionKind.TYPE),
    /** Return the keys packed into one block, for programs. */
    PACKED(OptionKind.FLAG),
    /** Return one random key. */
    SAMPLE(OptionKind.FLAG),
    /** With {@link #SAMPLE}, only the key is wanted, so the counts may be incomplete. */
    KEY_ONLY(OptionKind.FLAG),
    /** A sample has only the estimates of expiry. */
    NO_KEY(OptionKind.FLAG),
    /** A scan or count replies {@code CONFLICT} unless it has seen one moment. */
    ATOMIC(OptionKind.FLAG),
    /** The sender of a scan has locked the slots, so nothing may wait for them. */
    LOCKED(OptionKind.FLAG),
    /** Replicas count once they have the writes, without a sync. */
    NO_SYNC(OptionKind.FLAG),
    /** Only keys whose primary is the node that receives the request. */
    OWN(OptionKind.FLAG),
    /** Each request of a batch has its own result, and a failed condition does not abort the others. */
    EACH(OptionKind.FLAG),
    /** The position in the slot's log after which the key must not have changed. */
    SINCE(OptionKind.VERSION),
    /** The request does not count as a use of its keys, for eviction. */
    NO_TOUCH(OptionKind.FLAG),
    /** The script must not write. */
    READ_ONLY(OptionKind.FLAG),
    /** For tracking: the keys have been read already. */
    READ_KEYS(OptionKind.FLAG),
    /** The version of the user list that the sender enforces. */
    USERS(OptionKind.NUMBER),
    /** The version of RESP in which the reply of a script or a Redis command is written. */
    RESP(OptionKind.NUMBER),
    REQUEST_ID(OptionKind.TEXT),
    /**
     * The client will not retry any request of this session up to this request number.
     */
    SETTLED(OptionKind.NUMBER),
    FORWARDED(OptionKind.FLAG),
    TRACE(OptionKind.TAG),

    CLIENT(OptionKind.TEXT),
    CLUSTER(OptionKind.TEXT),
    ROLE(OptionKind.TEXT),
    TOKEN(OptionKind.TEXT),
    OOO(OptionKind.FLAG),
    NODE(OptionKind.TEXT),
    TO(OptionKind.TEXT),
    INCARNATION(OptionKind.NUMBER),
    TO_INCARNATION(OptionKind.NUMBER),
    /** The incarnation that registered with this disk before. */
    PREVIOUS(OptionKind.NUMBER),
    DATA_ID(OptionKind.TEXT),

    ZONE(OptionKind.TEXT),
    PRIMARY_REGION(OptionKind.TEXT),
    COLOCATE(OptionKind.TEXT),
    WEIGHT(OptionKind.NUMBER),
    STORE(OptionKind.TEXT),
    WRITES(OptionKind.TEXT),
    THROTTLE(OptionKind.NUMBER),
    CANCEL(OptionKind.FLAG),
    PLAN(OptionKind.FLAG),
    /** The epoch of the plan whose data loss the operator accepts. */
    FORCE(OptionKind.NUMBER),
    SICK(OptionKind.MARK),
    /** The newest format that the sender supports. */
    FORMAT(OptionKind.NUMBER),
    /** The sender's port for Redis Cluster clients; 0 if it has none. */
    CLUSTER_PORT(OptionKind.NUMBER),
    /** The sender's port for Sentinel clients, if it has one. */
    SENTINEL_PORT(OptionKind.NUMBER),
    /** The port on which the sender answers as a Redis replica, if it has one. */
    REPLICA_PORT(OptionKind.NUMBER),
    /** How many clients the sender's node can take. */
    CLIENT_CAPACITY(OptionKind.NUMBER),
    /** The cross-slot transactions per second that the sender's clients begin in database 0. */
    TRANSACTION_RATE(OptionKind.NUMBER),
    /** The other requests per second that the sender executes as a primary in database 0. */
    REQUEST_RATE(OptionKind.NUMBER),
    /** The share of one core that the sender's event loop uses. */
    CPU_PERCENT(OptionKind.NUMBER),
    STORE_CAPACITY(OptionKind.NUMBER),
    EVICTS(OptionKind.FLAG),
    /** The sender cannot recover the consistency group from the replicas that it reaches. */
    AWAITS_REPLICA(OptionKind.FLAG),
    /** How many shards the sender's node is configured with; 1 by default. */
    SHARDS(OptionKind.NUMBER),
    /** Nodes that the sender could reach neither directly nor through other nodes, as comma-separated ids. */
    SUSPECTS(OptionKind.TEXT),
    /** UP nodes that the sender has no connection to, as comma-separated ids, or * if there are too many to list. */
    UNCONNECTED(OptionKind.TEXT),
    TURN_AGE(OptionKind.DURATION),
    IF_NEWER(OptionKind.NUMBER),
    /** The epoch of a plan. The change is refused in any other epoch. */
    IF_EPOCH(OptionKind.NUMBER),

    SLOT(OptionKind.NUMBER),
    TERM(OptionKind.NUMBER),
    VERSION(OptionKind.VERSION),
    POS(OptionKind.NUMBER),
    COUNT(OptionKind.NUMBER),
    ROUND(OptionKind.NUMBER),
    MODE(OptionKind.TEXT),
    /** The receiver may have missed messages before this stream. */
    GAP(OptionKind.FLAG),
    /** The sender lacks the receiver's stream of messages, and needs a new one. */
    RESEND(OptionKind.FLAG),
    /** The request runs as a cross-slot transaction. */
    CROSS_SLOT(OptionKind.FLAG),
    /** The request concerns the keys of all databases. */
    ALL_DATABASES(OptionKind.FLAG),
    /** Between nodes: a client has flushed a database. */
    FLUSH(OptionKind.FLAG),
    /** Within a node: the id of the search index for which the user's permissions were checked. */
    INDEX(OptionKind.NUMBER),
    /** A gateway logs in for a client of another machine. */
    REMOTE(OptionKind.FLAG);

    private static final NameTable<Option> NAMES = new NameTable<>();

    static {
        for (Option option : values()) {
            NAMES.add(option.wireName, option);
        }
    }

    private final OptionKind kind;
    private final String wireName;

    Option(OptionKind kind) {
        this.kind = kind;
        wireName = name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns which values the option accepts. */
    public OptionKind kind() {
        return kind;
    }

    /** Returns the name without its leading dashes, such as {@code request-id}. */
    public String wireName() {
        return wireName;
    }

    /** Whether the value must not reach logs, histories or monitors. */
    public boolean secret() {
        return this == TOKEN;
    }

    /** Whether the option announces a block, instead of describing the request. */
    public boolean framing() {
        return this == LENGTH || this == KEY_LENGTH;
    }

    /** Returns the option with this name, ignoring case, or null. */
    public static @Nullable Option find(byte[] line, int from, int to) {
        return NAMES.find(line, from, to);
    }

    @Override
    public String toString() {
        return "--" + wireName;
    }
}
