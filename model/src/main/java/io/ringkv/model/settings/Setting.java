package io.ringkv.model.settings;

import io.ringkv.model.message.KeyEvents;
import io.ringkv.protocol.Formats;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A parameter of the cluster that {@code CONFIG SET} changes. Where Redis has it too, names, values and errors are the same. */
public enum Setting {
    NOTIFY_KEYSPACE_EVENTS("", text -> KeyEvents.parse(text).toString()),
    CROSS_SLOT("strict", text -> CrossSlot.parse(text).toString()),
    MAXMEMORY(null, Setting::bytes),
    MAXMEMORY_POLICY(null, Setting::policy),
    MAXCLIENTS(null, integer(1, Integer.MAX_VALUE)),
    TIMEOUT("0", integer(0, Integer.MAX_VALUE)),
    SLOWLOG_LOG_SLOWER_THAN(null, integer(-1, Long.MAX_VALUE)),
    SLOWLOG_MAX_LEN("128", Setting::slowLogLength),
    LATENCY_MONITOR_THRESHOLD("0", integer(0, Long.MAX_VALUE)),
    BUSY_REPLY_THRESHOLD("0", integer(0, Long.MAX_VALUE), "lua-time-limit"),
    RDB_TARGET("auto", Setting::rdbTarget),
    BACKUP_DESTINATION("", text -> text.isEmpty() ? "" : new BackupDestination(text).text()),
    BACKUP_INTERVAL("0", text -> text.equals("0") ? text : period().apply(text)),
    BACKUP_FULL_INTERVAL("86400", period()),
    BACKUP_RETENTION("604800", period()),

    /** The server that is loading the files of Redis into this empty cluster. It is not listed. */
    INITIAL_LOAD("", Setting::serverId),

    /** See {@link AppliedLines}. It is not listed. */
    APPLIED_LINES("", AppliedLines::parse),
    /** 1 if the users' rules imply none of the permissions that they did in format 5. Only the leader sets it. */
    EXPLICIT_RULES("0", integer(0, 1)),

    // These record the progress of the BackupSchedule, and are not listed.
    BACKUP_SAVED_AT("0", integer(0, Long.MAX_VALUE / 2)),
    BACKUP_STARTED_AT("0", integer(0, Long.MAX_VALUE / 2)),
    BACKUP_REQUESTED("0", integer(0, Long.MAX_VALUE / 2)),
    BACKUP_ANSWERED("0", integer(0, Long.MAX_VALUE / 2)),
    BACKUP_ERROR(
            "", text -> Base64.getEncoder().encodeToString(Base64.getDecoder().decode(text))),

    // The remaining settings have no effect. They are kept because programs set them and read them
    // back.
    HASH_MAX_LISTPACK_ENTRIES("512", integer(0, Long.MAX_VALUE), "hash-max-ziplist-entries"),
    HASH_MAX_LISTPACK_VALUE("64", Setting::bytes, "hash-max-ziplist-value"),
    HLL_SPARSE_MAX_BYTES("3000", Setting::bytes),
    LIST_COMPRESS_DEPTH("0", integer(0, Integer.MAX_VALUE)),
    LIST_MAX_LISTPACK_SIZE(
            "-2", integer(Integer.MIN_VALUE, Integer.MAX_VALUE), "list-max-ziplist-size"),
    SET_MAX_INTSET_ENTRIES("512", integer(0, Long.MAX_VALUE)),
    SET_MAX_LISTPACK_ENTRIES("128", integer(0, Long.MAX_VALUE)),
    SET_MAX_LISTPACK_VALUE("64", integer(0, Long.MAX_VALUE)),
    STREAM_NODE_MAX_BYTES("4096", Setting::bytes),
    STREAM_NODE_MAX_ENTRIES("100", integer(0, Long.MAX_VALUE)),
    ZSET_MAX_LISTPACK_ENTRIES("128", integer(0, Long.MAX_VALUE), "zset-max-ziplist-entries"),
    ZSET_MAX_LISTPACK_VALUE("64", Setting::bytes, "zset-max-ziplist-value");

    /** The names of the servers for which an RDB file can be written. */
    public static final Pattern RDB_TARGETS = Pattern.compile(
            "(?<product>redis|valkey)(?<edition>|(?<=redis)-stack|(?<=valkey)-bundle)"
                    + "-(?<major>[7-9]|[1-9][0-9])\\.(?<minor>[0-9]{1,2})(?:\\.[0-9]+)?");

    private static final int SLOW_LOG_LENGTH_MAX = 10_000;
    private static final Pattern BYTES = Pattern.compile("([0-9]{1,19})([kmg]?)(b?)");

    private final @Nullable String defaultValue;

