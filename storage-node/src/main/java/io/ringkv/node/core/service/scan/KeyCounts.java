package io.ringkv.node.core.service.scan;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Reply;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** The key counts in a reply: of the keys that the request selects, and of each other non-empty database. */
public final class KeyCounts {
    private static final String EXPIRES = "expires";
    private static final String AVERAGE_TTL = "avg-ttl-ms";
    private static final List<String> FIELDS = IntStream.range(0, Slots.DATABASES)
            .mapToObj(database -> database == 0 ? "keys" : "db" + database)
            .toList();

    private final long[] keys = new long[Slots.DATABASES];

    private final long[] expires = new long[Slots.DATABASES];

    /** The sums of the times to live, in milliseconds. */
    private final double[] ttls = new double[Slots.DATABASES];

    /** Returns the slots that have keys, from the reply to {@code COUNT --packed}. */
    public static BitSet slotsOf(Reply reply) {
        return BitSet.valueOf(Objects.requireNonNullElse(reply.block(), new byte[0]));
    }

    /** Returns the number of keys in all databases of a reply. */
    public static long totalOf(Reply reply) {
        KeyCounts counts = new KeyCounts();
        counts.add(reply);
        return Arrays.stream(counts.keys).sum();
    }

    void addExpiring(int database, long more, double averageTtlMs) {
        expires[database] += more;
        ttls[database] += (double) more * averageTtlMs;
    }

    /** @param database 0 for the keys that the request selects */
    void add(int database, long more) {
        keys[database] += more;
    }

    void add(Reply part) {
        for (int database = 0; database < keys.length; database++) {
            if (part.field(field(database)) == null) {
                continue;
            }
            keys[database] += part.longField(field(database), 0);
            addExpiring(database, part.longField(field(database, EXPIRES), 0), (double)
                    part.longField(field(database, AVERAGE_TTL), 0));
        }
    }

    private static String field(int database) {
        return FIELDS.get(database);
    }

    private static String field(int database, String name) {
        return database == 0 ? name : "db" + database + "-" + name;
    }

    Reply toReply() {
        Reply reply = Reply.ok();
        for (int database = 0; database < keys.length; database++) {
            if (database == 0 || keys[database] > 0) {
                reply = reply.with(field(database), keys[database]);
            }
            if (expires[database] > 0) {
                reply = reply.with(field(database, EXPIRES), expires[database])
                        .with(field(database, AVERAGE_TTL), (long)
                                (ttls[database] / expires[database]));
            }
        }
        return reply;
    }
}
