package io.ringkv.node.core.execution.buffer;

import io.ringkv.hashing.Slots;
import io.ringkv.model.message.KeyEvents;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.message.Message;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.request.VerbAction;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** The messages and keyspace notifications of one operation, which are published only after its commit (rule P4). */
public final class OperationMessages {
    private final Audience audience;
    private final KeyEvents events;
    private final int database;
    private List<Message> messages = List.of();
    private @Nullable List<Message> ofAllSlots;
    private long bytes;
    private long publishedBytes;

    public OperationMessages(Audience audience, int slot) {
        this.audience = audience;
        this.events = audience.keyEvents();
        this.database = Slots.databaseOf(slot);
    }

    /** Adds each message to this list too, which thus has the order of an operation on several slots. */
    public void copyTo(List<Message> shared) {
        ofAllSlots = shared;
    }

    public boolean publishesEvents() {
        return !events.isEmpty();
    }

    public void addEvent(char eventClass, String event, byte[] key) {
        if (publishesEvents()) {
            events.publish(eventClass, event, database, key, this::add);
        }
    }

    /** Adds the notifications of a write with a verb of the text protocol: those of the Redis command that does the same. */
    public void addEvents(VerbAction request, Change change, long nowMs) {
        byte[] key = request.key();
        switch (change.effect()) {
            case DELETES -> addEvent(KeyEvents.GENERIC, "del", key);
            case SETS_EXPIRY ->
                addEvent(KeyEvents.GENERIC, KeyEvents.ofExpiry(change.expiryMs(), nowMs), key);
            case WRITES, WRITES_PART -> {
                String event = request.verb() == Verb.PUT
                        ? "set"
                        : request.verb() == Verb.INCR
                                ? "incrby"
                                : request.options().hasOffset() ? "setrange" : "append";
                addEvent(KeyEvents.classOf(ValueType.STRING), event, key);
                if (request.options().hasTtl() || request.options().hasUntil()) {
                    addEvent(KeyEvents.GENERIC, "expire", key);
                }
            }
            case NOTHING -> {}
        }
    }

    long matchCost(Message message) {
        return audience.matchCost(message);
    }

    /** Returns the number of receivers. */
    long publish(Message message, long bytesMax) throws RespException {
        if (publishedBytes + message.bytes() > bytesMax) {
            throw new RespException("ERR one script or transaction may publish at most "
                    + (bytesMax >> 20) + " MiB");
        }
        add(message);
        publishedBytes += message.bytes();
        return audience.receivers(message);
    }

    private void add(Message message) {
        messages = messages.isEmpty() ? new ArrayList<>() : messages;
        messages.add(message);
        if (ofAllSlots != null) {
            ofAllSlots.add(message);
        }
        bytes += message.bytes();
    }

    /** Whether a script has published, so that its reply must wait for the other nodes. */
    public boolean hasPublished() {
        return publishedBytes > 0;
    }

    /** Returns all messages, after the notifications about the keys that have expired or are new. */
    public List<Message> afterEventsOf(
            List<? extends OperationRows.Written> written, int slot, long nowMs) {
        if (!publishesEvents()) {
            return messages;
        }
        OperationMessages first = new OperationMessages(audience, slot);
        for (OperationRows.Written write : written) {
            Row before = write.before();
            boolean hasExpired = before != null && before.hasExpiredAt(nowMs);
            if (before != null && hasExpired && !before.isFlushed()) {
                KeyEvents.ofExpired(
                        before,
                        nowMs,
                        (eventClass, event) ->
                                first.addEvent(eventClass, event, write.key().bytes()));
            }
            if (write.row().holdsKey() && (before == null || before.isTombstone() || hasExpired)) {
                first.addEvent(KeyEvents.NEW_KEY, "new", write.key().bytes());
            }
        }
        messages.forEach(first::add);
        return first.messages;
    }

    public long bytes() {
        return bytes;
    }

    public List<Message> all() {
        return messages;
    }
}