    @SuppressWarnings("ImmutableEnumChecker") // The parsers have no state.
    private final UnaryOperator<String> parser;

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> names;

    Setting(@Nullable String defaultValue, UnaryOperator<String> parser, String... olderNames) {
        this.defaultValue = defaultValue;
        this.parser = parser;
        this.names = Stream.concat(
                        Stream.of(name().toLowerCase(Locale.ROOT).replace('_', '-')),
                        Stream.of(olderNames))
                .toList();
    }

    /** Returns the setting that has this name, in any case; null if there is none. */
    public static @Nullable Setting named(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return Stream.of(values())
                .filter(setting -> setting.names.contains(lower))
                .findFirst()
                .orElse(null);
    }

    /** Returns the current name, followed by the older ones. */
    public List<String> names() {
        return names;
    }

    /** Returns null if each node has its own default, from its options or its machine. */
    public @Nullable String defaultValue() {
        return defaultValue;
    }

    public boolean hasEffect() {
        return compareTo(HASH_MAX_LISTPACK_ENTRIES) < 0;
    }

    /** Whether a change also needs the permission {@code +backup}. */
    public boolean concernsBackups() {
        return name().startsWith("BACKUP_");
    }

    /** Whether a lower value is ignored, because reports can be late. */
    boolean neverDecreases() {
        return this == BACKUP_SAVED_AT || this == BACKUP_REQUESTED || this == BACKUP_ANSWERED;
    }

    public boolean isListed() {
        return compareTo(INITIAL_LOAD) < 0 || !hasEffect();
    }

    public boolean existsInRedis() {
        return isListed() && !concernsBackups() && this != CROSS_SLOT && this != RDB_TARGET;
    }

    /** Returns the oldest format of a running cluster whose members know the setting. */
    public int format() {
        return this == APPLIED_LINES || this == EXPLICIT_RULES
                ? Formats.SAFE_DEFAULTS
                : Formats.PREVIOUS;
    }

    /**
     * Returns the value as {@code CONFIG GET} shows it.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public String parse(String text) {
        return parser.apply(text);
    }

    /** A longer log is accepted, because programs written for Redis ask for one, and is then reported with its real length. */
    private static String slowLogLength(String text) {
        long wanted = Long.parseLong(integer(0, Long.MAX_VALUE).apply(text));
        return Long.toString(Math.min(wanted, SLOW_LOG_LENGTH_MAX));
    }

    private static String rdbTarget(String text) {
        if (!text.equals("auto") && !RDB_TARGETS.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "argument must be auto, or a server of version 7 or later, such as redis-7.2 or valkey-9.0");
        }
        return text;
    }

    private static String serverId(String text) {
        if (!text.matches("[A-Za-z0-9._-]{0,64}")) {
            throw new IllegalArgumentException("argument must be the id of a server");
        }
        return text;
    }

    private static UnaryOperator<String> period() {
        return integer(BackupSchedule.INTERVAL_SECONDS_MIN, Integer.MAX_VALUE);
    }

    private static UnaryOperator<String> integer(long min, long max) {
        return text -> {
            if (!text.matches("-?[0-9]{1,19}") || new BigInteger(text).bitLength() >= Long.SIZE) {
                throw new IllegalArgumentException("argument couldn't be parsed into an integer");
            }
            long number = Long.parseLong(text);
            if (number < min || number > max) {
                throw new IllegalArgumentException(
                        "argument must be between " + min + " and " + max + " inclusive");
            }
            return Long.toString(number);
        };
    }

    /** As in Redis, {@code 1k} is 1,000 and {@code 1kb} is 1,024. */
    public static String bytes(String text) {
        Matcher parts = BYTES.matcher(text.toLowerCase(Locale.ROOT));
        if (parts.matches()) {
            int power = parts.group(2).isEmpty() ? 0 : "kmg".indexOf(parts.group(2)) + 1;
            BigInteger unit = BigInteger.valueOf(parts.group(3).isEmpty() ? 1_000 : 1_024);
            BigInteger bytes = new BigInteger(parts.group(1)).multiply(unit.pow(power));
            if (bytes.bitLength() < Long.SIZE) {
                return bytes.toString();
            }
        }
        throw new IllegalArgumentException("argument must be a memory value");
    }

    private static String policy(String text) {
        Eviction policy = Eviction.named(text);
        if (policy == null) {
            throw new IllegalArgumentException("argument(s) must be one of the following: "
                    + Stream.of(Eviction.values())
                            .map(Eviction::optionName)
                            .collect(Collectors.joining(", ")));
        }
        return policy.optionName();
    }

    @Override
    public String toString() {
        return names.get(0);
    }
}
