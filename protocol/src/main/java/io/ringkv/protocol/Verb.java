package io.ringkv.protocol;

import static io.ringkv.protocol.Verb.Effect.CHANGES;
import static io.ringkv.protocol.Verb.Effect.OTHER;
import static io.ringkv.protocol.Verb.Effect.READS;
import static io.ringkv.protocol.Verb.Effect.WRITES;
import static io.ringkv.protocol.Verb.Role.ANY;
import static io.ringkv.protocol.Verb.Role.CLIENT;
import static io.ringkv.protocol.Verb.Role.NODE;
import static io.ringkv.protocol.Verb.Side.COORDINATOR;
import static io.ringkv.protocol.Verb.Side.EVERYONE;
import static io.ringkv.protocol.Verb.Side.STORAGE;
import static io.ringkv.protocol.Verb.Support.LATER;
import static io.ringkv.protocol.Verb.Support.NOW;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * The table of verbs, the commands of the text protocol: who may send each, which process handles it, its effect on
 * keys or the cluster, the shape of its arguments, its options, and whether this build supports it. The decoder checks
 * every line against the table, and so does the request builder. {@link VerbHelp} has the help texts. A verb marked
 * {@code LATER} is recognised and rejected with UNSUPPORTED.
 */
public enum Verb {
    HELLO(ANY, EVERYONE, OTHER, Shape.words(1, 1), OptionSet.HELLO, NOW),
    AUTH(ANY, EVERYONE, OTHER, Shape.words(1, 2), OptionSet.AUTH, NOW),
    PING(ANY, EVERYONE, OTHER, Shape.words(0, 0), OptionSet.NONE, NOW),
    HELP(ANY, EVERYONE, OTHER, Shape.words(0, 1), OptionSet.NONE, NOW),
    INFO(ANY, EVERYONE, OTHER, Shape.words(0, 1), OptionSet.NONE, NOW),
    QUIT(ANY, EVERYONE, OTHER, Shape.words(0, 0), OptionSet.NONE, NOW),
    SLOWLOG(ANY, EVERYONE, OTHER, Shape.words(0, 1), OptionSet.SLOWLOG, NOW),
    HISTORY(ANY, EVERYONE, OTHER, Shape.words(0, 1), OptionSet.NONE, NOW),
    EVENTS(ANY, EVERYONE, OTHER, Shape.words(0, 1), OptionSet.NONE, NOW),
    HOT_KEYS(ANY, EVERYONE, OTHER, Shape.words(0, 0), OptionSet.HOT_KEYS, NOW),
    LOG_LEVEL(ANY, EVERYONE, OTHER, Shape.words(1, 2), OptionSet.NONE, NOW),

