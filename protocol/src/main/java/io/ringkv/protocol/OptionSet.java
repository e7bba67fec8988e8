package io.ringkv.protocol;

import static io.ringkv.protocol.Option.AT;
import static io.ringkv.protocol.Option.BY;
import static io.ringkv.protocol.Option.CANCEL;
import static io.ringkv.protocol.Option.CLIENT;
import static io.ringkv.protocol.Option.CLUSTER;
import static io.ringkv.protocol.Option.CLUSTER_PORT;
import static io.ringkv.protocol.Option.COUNT;
import static io.ringkv.protocol.Option.DATA_ID;
import static io.ringkv.protocol.Option.DB;
import static io.ringkv.protocol.Option.EPOCH;
import static io.ringkv.protocol.Option.FORCE;
import static io.ringkv.protocol.Option.FORMAT;
import static io.ringkv.protocol.Option.FORWARDED;
import static io.ringkv.protocol.Option.HAS;
import static io.ringkv.protocol.Option.IF;
import static io.ringkv.protocol.Option.IF_EPOCH;
import static io.ringkv.protocol.Option.IF_NEWER;
import static io.ringkv.protocol.Option.INCARNATION;
import static io.ringkv.protocol.Option.KEEP_TTL;
import static io.ringkv.protocol.Option.LEVEL;
import static io.ringkv.protocol.Option.MODE;
import static io.ringkv.protocol.Option.NODE;
import static io.ringkv.protocol.Option.OOO;
import static io.ringkv.protocol.Option.PLAN;
import static io.ringkv.protocol.Option.POS;
import static io.ringkv.protocol.Option.PREVIOUS;
import static io.ringkv.protocol.Option.PRIMARY_REGION;
import static io.ringkv.protocol.Option.REQUEST_ID;
import static io.ringkv.protocol.Option.ROLE;
import static io.ringkv.protocol.Option.ROUND;
import static io.ringkv.protocol.Option.SENTINEL_PORT;
import static io.ringkv.protocol.Option.SETTLED;
import static io.ringkv.protocol.Option.SICK;
import static io.ringkv.protocol.Option.SLOT;
import static io.ringkv.protocol.Option.STORE;
import static io.ringkv.protocol.Option.SUSPECTS;
import static io.ringkv.protocol.Option.TERM;
import static io.ringkv.protocol.Option.THROTTLE;
import static io.ringkv.protocol.Option.TIMEOUT;
import static io.ringkv.protocol.Option.TO;
import static io.ringkv.protocol.Option.TOKEN;
import static io.ringkv.protocol.Option.TO_INCARNATION;
import static io.ringkv.protocol.Option.TRACE;
import static io.ringkv.protocol.Option.TTL;
import static io.ringkv.protocol.Option.TURN_AGE;
import static io.ringkv.protocol.Option.UNCONNECTED;
import static io.ringkv.protocol.Option.UNTIL;
import static io.ringkv.protocol.Option.VERSION;
import static io.ringkv.protocol.Option.WEIGHT;
import static io.ringkv.protocol.Option.WRITES;
import static io.ringkv.protocol.Option.ZONE;

import java.util.EnumSet;
import java.util.List;

/**
 * The options that a family of verbs accepts. Separate from {@link Verb}, so that the verb table has one line per verb.
 */
final class OptionSet {
    static final OptionSet NONE = of();
    static final OptionSet HELLO = of(
            CLIENT,
            CLUSTER,
            ROLE,
            TOKEN,
            OOO,
            NODE,
            TO,
            INCARNATION,
            TO_INCARNATION,
            DATA_ID,
            EPOCH,
            MODE);
    static final OptionSet AUTH = of(Option.REMOTE);
    static final OptionSet KEY_LOCATION = of(DB);
    static final OptionSet TRACK = of(DB, Option.READ_KEYS, Option.FLUSH);
    static final OptionSet VIEW = of(IF_NEWER);
    static final OptionSet READ = of(DB, LEVEL, TIMEOUT, EPOCH, FORWARDED, TRACE, Option.NO_TOUCH);

