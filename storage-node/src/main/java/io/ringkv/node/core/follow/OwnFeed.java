package io.ringkv.node.core.follow;

import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.primary.RoleTable;
import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.slot.SlotReport;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.Row;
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
final class OwnFeed {
    /** About a millisecond of work. */
    private static final int ROWS_IN_A_TURN = 1_000;

    /** Reading a slot costs as much as scanning this many rows. */
    private static final int ROWS_OF_A_SLOT = 10;

    /** The approximate limit for one event loop turn's reads, and for one reply. */
    private static final int BYTES_MAX = 256 << 10;

    /** The limit for changes that wait to be committed. */
    private static final int WAITING_BYTES_MAX = 4 << 20;

    /** As many slots as fit into a line. */
    private static final int GAPS_MAX = 1_000;

    private static final long PAUSE_NANOS = 5_000_000L;
    private static final long PATIENCE_NANOS = 1_000_000_000L;
    /** A position in a later term belongs to a later view, which should arrive within this time. */
    private static final long NEXT_VIEW_NANOS = 30_000_000_000L;

    private static final Reply OVER = Reply.error(
            ErrorCode.STALE_EPOCH, "the cluster view is changing; restart the feed from its positions");

    private final Rules rules;
    private final RoleTable roles;
    private final Rows rows;
    private final WrittenKeys written;
    private final Scope scope;
    private final SlotSet slots;
    private final long begunAt;
    /** The slots with unread changes, and the subscriber's position in each. */
    private final Map<Integer, Version> unread = new TreeMap<>();
    /** The slots in which the subscriber has not caught up since the feed started. */
    private final BitSet behind = new BitSet(SlotSet.SLOTS);

    private final Deque<Changes> read = new ArrayDeque<>();
    /**
     * The slots with buffered changes. Each waits for its own commit, so that a slot without a majority does not block
     * others.
     */
    private final BitSet waiting = new BitSet(SlotSet.SLOTS);

    private int readBytes;
    private int gaps;
    private @Nullable SlotReading reading;
    private boolean isFull;
    private long readAt;
    private @Nullable Consumer<Reply> asked;
    private long askedAt;

    OwnFeed(Rules rules, RoleTable roles, Rows rows, WrittenKeys written, Scope scope, long now) {
        this.rules = rules;
        this.roles = roles;
        this.rows = rows;
        this.written = written;
        this.scope = scope;
        this.slots = scope.slots();
        this.begunAt = now;
        this.askedAt = now;
    }

    /** Starts the feed after these positions. */
    void beginAt(byte[] positions) {
        SlotVersions.decode(positions, (slot, version) -> {
            PrimaryRole role = roles.of(slot);
            boolean isThere = role != null && role.serves() && version.equals(role.newest());
            if (!isThere) {
                unread.put(slot, version);
                behind.set(slot);
            }
        });
    }

    /** Records that the slot has a new record. */
    void appended(PrimaryRole role, long sequence) {
        int slot = role.slot().number();
        boolean isBeingRead = reading != null && reading.role() == role;
        if (!isBeingRead && slots.contains(slot)) {
            unread.putIfAbsent(slot, new Version(role.term(), sequence - 1));
        }
    }

    /** @param answer receives the next changes, or an empty reply after a second */
    void ask(long now, Consumer<Reply> answer) {
        end();
        asked = answer;
        askedAt = now;
    }

    long askedAt() {
        return askedAt;
    }

    /** Closes the feed, and fails a pending poll. */
    void end() {
        if (asked != null) {
            Consumer<Reply> answer = asked;
            asked = null;
            answer.accept(OVER);
        }
    }

    /** Whether more changes can be read immediately. */
    boolean unfinished() {
        return isFull && asked != null;
    }

    void endTurn(long now) {
        if (asked == null) {
            return;
        }
        if (now >= readAt || isFull) {
            read(now);
        }
        List<Changes> ready = takeCommitted();
        if (!ready.isEmpty() || now - askedAt >= PATIENCE_NANOS) {
            Consumer<Reply> answer = asked;
            asked = null;
            answer.accept(reply(ready));
        }
    }

    private List<Changes> takeCommitted() {
        List<Changes> ready = new ArrayList<>();
        int bytes = 0;
        for (Iterator<Changes> all = read.iterator(); bytes < BYTES_MAX && all.hasNext(); ) {
            Changes one = all.next();
            if (one.isCommitted() || !rules.isEnabled(Rule.F1)) {
                all.remove();
                waiting.clear(one.slot());
                bytes += one.bytes();
                readBytes -= one.bytes();
                gaps -= one.isAfterGap() ? 1 : 0;
                ready.add(one);
            }
        }
        return ready;
    }