    GET_NODES_FOR_KEY(CLIENT, EVERYONE, OTHER, Shape.KEY, OptionSet.KEY_LOCATION, NOW),
    LIST_NODES(CLIENT, EVERYONE, OTHER, Shape.words(0, 0), OptionSet.NONE, NOW),
    GET_VIEW(CLIENT, EVERYONE, OTHER, Shape.words(0, 0), OptionSet.VIEW, NOW),
    SUBSCRIBE_VIEW(CLIENT, EVERYONE, OTHER, Shape.words(0, 0), OptionSet.NONE, NOW),
    STATUS(CLIENT, EVERYONE, OTHER, Shape.words(0, 0), OptionSet.NONE, NOW),
    EXPLAIN(CLIENT, COORDINATOR, OTHER, Shape.KEY, OptionSet.KEY_LOCATION, NOW),
    ACKNOWLEDGE_LOSS(CLIENT, COORDINATOR, CHANGES, Shape.words(1, 1), OptionSet.NONE, NOW),
    ACCEPT_LOSS(CLIENT, COORDINATOR, CHANGES, Shape.words(1, 1), OptionSet.NONE, NOW),
    SET_REPLICAS(CLIENT, COORDINATOR, CHANGES, Shape.words(1, 1), OptionSet.CHANGE, NOW),
    RAISE_EPOCH(CLIENT, COORDINATOR, CHANGES, Shape.words(1, 1), OptionSet.NONE, NOW),
    DRAIN(CLIENT, COORDINATOR, CHANGES, Shape.words(1, 1), OptionSet.DRAIN, NOW),
    REMOVE_NODE(CLIENT, COORDINATOR, CHANGES, Shape.words(1, 1), OptionSet.REMOVE, NOW),
    SAFE_TO_STOP(CLIENT, COORDINATOR, OTHER, Shape.words(1, 1), OptionSet.NONE, NOW),
    REBALANCE(CLIENT, COORDINATOR, CHANGES, Shape.words(1, 1), OptionSet.REBALANCE, NOW),
    LIST_COORDINATORS(CLIENT, COORDINATOR, OTHER, Shape.words(0, 0), OptionSet.NONE, NOW),
    ADD_COORDINATOR(CLIENT, COORDINATOR, CHANGES, Shape.words(3, 4), OptionSet.NONE, NOW),
    REMOVE_COORDINATOR(CLIENT, COORDINATOR, CHANGES, Shape.words(1, 1), OptionSet.NONE, NOW),
    LIST_USERS(CLIENT, EVERYONE, OTHER, Shape.words(0, 1), OptionSet.NONE, NOW),
    SET_USER(CLIENT, COORDINATOR, CHANGES, Shape.words(1, 1_000), OptionSet.NONE, NOW),
    DELETE_USER(CLIENT, COORDINATOR, CHANGES, Shape.words(1, 1_000), OptionSet.NONE, NOW),

    REGISTER_NODE(NODE, COORDINATOR, OTHER, Shape.words(2, 3), OptionSet.REGISTER, NOW),
    HEARTBEAT(NODE, COORDINATOR, OTHER, Shape.message(1), OptionSet.HEARTBEAT, NOW),
    PROBE(NODE, EVERYONE, OTHER, Shape.words(2, 2), OptionSet.PROBE, NOW),
    ACTIVE(NODE, COORDINATOR, OTHER, Shape.message(0), OptionSet.PEER, NOW),
    HAND_OVER(NODE, COORDINATOR, OTHER, Shape.message(1), OptionSet.PEER, NOW),
    PROMOTE(NODE, COORDINATOR, OTHER, Shape.message(1), OptionSet.PEER, NOW),
    SLOT_SIZES(NODE, COORDINATOR, OTHER, Shape.message(1), OptionSet.PEER, NOW),
    RELEASE(NODE, COORDINATOR, OTHER, Shape.message(1), OptionSet.PEER, NOW),
    UNREGISTER_NODE(NODE, COORDINATOR, OTHER, Shape.words(1, 1), OptionSet.PEER, NOW),
    GET_USERS(NODE, EVERYONE, OTHER, Shape.words(0, 0), OptionSet.PEER, NOW),

