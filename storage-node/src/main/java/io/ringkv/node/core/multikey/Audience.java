package io.ringkv.node.core.multikey;

import io.ringkv.protocol.message.KeyEvents;
import io.ringkv.protocol.message.Message;

/** Who listens to the messages of an operation. */
public interface Audience {
    /** Returns the keyspace notifications to publish; none while nobody could receive them. */
    KeyEvents keyEvents();

    long receivers(Message message);

    /** Returns at most how many bytes {@link #receivers} compares. */
    default long matchCost(Message message) {
        return 0;
    }
}
