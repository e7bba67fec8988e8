package io.ringkv.node.core.service.follow;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.execution.buffer.WholeStrings;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The primary's side of one subscriber's change feed: the changes in this node's slots that the subscriber has not
 * received yet. The node to which the subscriber is connected long-polls for them. A view change closes the feed, and
 * that node then restarts it from the last positions that it received.
 */
final class PrimaryFeed {
    /** About a millisecond of work. */
    private static final int ROWS_PER_TURN = 1_000;

    /** Reading a slot costs as much as scanning this many rows. */
    private static final int SLOT_COST_IN_ROWS = 10;

    /** The approximate limit for one event loop turn's reads, and for one reply. */
    private static final int BYTES_MAX = 256 << 10;

    /** The limit for changes that wait to be committed. */
    private static final int WAITING_BYTES_MAX = 4 << 20;

    /** As many slots as fit into a line. */
    private static final int GAPS_MAX = 1_000;

    private static final long PAUSE_NANOS = 5_000_000L;
    private static final long LONG_POLL_NANOS = 1_000_000_000L;
    /** A position in a later term belongs to a later view, which should arrive within this time. */
    private static final long NEXT_VIEW_NANOS = 30_000_000_000L;

    private static final Reply VIEW_CHANGED = Reply.error(
            ErrorCode.STALE_EPOCH,
            "the cluster view is changing; restart the feed from its positions");

    private final Rules rules;
    private final RoleTable roles;
    private final WholeStrings strings;
    private final WrittenKeys written;
    private final Scope scope;
    private final SlotSet slots;
    private final long startedAt;
    /** The slots with unread changes, and the subscriber's position in each. */
    private final Map<Integer, Version> unread = new TreeMap<>();
    /** The slots in which the subscriber has not caught up since the feed started. */
    private final BitSet lagging = new BitSet(SlotSet.SLOTS);

    private final Deque<SlotChangeBatch> read = new ArrayDeque<>();
    /**
     * The slots with buffered changes. Each waits for its own commit, so that a slot without a majority does not block
     * others.
     */
    private final BitSet awaitingCommit = new BitSet(SlotSet.SLOTS);

    private final Reservation memory;
    private int gaps;
    private @Nullable ChangeScan scan;
    private boolean budgetExhausted;
    private long nextReadAt;
    private @Nullable Consumer<Reply> pendingPoll;
    private long polledAt;

    PrimaryFeed(
            Rules rules,
            RoleTable roles,
            WholeStrings strings,
            WrittenKeys written,
            Scope scope,
            MemoryAccount account,
            long now) {
        this.memory = account.reservation(Purpose.CHANGE_FEEDS);
        this.rules = rules;
        this.roles = roles;
        this.strings = strings;
        this.written = written;
        this.scope = scope;
        this.slots = scope.slots();
        this.startedAt = now;
        this.polledAt = now;
    }

    /** Starts the feed after these positions. */
    void startAt(byte[] positions) {
        SlotVersions.decode(positions, (slot, version) -> {
            PrimaryRole role = roles.of(slot);
            boolean upToDate = role != null && role.serves() && version.equals(role.newest());
            if (!upToDate) {
                unread.put(slot, version);
                lagging.set(slot);
            }
        });
    }

    /** Records that the slot has a new record. */
    void appended(PrimaryRole role, long sequence) {
        int slot = role.slot().number();
        boolean isBeingRead = scan != null && scan.role() == role;
        if (!isBeingRead && slots.contains(slot)) {
            unread.putIfAbsent(slot, new Version(role.term(), sequence - 1));
        }
    }

    /** @param onReply receives the next changes, or an empty reply after a second */
    void poll(long now, Consumer<Reply> onReply) {
        failPoll();
        pendingPoll = onReply;
        polledAt = now;
    }

    long polledAt() {
        return polledAt;
    }

    /** Closes the feed, and fails a pending poll. */
    void end() {
        memory.releaseAll();
        failPoll();
    }

    private void failPoll() {
        if (pendingPoll != null) {
            Consumer<Reply> onReply = pendingPoll;
            pendingPoll = null;
            onReply.accept(VIEW_CHANGED);
        }
    }

    /** Whether more changes can be read immediately. */
    boolean hasPendingWork() {
        return budgetExhausted && pendingPoll != null;
    }

    void endTurn(long now) {
        if (pendingPoll == null) {
            return;
        }
        if (now >= nextReadAt || budgetExhausted) {
            read(now);
        }
        List<SlotChangeBatch> ready = takeCommitted();
        if (!ready.isEmpty() || now - polledAt >= LONG_POLL_NANOS) {
            Consumer<Reply> onReply = pendingPoll;
            pendingPoll = null;
            onReply.accept(reply(ready));
        }
    }

    private List<SlotChangeBatch> takeCommitted() {
        List<SlotChangeBatch> ready = new ArrayList<>();
        int bytes = 0;
        for (Iterator<SlotChangeBatch> all = read.iterator();
                bytes < BYTES_MAX && all.hasNext(); ) {
            SlotChangeBatch item = all.next();
            if (item.isCommitted() || !rules.isEnabled(Rule.F1)) {
                all.remove();
                awaitingCommit.clear(item.slot());
                bytes += item.bytes();
                memory.release(item.bytes());
                gaps -= item.isAfterGap() ? 1 : 0;
                ready.add(item);
            }
        }
        return ready;
    }