    private Reply reply(List<Changes> ready) {
        List<Item> items = new ArrayList<>();
        BitSet missing = new BitSet(SlotSet.SLOTS);
        Map<Integer, Version> reached = new TreeMap<>();
        for (Changes one : ready) {
            items.addAll(one.items());
            if (one.isAfterGap()) {
                missing.set(one.slot());
            }
            Version through = one.through();
            if (through != null) {
                reached.put(one.slot(), through);
                behind.clear(one.slot());
            }
        }
        if (!missing.isEmpty()) {
            items.add(0, Item.of("GAP").with("slots", SlotSet.of(missing).toString()));
        }
        SlotVersions positions = new SlotVersions();
        reached.forEach(positions::add);
        return Reply.ok()
                .withItems(items)
                .with("behind", behind.cardinality())
                .withBlock(positions.encode());
    }

    /**
     * Reads the recently written keys, and then scans slots whose written keys are not known, as far as the budget
     * allows.
     */
    private void read(long now) {
        readAt = now + PAUSE_NANOS;
        int left = ROWS_IN_A_TURN;
        int most = Math.min(readBytes + BYTES_MAX, WAITING_BYTES_MAX);
        for (Iterator<Map.Entry<Integer, Version>> all = unread.entrySet().iterator();
                left > 0 && hasRoom(most) && all.hasNext(); ) {
            Map.Entry<Integer, Version> next = all.next();
            PrimaryRole role = roles.of(next.getKey());
            if (role == null || !canBeRead(role) || isOfLaterView(now, role, next.getValue())) {
                continue;
            }
            Map<Key, Long> keys = recent(role, next.getValue());
            if (keys != null) {
                Version through = readNewest(role, keys);
                left -= ROWS_OF_A_SLOT + keys.size();
                if (through.sequence() < role.lastSequence()) {
                    next.setValue(through);
                } else {
                    all.remove();
                }
            } else if (reading == null) {
                all.remove();
                reading = new SlotReading(rows, role, scope, next.getValue());
                left -= readOn(left);
            }
        }
        if (reading != null && left > 0 && hasRoom(most) && canBeRead(reading.role())) {
            left -= readOn(left);
        }
        isFull = left <= 0;
    }

    private boolean hasRoom(int most) {
        return readBytes < most && gaps < GAPS_MAX;
    }

    /** Whether the slot's term is recovered, and all changes that were read from it earlier have been sent. */
    private boolean canBeRead(PrimaryRole role) {
        return role.serves()
                && role.committed() >= 0
                && !waiting.get(role.slot().number());
    }

    private void add(Changes changes) {
        read.add(changes);
        waiting.set(changes.slot());
        readBytes += changes.bytes();
        gaps += changes.isAfterGap() ? 1 : 0;
    }

    private boolean isOfLaterView(long now, PrimaryRole role, Version position) {
        return position.term() > role.term() && now - begunAt < NEXT_VIEW_NANOS;
    }

    /** Returns the keys that were written after this position; null if finding them needs a scan of the slot. */
    private @Nullable Map<Key, Long> recent(PrimaryRole role, Version position) {
        if (position.term() == role.term()) {
            return position.sequence() > role.lastSequence()
                    ? null
                    : written.since(role, position.sequence());
        }
        SlotReport began = role.recovered();
        return began != null && !position.isNone() && position.equals(SlotReading.reached(began))
                ? written.since(role, 0)
                : null;
    }

    /**
     * Reads the rows of these keys, oldest write first. Returns the subscriber's resulting position, which is not the
     * slot's newest version if the rows do not fit into one reply.
     */
    private Version readNewest(PrimaryRole role, Map<Key, Long> keys) {
        Changes changes = new Changes(role);
        int slot = role.slot().number();
        Version through = role.newest();
        List<Map.Entry<Key, Long>> oldestFirst = new ArrayList<>(keys.entrySet());
        Collections.reverse(oldestFirst);
        for (Map.Entry<Key, Long> one : oldestFirst) {
            Key key = one.getKey();
            Version version = new Version(role.term(), one.getValue());
            if (scope.has(key.bytes())) {
                Row row = rows.peek(slot, key);
                if (row == null) {
                    changes.addDelete(key.bytes(), version);
                } else {
                    changes.add(key.bytes(), row);
                }
            }
            if (changes.bytes() >= BYTES_MAX) {
                through = version;
                break;
            }
        }
        changes.reach(through);
        changes.read();
        add(changes);
        return through;
    }

    /** Continues the slot scan in progress. Returns about how many rows it has examined. */
    private int readOn(int rowsMax) {
        SlotReading open = reading;
        if (open == null) {
            return 0;
        }
        Changes changes = open.read(rowsMax);
        add(changes);
        if (changes.through() == null) {
            return rowsMax;
        }
        reading = null;
        PrimaryRole role = open.role();
        if (role.lastSequence() > open.through().sequence()) {
            unread.put(role.slot().number(), open.through());
        }
        return ROWS_OF_A_SLOT + changes.items().size();
    }
}