    PUT(CLIENT, STORAGE, WRITES, Shape.KEY_VALUE, OptionSet.PUT, NOW),
    GET(CLIENT, STORAGE, READS, Shape.KEY, OptionSet.READ, NOW),
    DELETE(CLIENT, STORAGE, WRITES, Shape.KEY, OptionSet.DELETE, NOW),
    EXISTS(CLIENT, STORAGE, READS, Shape.KEY, OptionSet.READ, NOW),
    EXPIRE(CLIENT, STORAGE, WRITES, Shape.KEY, OptionSet.EXPIRE, NOW),
    PERSIST(CLIENT, STORAGE, WRITES, Shape.KEY, OptionSet.DELETE, NOW),
    TOUCH(CLIENT, STORAGE, WRITES, Shape.KEY, OptionSet.WRITE, LATER),
    INCR(CLIENT, STORAGE, WRITES, Shape.KEY, OptionSet.INCR, NOW),
    APPEND(CLIENT, STORAGE, WRITES, Shape.KEY_VALUE, OptionSet.APPEND, NOW),
    COPY(CLIENT, STORAGE, WRITES, Shape.keyAndWords(2, 2), OptionSet.COPY, NOW),
    RENAME(CLIENT, STORAGE, WRITES, Shape.keyAndWords(2, 2), OptionSet.COPY, NOW),
    BATCH(CLIENT, STORAGE, WRITES, Shape.words(0, 0), OptionSet.BATCH, NOW),
    EVAL(CLIENT, STORAGE, WRITES, Shape.KEY_BLOCK, OptionSet.EVAL, NOW),
    SCRIPT(CLIENT, STORAGE, OTHER, Shape.message(1_000), OptionSet.NONE, NOW),
    WATCH(CLIENT, STORAGE, READS, Shape.KEY, OptionSet.WATCH, NOW),
    MGET(CLIENT, STORAGE, READS, Shape.KEYS, OptionSet.READ, LATER),
    MDELETE(CLIENT, STORAGE, WRITES, Shape.KEYS, OptionSet.WRITE, LATER),
    SCAN(CLIENT, STORAGE, OTHER, Shape.words(0, 2), OptionSet.SCAN, NOW),
    COUNT(CLIENT, STORAGE, OTHER, Shape.words(0, 0), OptionSet.KEY_COUNT, NOW),
    DELETE_ALL(CLIENT, STORAGE, CHANGES, Shape.words(0, 1), OptionSet.DELETE_ALL, NOW),
    STATS(CLIENT, STORAGE, OTHER, Shape.words(0, 0), OptionSet.NONE, NOW),
    REPAIR(CLIENT, STORAGE, CHANGES, Shape.words(1, 1), OptionSet.NONE, NOW),
    BACKUP(
            CLIENT,
            STORAGE,
            OTHER,
            new Shape(1, 4, false, false, true, false),
            OptionSet.BACKUP,
            NOW),
    FOLLOW(CLIENT, STORAGE, OTHER, Shape.message(3), OptionSet.FOLLOW, NOW),

    REPLICATE(NODE, STORAGE, OTHER, Shape.RECORDS, OptionSet.PEER, NOW),
    CONFIRM(NODE, STORAGE, OTHER, Shape.message(0), OptionSet.PEER, NOW),
    TAKE_OVER(NODE, STORAGE, OTHER, Shape.message(0), OptionSet.PEER, NOW),
    DIGEST(NODE, STORAGE, OTHER, Shape.message(1), OptionSet.PEER, NOW),
    FETCH_SLOT(NODE, STORAGE, OTHER, Shape.message(1), OptionSet.PEER, NOW),
    SYNC_SLOT(NODE, STORAGE, OTHER, Shape.message(1), OptionSet.PEER, NOW),
    SYNC_GROUP(NODE, STORAGE, OTHER, Shape.message(0), OptionSet.PEER, NOW),
    GOSSIP(NODE, STORAGE, OTHER, Shape.message(0), OptionSet.PEER, NOW),
    FORWARD(NODE, STORAGE, OTHER, Shape.message(0), OptionSet.NONE, NOW),
    /** A Redis command. Whether it reads or writes depends on the command; see {@link Request#writes}. */
    CALL(CLIENT, STORAGE, WRITES, Shape.message(Integer.MAX_VALUE), OptionSet.CALL, NOW),
    LIBRARIES(
            CLIENT,
            COORDINATOR,
            CHANGES,
            new Shape(1, 2, false, false, true, false),
            OptionSet.NONE,
            NOW),
    SET_CONFIG(CLIENT, COORDINATOR, CHANGES, Shape.words(1, 100), OptionSet.NONE, NOW),
    MESSAGES(NODE, STORAGE, OTHER, Shape.message(0), OptionSet.MESSAGES, NOW),
    CANCEL_WAIT(NODE, STORAGE, OTHER, Shape.words(0, 0), OptionSet.PEER, NOW),
    TRACK(NODE, STORAGE, OTHER, Shape.message(0), OptionSet.TRACK, NOW),
    CLIENTS(NODE, STORAGE, OTHER, Shape.message(0), OptionSet.PEER, NOW),
    TRANSACTION(NODE, STORAGE, OTHER, Shape.WORD_BLOCK, OptionSet.PEER, NOW),
    RUN_AS(NODE, STORAGE, OTHER, new Shape(2, 2, false, false, true, true), OptionSet.PEER, NOW),
    REPLY_CACHE(NODE, STORAGE, OTHER, Shape.message(0), OptionSet.PEER, NOW),
    WAIT_SYNC(CLIENT, STORAGE, OTHER, Shape.words(0, 0), OptionSet.WAIT_SYNC, NOW),
    INDEXES(NODE, COORDINATOR, OTHER, Shape.WORD_BLOCK, OptionSet.NONE, NOW),
    SEARCH(NODE, STORAGE, OTHER, Shape.WORD_BLOCK, OptionSet.NONE, NOW);