    static final OptionSet WRITE = READ.and(IF, REQUEST_ID, SETTLED);
    static final OptionSet PUT = WRITE.and(TTL, UNTIL, KEEP_TTL, Option.GET);
    static final OptionSet DELETE = WRITE.and(Option.GET);
    static final OptionSet COPY = WRITE.and(Option.CROSS_SLOT);
    static final OptionSet INCR = WRITE.and(BY);
    static final OptionSet APPEND = WRITE.and(AT);
    static final OptionSet EXPIRE = WRITE.and(TTL, UNTIL, HAS, Option.GET);
    static final OptionSet BATCH =
            READ.and(Option.CROSS_SLOT, COUNT, Option.EACH, REQUEST_ID, SETTLED);
    static final OptionSet EVAL =
            READ.and(Option.CROSS_SLOT, Option.READ_ONLY, Option.RESP, REQUEST_ID, SETTLED);

    static final OptionSet CALL = READ.and(
            Option.CROSS_SLOT, Option.INDEX, Option.RESP, Option.READ_KEYS, REQUEST_ID, SETTLED);

    static final OptionSet WATCH = of(DB, Option.SINCE, TIMEOUT, EPOCH, FORWARDED, TRACE);
    static final OptionSet KEY_COUNT = of(
            DB,
            TIMEOUT,
            EPOCH,
            FORWARDED,
            TRACE,
            Option.OWN,
            Option.SAMPLE,
            Option.KEY_ONLY,
            Option.NO_KEY,
            Option.ATOMIC,
            Option.PACKED,
            SLOT);
    static final OptionSet SCAN = KEY_COUNT.and(
            Option.LOCKED,
            Option.LIMIT,
            Option.CURSOR,
            Option.VALUES,
            Option.REVERSE,
            Option.RANGE,
            Option.MATCH,
            Option.TYPE);
    static final OptionSet DELETE_ALL = KEY_COUNT.and(Option.CURSOR, Option.ALL_DATABASES);
    static final OptionSet WAIT_SYNC = of(COUNT, TIMEOUT, EPOCH, FORWARDED, Option.NO_SYNC);
    static final OptionSet BACKUP = of(TIMEOUT, EPOCH, FORWARDED, POS, FORMAT);
    static final OptionSet FOLLOW = of(DB, EPOCH, FORWARDED, Option.TYPE);
    static final OptionSet REGISTER =
            of(ZONE, WEIGHT, INCARNATION, PREVIOUS, DATA_ID, EPOCH, STORE, WRITES, CLUSTER);
    static final OptionSet HEARTBEAT = of(
            EPOCH,
            INCARNATION,
            NODE,
            SICK,
            SUSPECTS,
            UNCONNECTED,
            TURN_AGE,
            WRITES,
            DATA_ID,
            STORE,
            POS,
            TERM,
            FORMAT,
            CLUSTER_PORT,
            SENTINEL_PORT,
            Option.REPLICA_PORT,
            Option.CLIENT_CAPACITY,
            Option.TRANSACTION_RATE,
            Option.REQUEST_RATE,
            Option.CPU_PERCENT,
            Option.AWAITS_REPLICA,
            Option.STORE_CAPACITY,
            Option.EVICTS,
            Option.SHARDS,
            Option.USERS);
    static final OptionSet SLOWLOG = of(Option.PACKED);
    static final OptionSet HOT_KEYS = of(Option.CROSS_SLOT);
    static final OptionSet CHANGE = of(PLAN, IF_EPOCH);
    static final OptionSet DRAIN = of(CANCEL, PLAN, IF_EPOCH);
    static final OptionSet REMOVE = of(FORCE, PLAN, IF_EPOCH, DATA_ID);
    static final OptionSet REBALANCE =
            of(THROTTLE, IF_EPOCH, NODE, WEIGHT, ZONE, PRIMARY_REGION, Option.COLOCATE);
    static final OptionSet MESSAGES = of(ROUND, POS, Option.GAP, Option.RESEND);
    static final OptionSet PROBE = of(NODE, TIMEOUT, EPOCH);
    static final OptionSet PEER = of(
            POS,
            COUNT,
            SLOT,
            TERM,
            VERSION,
            EPOCH,
            ROUND,
            NODE,
            TO,
            INCARNATION,
            DATA_ID,
            TIMEOUT,
            MODE);

    private final EnumSet<Option> options = EnumSet.noneOf(Option.class);

    private static OptionSet of(Option... options) {
        OptionSet set = new OptionSet();
        set.options.addAll(List.of(options));
        return set;
    }

    private OptionSet and(Option... more) {
        OptionSet both = of(more);
        both.options.addAll(options);
        return both;
    }

    boolean has(Option option) {
        return options.contains(option);
    }
}
