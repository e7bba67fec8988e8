package io.ringkv.node.core.execution.append;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.message.KeyEvents;
import io.ringkv.node.core.cluster.pubsub.Broker;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.execution.buffer.Audience;
import io.ringkv.node.core.execution.buffer.OperationMessages;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.message.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Holds the messages of writes until these are committed, and then publishes them in the order of the writes (rule
 * P4). The messages of a write that a failover may have undone are dropped.
 */
public final class UncommittedMessages implements Audience {
    private final class Entry {
        final List<Message> messages;
        final long bytes;
        final long number = ++entryCount;
        PrimaryRole role;
        long sequence;
        boolean isInherited;

        /** The script whose reply waits for the messages. */
        @Nullable
        Operation script;

        @Nullable
        Reply reply;

        Entry(PrimaryRole role, List<Message> messages) {
            this.role = role;
            this.sequence = role.lastSequence();
            this.messages = messages;
            this.bytes = messages.stream().mapToLong(Message::bytes).sum();
        }

        /** Moves on to this node's next term if that inherits the write. Returns false if the write may be lost. */
        boolean followTerm() {
            PrimaryRole next = role.current();
            if (isInherited && !role.inheritsWrites() || next == null) {
                return false;
            }
            if (role.hasEnded()) {
                role = next;
                sequence = 0;
                isInherited = true;
            }
            return !isInherited || role.inheritsWrites();
        }

        void releaseReply() {
            if (script != null) {
                replies.stopDeferring(script);
                if (reply != null) {
                    replies.complete(script, reply);
                }
            }
        }
    }

    private final Broker broker;
    private final OperationReplies replies;
    private final Reservation memory;
    private final Map<Integer, Deque<Entry>> bySlot = new LinkedHashMap<>();

    /** For each slot, the number of entries that are published and not confirmed yet. */
    private final Map<Integer, Integer> inDelivery = new LinkedHashMap<>();

    private long entryCount;
    /** Null while notifications are off, which each write checks several times. */
    private @Nullable KeyEvents setting;

    public UncommittedMessages(Broker broker, OperationReplies replies, MemoryAccount account) {
        this.broker = broker;
        this.replies = replies;
        this.memory = account.reservation(Purpose.MESSAGES);
    }

    public void setKeyEvents(KeyEvents events) {
        setting = events.isEmpty() ? null : events;
    }

    @Override
    public KeyEvents keyEvents() {
        return setting == null || !broker.table().mayReceiveEvents() ? KeyEvents.NONE : setting;
    }

    @Override
    public long receivers(Message message) {
        return broker.table().receivers(message);
    }

    @Override
    public long matchCost(Message message) {
        return broker.table().matchCost(message);
    }

    /** Refuses a script that has had no effect yet, unless there is memory for what it publishes. */
    public boolean refuseIfCannotHold(Operation script, OperationMessages messages) {
        boolean fits = memory.fits(messages.bytes());
        if (!fits) {
            replies.complete(script, memory.refuse());
        }
        return !fits;
    }

    /** Adds the notification for the write that has taken the slot's last log position. */
    void addEvent(PrimaryRole role, char eventClass, String event, Key key) {
        OperationMessages messages = new OperationMessages(this, role.slotNumber());
        messages.addEvent(eventClass, event, key.bytes());
        add(role, messages.all(), null);
    }

    /** Adds the messages of the operation that has taken the slot's last log position, after those about expired and new keys. */
    public void addAll(
            Operation operation,
            PrimaryRole role,
            OperationRows rows,
            List<? extends OperationRows.Written> written) {
        if (!rows.mayHaveMessages()) {
            return;
        }
        OperationMessages messages = rows.messages();
        add(
                role,
                messages.afterEventsOf(written, role.slotNumber(), rows.nowMs()),
                messages.hasPublished() ? operation : null);
    }

    /**
     * Adds the messages of the write that has taken the slot's last log position.
     *
     * @param script the operation whose reply must wait until the messages are delivered; null for none
     */
    void add(PrimaryRole role, List<Message> messages, @Nullable Operation script) {
        if (messages.isEmpty()) {
            return;
        }
        Entry entry = new Entry(role, messages);
        if (script == null && !memory.admits(entry.bytes)) {
            reportGap(messages);
            return;
        }
        entry.script = script;
        if (script != null) {
            replies.defer(script, reply -> entry.reply = reply);
        }
        memory.add(entry.bytes);
        bySlot.computeIfAbsent(role.slotNumber(), any -> new ArrayDeque<>(2)).add(entry);
    }

    /** Must see every view, because a write is inherited only from one term to the next. */
    public void publishCommitted() {
        if (bySlot.isEmpty()) {
            return;
        }
        List<Entry> committed = new ArrayList<>();
        for (Deque<Entry> entries : bySlot.values()) {
            while (!entries.isEmpty() && isCommitted(entries.element())) {
                Entry entry = entries.remove();
                memory.release(entry.bytes);
                committed.add(entry);
            }
            if (!entries.isEmpty()
                    && (entries.element().role.hasEnded() || entries.element().isInherited)) {
                entries.removeIf(this::dropIfLost);
            }
        }
        bySlot.values().removeIf(Deque::isEmpty);
        committed.sort(Comparator.comparingLong(entry -> entry.number));
        committed.forEach(this::publishEntry);
    }

    private static boolean isCommitted(Entry entry) {
        boolean isValid = !entry.isInherited || entry.role.inheritsWrites();
        return isValid && entry.role.committed() >= entry.sequence
                || !entry.role.rules().isEnabled(Rule.P4);
    }

    private boolean dropIfLost(Entry entry) {
        if (entry.followTerm()) {
            return false;
        }
        memory.release(entry.bytes);
        entry.releaseReply();
        return true;
    }

    private void publishEntry(Entry entry) {
        int slot = entry.role.slotNumber();
        inDelivery.merge(slot, 1, Integer::sum);
        publish(entry.messages, () -> {
            inDelivery.computeIfPresent(slot, (any, count) -> count == 1 ? null : count - 1);
            entry.releaseReply();
        });
    }

    /** Publishes the messages of a write that is committed. */
    public void publish(List<Message> messages, Runnable onDelivered) {
        int[] missing = {messages.size() + 1};
        Runnable countDown = () -> {
            if (--missing[0] == 0) {
                onDelivered.run();
            }
        };
        messages.forEach(message -> broker.publishOrReportGap(message, countDown));
        countDown.run();
    }

    /** Whether no message that is published from now on, by any node, can overtake one of this slot. */
    public boolean areDelivered(int slot) {
        return !bySlot.containsKey(slot) && !inDelivery.containsKey(slot);
    }

    /** Disconnects the subscribers that may have missed these messages. */
    public void reportGap(List<Message> messages) {
        messages.forEach(broker::reportGap);
    }
}