    /** Who may send a verb. NODE needs a connection that opened with {@code HELLO --role=node} and the secret. */
    public enum Role {
        ANY,
        CLIENT,
        NODE
    }

    /** Which process handles a verb. */
    public enum Side {
        EVERYONE,
        COORDINATOR,
        STORAGE
    }

    /** What a verb does, where that matters to servers, clients, measurements and the simulator. */
    enum Effect {
        /** Reads keys. */
        READS,
        /** Writes keys. */
        WRITES,
        /** An administrative change of the cluster. */
        CHANGES,
        OTHER
    }

    enum Support {
        NOW,
        LATER
    }

    private static final NameTable<Verb> NAMES = new NameTable<>();

    static {
        for (Verb verb : values()) {
            NAMES.add(verb.name(), verb);
        }
    }

    private final Role role;
    private final Side side;
    private final Effect effect;
    private final Shape shape;
    private final OptionSet options;
    private final Support support;

    Verb(Role role, Side side, Effect effect, Shape shape, OptionSet options, Support support) {
        this.role = role;
        this.side = side;
        this.effect = effect;
        this.shape = shape;
        this.options = options;
        this.support = support;
    }

    /** Returns who may send this verb. */
    public Role role() {
        return role;
    }

    /** Returns which kind of server handles this verb. */
    public Side side() {
        return side;
    }

    /** Whether the verb reads or writes keys. The primary of their slot executes it, and its latency is measured. */
    public boolean isData() {
        return effect == READS || effect == WRITES;
    }

    /** True for a verb that writes keys. */
    public boolean writes() {
        return effect == WRITES;
    }

    /** Whether this is an administrative verb that changes the cluster, unless the request only shows a plan. */
    boolean changesCluster() {
        return effect == CHANGES;
    }

    /** Returns which arguments and value this verb takes. */
    public Shape shape() {
        return shape;
    }

    /** Whether this build supports the verb. If not, the reply is UNSUPPORTED. */
    public boolean supported() {
        return support == NOW;
    }

    /** Whether the verb accepts the option. */
    public boolean supports(Option option) {
        return options.has(option);
    }

    /** Whether the verb's arguments must not reach logs, histories or monitors. */
    public boolean secret() {
        return this == AUTH || this == SET_USER;
    }

    /** Returns the text that {@code HELP} shows. */
    public VerbHelp help() {
        return VerbHelp.of(this);
    }

    /** Returns the verb with this name, ignoring case, or null. */
    public static @Nullable Verb find(byte[] line, int from, int to) {
        return NAMES.find(line, from, to);
    }

    /** Returns the verb with this name, ignoring case, or null. */
    public static @Nullable Verb named(String name) {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        return find(bytes, 0, bytes.length);
    }

    /** Returns the verb that a mistyped name probably means: the nearest within an edit distance of two, or null. */
    public static @Nullable Verb nearest(String name) {
        String upper = CommandSynonyms.translate(name).toUpperCase(Locale.ROOT);
        Verb nearest = null;
        int minDistance = Math.min(3, (upper.length() + 1) / 2 + 1);
        for (Verb verb : values()) {
            int distance = EditDistance.between(upper, verb.name());
            if (verb.supported() && distance < minDistance) {
                minDistance = distance;
                nearest = verb;
            }
        }
        return nearest;
    }

    /** Whether the second argument is a key that the verb writes. */
    public boolean hasDestination() {
        return this == COPY || this == RENAME;
    }
}
