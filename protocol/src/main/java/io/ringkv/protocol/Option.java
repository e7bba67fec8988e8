package io.ringkv.protocol;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/**
 * The closed table of options of this protocol, each with the kind of value it takes. {@link Verb} says which verb
 * knows which option. {@link #LENGTH} and {@link #KEY_LENGTH} announce blocks. They are framing: the encoder writes
 * them, the decoder consumes them, and no {@link Request} contains them.
 */
public enum Option {
    LENGTH(OptionKind.NUMBER),
    KEY_LENGTH(OptionKind.NUMBER),

    /** The database of the keys; 0 without the option. */
    DB(OptionKind.DATABASE),
    LEVEL(OptionKind.LEVEL),
    TIMEOUT(OptionKind.DURATION),
    EPOCH(OptionKind.NUMBER),
    IF(OptionKind.CONDITION),
    /** How long the key has to live from now on. */
    TTL(OptionKind.DURATION),
    /** When the key expires, in milliseconds since 1970. */
    UNTIL(OptionKind.NUMBER),
    /** The key keeps the expiry that it has. */
    KEEP_TTL(OptionKind.FLAG),
    /** The reply has the value from before the write. */
    GET(OptionKind.FLAG),
    /** What {@code INCR} adds, a whole or a decimal number. */
    BY(OptionKind.TEXT),
    /** The byte of the value at which {@code APPEND} writes. */
    AT(OptionKind.NUMBER),
    /** Which expiry the key must have for a new one: none, some, sooner or later. */
    HAS(OptionKind.TEXT),
    /** The most keys in one answer. */
    LIMIT(OptionKind.NUMBER),
    /** Where an earlier answer ended. */
    CURSOR(OptionKind.TEXT),
    /** The keys come with their values. */
    VALUES(OptionKind.FLAG),
    REVERSE(OptionKind.FLAG),
    /** The arguments are the first key and the one after the last. */
    RANGE(OptionKind.FLAG),
    /** A pattern for keys, with * and ?. */
    MATCH(OptionKind.TEXT),
    /** The keys come as one block for programs. */
    PACKED(OptionKind.FLAG),
    /** One of the keys, chosen by chance. */
    SAMPLE(OptionKind.FLAG),
    /** Only keys whose primary is the node that is asked. */
    OWN(OptionKind.FLAG),
    /** Each request of a batch has its own result, and a condition that does not hold stops no other. */
    EACH(OptionKind.FLAG),
    /** The place of the slot's order since which a key must not have changed. */
    SINCE(OptionKind.VERSION),
    /** A script may not write. */
    READ_ONLY(OptionKind.FLAG),
    /** What a script may do, as rules about keys and commands; without it, everything. */
    RIGHTS(OptionKind.TEXT),
    /** The version of the users that the sender enforces. */
    USERS(OptionKind.NUMBER),
    /** The version of RESP in which the reply of a script or a Redis command is written. */
    RESP(OptionKind.NUMBER),
    REQUEST_ID(OptionKind.TEXT),
    /** Requests of the request id's session up to this number will not, or cannot, be repeated. */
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
    WEIGHT(OptionKind.NUMBER),
    STORE(OptionKind.TEXT),
    WRITES(OptionKind.TEXT),
    THROTTLE(OptionKind.NUMBER),
    CANCEL(OptionKind.FLAG),
    PLAN(OptionKind.FLAG),
    /** The epoch of the plan whose losses the operator accepts. */
    FORCE(OptionKind.NUMBER),
    SICK(OptionKind.MARK),
    /** The newest format that the sender knows. */
    FORMAT(OptionKind.NUMBER),
    /** Where clients in the cluster mode of Redis reach the sender; 0 for nowhere. */
    CLUSTER_PORT(OptionKind.NUMBER),
    /** Nodes that neither the sender nor the nodes it asked could reach: ids with commas. */
    SUSPECTS(OptionKind.TEXT),
    /** UP nodes that the sender has no connection to: ids with commas, or a star for too many to name. */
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
    MODE(OptionKind.TEXT);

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

    /** Returns the option of this name in any case, or null. */
    public static @Nullable Option find(byte[] line, int from, int to) {
        return NAMES.find(line, from, to);
    }

    @Override
    public String toString() {
        return "--" + wireName;
    }
}
