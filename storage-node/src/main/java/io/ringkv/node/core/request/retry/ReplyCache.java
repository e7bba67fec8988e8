package io.ringkv.node.core.request.retry;

import io.ringkv.hashing.Slots;
import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.record.CachedReply;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;

/**
 * The replies to the requests that their clients' nodes may still retry. The cache is in memory only, and is a part of each
 * slot's state: replicas get the replies with the records, and whoever copies a slot copies its replies too. Where it
 * cannot tell whether a request has been applied, it says so (rule R2).
 */
public final class ReplyCache {

    /** Takes the replies that must be replicated atomically with a write. */
    @FunctionalInterface
    public interface Replicated {
        void addReply(int slot, CachedReply reply);
    }

    /** The most replies in one entry of a log, or in one update. */
    public static final int MESSAGE_BYTES_MAX = 32 << 20;

    /** Twice the longest timeout of a request. */
    private static final long SESSION_NANOS = 120_000_000_000L;

    public static final Reply NOT_KEPT = Reply.error(
            ErrorCode.TIMEOUT,
            "the request was applied, but its reply was too long to be stored. Read the keys");

    private static final Reply OUTCOME_UNKNOWN = Reply.error(
            ErrorCode.TIMEOUT,
            "the key's primary has failed, and its replicas have restarted or were short of memory; the write may have taken"
                    + " effect. Read the key");

    /** The reply to a request that cannot be retried, because it would take effect after a later one of its pipeline. */
    public static final Reply OVERTAKEN = Reply.error(
            ErrorCode.UNAVAILABLE, "the key's primary is changing; nothing was applied. Try again");

    private final SlotTable slots;
    private final Rules rules;
    private final Reservation memory;
    private final BinaryReplies codec = new BinaryReplies();
    private final Map<Long, SessionReplies> sessions = new LinkedHashMap<>();

    private @Nullable SessionReplies lastUsed;

    /** For each slot, a number that all its valid entries have. Raising it invalidates them without a search. */
    private final int[] generations = new int[Slots.ALL];

    /** The logged replies by state, so that copying many slots one by one scans the cache once. Null if outdated. */
    private @Nullable Map<Long, List<CachedReply>> index;

    public ReplyCache(SlotTable slots, Rules rules, MemoryAccount account) {
        this.slots = slots;
        this.rules = rules;
        this.memory = account.reservation(Purpose.REPLY_CACHE);
    }

    private long stateOf(int slot) {
        return (long) generations[slot] << Integer.SIZE | slot;
    }

    private static int slotOf(long state) {
        return (int) state;
    }

    private SessionReplies session(long id) {
        return sessions.computeIfAbsent(id, any -> new SessionReplies(id, memory));
    }

    private SessionReplies use(long id) {
        if (lastUsed == null || lastUsed.id != id) {
            lastUsed = session(id);
            lastUsed.isUsed = true;
        }
        return lastUsed;
    }

    // On the primary

    /** Keeps the reply to a request that has written nothing, in case a write follows in its pipeline. */
    public void addUnlogged(Attempt attempt, int slot, Reply reply) {
        use(attempt.session()).addUnlogged(attempt, stateOf(slot), reply);
    }

    /**
     * Keeps the reply to a write. Once that is applied, the requests before it in its pipeline cannot run again either (rule R3).
     *
     * @param isInGroup whether the pipeline spans the slots of the consistency group. Each reply is kept under its own slot, where
     *     its retry goes (rule O5)
     */
    public void addLogged(
            Attempt write, int slot, boolean isInGroup, Reply reply, Replicated replicated) {
        SessionReplies session = use(write.session());
        long spaceBytes = MESSAGE_BYTES_MAX - reply.blockBytes();
        boolean isKept = reply.blockBytes() <= MemoryBudget.SMALL_BYTES
                || spaceBytes >= 0 && memory.fits(reply.blockBytes());
        if (write.isPipelined() && rules.isEnabled(Rule.R3)) {
            boolean inAnySlot = isInGroup && rules.isEnabled(Rule.O5);
            for (SessionReplies.Entry earlier :
                    session.unloggedBefore(write, stateOf(slot), inAnySlot)) {
                spaceBytes -= earlier.bytes();
                boolean fits = spaceBytes >= 0 && memory.admits(earlier.bytes());
                int ownSlot = slotOf(earlier.state());
                CachedReply cached = log(
                        write,
                        earlier.number(),
                        ownSlot,
                        fits ? Objects.requireNonNull(earlier.unlogged()) : OVERTAKEN);
                replicated.addReply(ownSlot, cached);
            }
        }
        replicated.addReply(slot, log(write, write.number(), slot, isKept ? reply : NOT_KEPT));
    }

    /** Whether all slots match under which a write in the consistency group would log earlier replies. */
    public boolean allUnloggedBefore(Attempt write, IntPredicate slotMatches) {
        for (SessionReplies.Entry earlier : use(write.session()).unloggedBefore(write, 0, true)) {
            if (!slotMatches.test(slotOf(earlier.state()))) {
                return false;
            }
        }
        return true;
    }

    private CachedReply log(Attempt write, long number, int slot, Reply reply) {
        CachedReply cached = CachedReply.of(
                write.session(), number, write.client(), codec.encode(reply, CachedReply.REPLY_AT));
        add(slot, cached);
        return cached;
    }