    private Reply reply(List<SlotChangeBatch> ready) {
        List<Item> items = new ArrayList<>();
        BitSet gapSlots = new BitSet(SlotSet.SLOTS);
        Map<Integer, Version> reached = new TreeMap<>();
        for (SlotChangeBatch item : ready) {
            items.addAll(item.items());
            if (item.isAfterGap()) {
                gapSlots.set(item.slot());
            }
            Version through = item.through();
            if (through != null) {
                reached.put(item.slot(), through);
                lagging.clear(item.slot());
            }
        }
        if (!gapSlots.isEmpty()) {
            items.add(0, Item.of("GAP").with("slots", SlotSet.of(gapSlots).toString()));
        }
        SlotVersions positions = new SlotVersions();
        reached.forEach(positions::add);
        return Reply.ok()
                .withItems(items)
                .with("behind", lagging.cardinality())
                .withBlock(positions.encode());
    }

    /**
     * Reads the recently written keys, and then scans slots whose written keys are not known, as far as the budget
     * allows.
     */
    private void read(long now) {
        nextReadAt = now + PAUSE_NANOS;
        int rowBudget = ROWS_PER_TURN;
        long bytesMax = Math.min(memory.bytes() + BYTES_MAX, WAITING_BYTES_MAX);
        for (Iterator<Map.Entry<Integer, Version>> all = unread.entrySet().iterator();
                rowBudget > 0 && hasCapacity(bytesMax) && all.hasNext(); ) {
            Map.Entry<Integer, Version> next = all.next();
            PrimaryRole role = roles.of(next.getKey());
            // A TreeMap reuses a removed entry for its successor.
            Version position = next.getValue();
            if (role == null || !canBeRead(role) || isOfLaterView(now, role, position)) {
                continue;
            }
            Map<Key, Long> keys = keysWrittenSince(role, position);
            if (keys != null) {
                Version through = readNewest(role, keys);
                rowBudget -= SLOT_COST_IN_ROWS + keys.size();
                if (through.sequence() < role.lastSequence()) {
                    next.setValue(through);
                } else {
                    all.remove();
                }
            } else if (scan == null) {
                all.remove();
                scan = new ChangeScan(strings, role, scope, position);
                rowBudget -= continueScan(scan, rowBudget);
            }
        }
        if (scan != null && rowBudget > 0 && hasCapacity(bytesMax) && canBeRead(scan.role())) {
            rowBudget -= continueScan(scan, rowBudget);
        }
        budgetExhausted = rowBudget <= 0;
    }

    private boolean hasCapacity(long bytesMax) {
        return memory.bytes() < bytesMax && memory.fits(BYTES_MAX) && gaps < GAPS_MAX;
    }

    /** Whether the slot's term is recovered, and all changes that were read from it earlier have been sent. */
    private boolean canBeRead(PrimaryRole role) {
        return role.serves()
                && role.committed() >= 0
                && !awaitingCommit.get(role.slot().number());
    }

    private void add(SlotChangeBatch changes) {
        read.add(changes);
        awaitingCommit.set(changes.slot());
        memory.add(changes.bytes());
        gaps += changes.isAfterGap() ? 1 : 0;
    }

    private boolean isOfLaterView(long now, PrimaryRole role, Version position) {
        return position.term() > role.term() && now - startedAt < NEXT_VIEW_NANOS;
    }

    /** Returns the keys that were written after this position; null if finding them needs a scan of the slot. */
    private @Nullable Map<Key, Long> keysWrittenSince(PrimaryRole role, Version position) {
        if (position.term() == role.term()) {
            return position.sequence() > role.lastSequence()
                    ? null
                    : written.since(role, position.sequence());
        }
        return Positions.isStartOfTerm(role, position) ? written.since(role, 0) : null;
    }

    /**
     * Reads the rows of these keys, oldest write first. Returns the subscriber's resulting position, which is not the
     * slot's newest version if the rows do not fit into one reply.
     */
    private Version readNewest(PrimaryRole role, Map<Key, Long> keys) {
        SlotChangeBatch changes = new SlotChangeBatch(role, false);
        Version through = role.newest();
        List<Map.Entry<Key, Long>> oldestFirst = new ArrayList<>(keys.entrySet());
        Collections.reverse(oldestFirst);
        for (Map.Entry<Key, Long> item : oldestFirst) {
            Key key = item.getKey();
            Version version = new Version(role.term(), item.getValue());
            if (scope.contains(key.bytes())) {
                Row row = strings.rows().peek(key);
                if (row == null) {
                    // The tombstone is gone already.
                    changes.add(new ListedKey(key.bytes(), version, Row.NEVER, null));
                } else if (!row.isFlushed()) {
                    // A flushed key is reported when its tombstone is written.
                    changes.add(row.listed(key.bytes(), strings.read(changes.slot(), row)));
                }
            }
            if (changes.bytes() >= BYTES_MAX) {
                through = version;
                break;
            }
        }
        changes.advanceTo(through);
        add(changes);
        return through;
    }

    /** Continues the slot scan in progress. Returns about how many rows it has examined. */
    private int continueScan(ChangeScan activeScan, int rowsMax) {
        SlotChangeBatch changes = activeScan.read(rowsMax);
        add(changes);
        if (changes.through() == null) {
            return rowsMax;
        }
        scan = null;
        PrimaryRole role = activeScan.role();
        if (role.lastSequence() > activeScan.through().sequence()) {
            unread.put(role.slot().number(), activeScan.through());
        }
        return SLOT_COST_IN_ROWS + changes.items().size();
    }
}
