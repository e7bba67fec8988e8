package io.ringkv.runtime;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.message.Message;
import io.ringkv.transport.Connection;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The messages that subscribers have not been sent yet. A message stays unencoded until its subscriber can take it, so
 * all subscribers share one copy, and publishers never wait. A subscriber that is too far behind is disconnected.
 */
final class Mailboxes {
    /** The hard limit of Redis for the output of a subscriber. */
    private static final long BACKLOG_BYTES_MAX = 32L << 20;

    /** The memory of a message in a further mailbox. */
    private static final int REFERENCE_BYTES = 8;

    /** The subscribers of each pattern get an object of their own. */
    private static final int MATCH_BYTES = 40;

    /** An entry of {@link #references}. */
    private static final int SHARED_BYTES = 48;

    private static final class Shared {
        final long bytes;
        int holders;

        Shared(long bytes) {
            this.bytes = bytes;
        }
    }

    private final Reservation memory;
    private final long backlogBytesMax;
    private final Set<Mailbox> nonEmpty = new LinkedHashSet<>();
    private final IdentityHashMap<byte[], Shared> references = new IdentityHashMap<>();

    Mailboxes(MemoryAccount account, Limits limits) {
        this.memory = account.reservation(Purpose.UNREAD_MESSAGES);
        this.backlogBytesMax = Math.max(BACKLOG_BYTES_MAX, 2L * limits.valueBytesMax());
    }

    Mailbox of(Connection connection) {
        return new Mailbox(connection);
    }

    /** Retries the subscribers whose messages did not fit into the output budget. */
    void tick() {
        nonEmpty.forEach(mailbox -> mailbox.connection.scheduleFlush());
        closeSlowest();
    }

    private void closeSlowest() {
        while (memory.budget().isUnderPressure(Purpose.UNREAD_MESSAGES) && memory.mustShrink()) {
            memory.budget().countRefusal();
            Collections.max(nonEmpty, Comparator.comparingLong(mailbox -> mailbox.backlogBytes))
                    .closeAsSlow();
        }
    }

    /** Counts the content of a message once, however many mailboxes have it. */
    private void count(Message message, int change) {
        // The longer array, because messages on different channels may share the other.
        byte[] content = message.payload().length > message.channel().length
                ? message.payload()
                : message.channel();
        Shared shared = references.get(content);
        if (shared == null) {
            shared = new Shared(SHARED_BYTES + message.bytes());
            references.put(content, shared);
            memory.add(shared.bytes);
        }
        shared.holders += change;
        memory.add(
                (long) change * (REFERENCE_BYTES + (message.pattern() == null ? 0 : MATCH_BYTES)));
        if (shared.holders == 0) {
            memory.release(shared.bytes);
            references.remove(content);
        }
    }

    final class Mailbox {
        private final Connection connection;
        private final Deque<Message> messages = new ArrayDeque<>(0);
        private long backlogBytes;

        private Mailbox(Connection connection) {
            this.connection = connection;
        }

        boolean isEmpty() {
            return messages.isEmpty();
        }

        void add(Message message) {
            if (messages.isEmpty()) {
                nonEmpty.add(this);
            }
            messages.add(message);
            backlogBytes += message.bytes();
            count(message, 1);
            if (backlogBytes > backlogBytesMax) {
                closeAsSlow();
            }
            closeSlowest();
        }

        private void closeAsSlow() {
            long unread = backlogBytes;
            clear();
            connection.closeNow(
                    "it is a subscriber with " + (unread >> 10) + " KiB of unread messages");
        }

        /** Passes on the oldest messages until the receiver declines one. */
        void drain(Predicate<Message> receiver) {
            while (!messages.isEmpty() && receiver.test(messages.element())) {
                Message sent = messages.remove();
                backlogBytes -= sent.bytes();
                count(sent, -1);
                if (messages.isEmpty()) {
                    nonEmpty.remove(this);
                }
            }
        }

        void clear() {
            drain(message -> true);
        }
    }
}