    /** Returns the reply to a retry, which may be an error; null if the request must be executed. */
    public @Nullable Reply replyTo(Attempt retry, Slot slot) {
        SessionReplies session = use(retry.session());
        Map.Entry<Long, byte[]> found = session.firstLoggedFrom(retry, stateOf(slot.number()));
        if (found != null && found.getKey() == retry.number()) {
            return rules.isEnabled(Rule.R1)
                    ? codec.decode(found.getValue(), CachedReply.REPLY_AT)
                    : null;
        }
        boolean isComplete = slot.repliesSince() <= retry.lookupTerm()
                && !session.released().contains(retry.number());
        if (!isComplete && rules.isEnabled(Rule.R2)) {
            return OUTCOME_UNKNOWN;
        }
        return found != null && rules.isEnabled(Rule.R3) ? OVERTAKEN : null;
    }

    /** Returns the number of the last request of the attempt's client that was executed here, and whose reply is kept; 0 if there is none. */
    public long newestOf(Attempt attempt) {
        return use(attempt.session()).lastExecutedOf(attempt.client());
    }

    public boolean isReleased(Attempt attempt) {
        return session(attempt.session()).released().contains(attempt.number());
    }

    // Between replicas

    /** Adds the replies of a record that this replica has applied. */
    public void addReplicated(int slot, byte[] replies) {
        for (int at = 0; at < replies.length; ) {
            CachedReply cached = CachedReply.at(replies, at);
            add(slot, cached);
            at += cached.bytes().length;
        }
    }

    private void add(int slot, CachedReply cached) {
        use(cached.session()).addLogged(cached, stateOf(slot));
        index = null;
    }

    /** Returns the replies of these slots. Leaves out the slots for which they are unknown, or too large. */
    public CacheUpdate copyOf(List<Slot> wanted) {
        List<SlotReplies> copies = new ArrayList<>();
        long spaceBytes = MESSAGE_BYTES_MAX;
        for (Slot slot : wanted) {
            List<CachedReply> replies = index().getOrDefault(stateOf(slot.number()), List.of());
            long bytes = 0;
            for (CachedReply cached : replies) {
                bytes += cached.bytes().length;
            }
            if (slot.repliesSince() != Slot.NO_REPLIES && bytes <= spaceBytes) {
                spaceBytes -= bytes;
                copies.add(new SlotReplies(
                        slot.number(),
                        slot.syncedTerm(),
                        slot.position(),
                        slot.repliesSince(),
                        replies));
            }
        }
        return new CacheUpdate(
                sessions.values().stream().map(SessionReplies::released).toList(), copies);
    }

    private Map<Long, List<CachedReply>> index() {
        if (index == null) {
            index = new LinkedHashMap<>();
            for (SessionReplies session : sessions.values()) {
                for (SessionReplies.Entry entry : session.entries()) {
                    byte[] reply = entry.logged();
                    if (reply != null) {
                        index.computeIfAbsent(entry.state(), any -> new ArrayList<>())
                                .add(new CachedReply(reply));
                    }
                }
            }
        }
        return index;
    }

    /** Releases replies, and takes those of each slot of which this replica has the same state. */
    public void apply(CacheUpdate update) {
        update.released().forEach(this::release);
        for (SlotReplies offered : update.slots()) {
            Slot slot = slots.get(offered.slot());
            if (offered.belongsTo(slot.report()) && offered.since() < slot.repliesSince()) {
                replace(slot, offered.since(), offered.replies());
            }
        }
    }

    public void release(Released released) {
        SessionReplies session = session(released.session());
        if (released.through() > session.released().through()) {
            session.isUsed = true;
        }
        session.release(released);
        index = null;
    }

    /**
     * Marks a slot as in sync with a term that this node starts as its primary, with the most complete replies that
     * belong to the recovered state.
     */
    public void startTerm(Slot slot, long term, SlotReport recovered, List<SlotReplies> promised) {
        boolean isOwnState = slot.syncedTerm() == recovered.syncedTerm()
                && slot.position() == recovered.position();
        long ownSince = isOwnState ? slot.repliesSince() : Slot.NO_REPLIES;
        slot.markSynced(term, 0);
        if (ownSince == Slot.NO_REPLIES) {
            replace(slot, term, List.of());
        } else {
            slot.repliesSince(ownSince);
        }
        for (SlotReplies offered : promised) {
            if (offered.belongsTo(recovered) && offered.since() < slot.repliesSince()) {
                replace(slot, offered.since(), offered.replies());
            }
        }
    }

    private void replace(Slot slot, long since, List<CachedReply> replies) {
        generations[slot.number()]++;
        slot.repliesSince(since);
        replies.forEach(cached -> add(slot.number(), cached));
    }

    // Bounds

    /** Drops replies while the cache exceeds its part of the memory budget, those of reads first. */
    public void shrink() {
        if (memory.mustShrink()) {
            index = null;
            sessions.values().forEach(session -> session.removeIf(entry -> entry.logged() == null));
        }
        while (memory.mustShrink()) {
            Collections.max(sessions.values(), Comparator.comparingLong(SessionReplies::bytes))
                    .releaseAll();
        }
    }

    /** Forgets the sessions whose requests have all timed out. */
    public void tick(long now) {
        lastUsed = null;
        index = null;
        sessions.values().removeIf(session -> {
            boolean isIdle = session.idleNanos(now) > SESSION_NANOS;
            if (isIdle) {
                session.releaseAll();
            }
            return isIdle;
        });
    }
}
