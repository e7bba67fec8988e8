package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.hashing.Slots;
import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.message.Message;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** The slots of one batch, and the memory that their rows take. */
final class LockedSlots {
    private static final int ROW_OVERHEAD_BYTES = 200;
    private static final int SLOT_BYTES = 1_000;

    /** A primary reads the rows of one fetch in one turn. */
    private static final long FETCH_BYTES = 1 << 20;

    final Version batch;

    /** The slots that have keys to fetch. */
    final Set<LockedSlot> wanting = new LinkedHashSet<>();

    /** The messages and notifications of all slots, in the order of the transactions. */
    final List<Message> messages = new ArrayList<>(0);

    /** Whether any of them is more than a notification, or a transaction has notifications in several slots. */
    boolean needsMessageOrder;

    private final Map<Integer, LockedSlot> slots = new LinkedHashMap<>();
    private final ReadAhead readAhead = new ReadAhead();
    private final View view;
    private final Reservation memory;
    private final long bytesMax;
    private long bytes;
    private long keyBytes;
    private int keys;
    private boolean keepsValues = true;

    LockedSlots(Version batch, NodeBounds bounds, View view, MemoryAccount account) {
        this.view = view;
        this.batch = batch;
        this.bytesMax = bounds.rowBytes(true);
        this.memory = account.reservation(Purpose.COMMANDS);
    }

    LockedSlot get(int number) {
        return slots.computeIfAbsent(number, LockedSlot::new);
    }

    List<LockedSlot> ofDatabase(int database) {
        return IntStream.range(0, Slots.ALL)
                .filter(slot -> Slots.databaseOf(slot) == database && view.assignment(slot) != null)
                .mapToObj(this::get)
                .toList();
    }

    Collection<LockedSlot> all() {
        return slots.values();
    }

    /** Returns the primaries that have been asked for a lock. */
    Set<String> nodes() {
        Set<String> nodes = new LinkedHashSet<>(4);
        for (LockedSlot slot : slots.values()) {
            if (slot.node != null) {
                nodes.add(slot.node);
            }
        }
        return nodes;
    }

    void want(LockedSlot slot, Key key) {
        if (!slot.has(key) && slot.wanted.add(key)) {
            keys++;
            keyBytes +=
                    PageKeys.isReserved(key.bytes()) ? 0 : ROW_OVERHEAD_BYTES + key.bytes().length;
            wanting.add(slot);
        }
    }

    void wantLock(LockedSlot slot) {
        slot.wantsLock = true;
        wanting.add(slot);
    }

    boolean needsFetch() {
        return wanting.stream().anyMatch(LockedSlot::wantsRows);
    }

    /** Also wants the pages that are likely to be read after the wanted ones. They count toward the limit once they are. */
    void readAhead(LockedSlot slot) {
        readAhead.extend(slot, bytesMax / 2);
    }

    /** Lets a command that only counts, deletes or replaces keys do so whatever their size is. */
    void dropValues() {
        keepsValues = false;
    }

    void addFetched(LockedSlot slot, Key key, byte[] stored) {
        Row row = stored.length == 0 ? null : Row.of(stored);
        row = row != null && !keepsValues && row.holdsKey() && row.type() == ValueType.STRING
                ? row.withoutValue()
                : row;
        slot.addFetched(key, row);
        int size = (row == null ? 0 : row.bytes().length)
                + (PageKeys.isReserved(key.bytes()) ? ROW_OVERHEAD_BYTES : 0);
        bytes += size;
        readAhead.fetched(key, size);
    }

    /** Returns null also for a key that has not been fetched. */
    @Nullable
    Row read(LockedSlot slot, Key key) {
        if (PageKeys.isReserved(key.bytes()) && slot.usedPages.add(key)) {
            readAhead.used(key);
        }
        return slot.find(key);
    }

    long bytesMax() {
        return bytesMax;
    }

    long bytes() {
        return bytes;
    }

    /** Returns how many rows have been wanted so far. */
    int keys() {
        return keys;
    }

    /** Returns the memory for the fetched rows, their keys and their slots. */
    long memoryBytes() {
        return bytes + keyBytes + (long) SLOT_BYTES * slots.size();
    }

    /** Returns the limit for the rows of the next fetch. */
    long nextFetchBytes() {
        return Math.min(bytesMax, FETCH_BYTES);
    }

    /** One batch runs at a time, so the reserve covers a small one. */
    boolean tryReserveFetch() {
        memory.resize(memoryBytes());
        return bytes <= FETCH_BYTES || memory.tryAdd(nextFetchBytes());
    }

    void endFetch() {
        memory.resize(memoryBytes());
    }

    void release() {
        memory.releaseAll();
    }

    boolean exceedsLimits() {
        return bytes - readAhead.unusedBytes() > bytesMax || keyBytes > bytesMax / 2;
    }

    Reply tooLarge() {
        return Reply.error(
                ErrorCode.TOO_LARGE,
                "a cross-slot transaction reads or writes up to " + (bytesMax >> 20)
                        + " MiB; nothing was written. Split it, give its keys a common {tag}, or "
                        + Limits.RAISE_HEAP);
    }
}
