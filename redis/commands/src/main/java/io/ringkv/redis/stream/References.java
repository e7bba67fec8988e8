package io.ringkv.redis.stream;

import io.ringkv.redis.collection.ConsumerGroup;
import io.ringkv.redis.collection.StreamId;
import io.ringkv.redis.collection.StreamValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Keyspace;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** What deleting an entry does about the consumer groups that refer to it. */
enum References {
    /** The entry stays pending. */
    KEEPREF,
    /** Every group acknowledges the entry. */
    DELREF,
    /** The entry is only deleted if every group has read and acknowledged it. */
    ACKED;

    static final String SYNTAX = "[KEEPREF|DELREF|ACKED]";

    /** Returns null if the argument is no such option. */
    static @Nullable References at(Args args, int i) {
        return args.is(i, "keepref", 0)
                ? KEEPREF
                : args.is(i, "delref", 0) ? DELREF : args.is(i, "acked", 0) ? ACKED : null;
    }

    /** Returns the groups that matter to {@link #release}. The stream's groups may change while they are used. */
    List<ConsumerGroup> groupsOf(StreamValue stream, Keyspace keys) {
        List<ConsumerGroup> groups = new ArrayList<>();
        for (ConsumerGroup group : this == KEEPREF ? List.<ConsumerGroup>of() : stream.groups()) {
            keys.reserve(Streams.PENDING_BYTES + group.name().length);
            groups.add(group);
        }
        return groups;
    }

    /** Prepares the deletion of an entry. Returns false if it must be kept. */
    boolean release(StreamId id, List<ConsumerGroup> groups) {
        for (ConsumerGroup group : groups) {
            if (this == DELREF) {
                group.acknowledge(id);
            } else if (id.isAfter(group.lastDelivered()) || group.pending(id) != null) {
                return false;
            }
        }
        return true;
    }
}
