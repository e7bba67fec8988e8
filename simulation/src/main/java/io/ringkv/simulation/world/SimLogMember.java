package io.ringkv.simulation.world;

import io.ringkv.coordinator.port.LogEvents;
import io.ringkv.coordinator.port.LogGroup;
import io.ringkv.coordinator.port.LogMember;
import io.ringkv.coordinator.port.MetadataLog;
import io.ringkv.protocol.view.Coordinator;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;

/**
 * One member of the simulated log: the entries that its process knows, the state on its disk, and whether it believes
 * that it is the leader. A member that lost its disk has no vote until the leader has brought it up to date.
 */
public final class SimLogMember implements MetadataLog {
    /** The number of entries between two snapshots. It is small, so that most restarts load a snapshot. */
    private static final int SNAPSHOT_EVERY = 5;

    private final SimLog log;
    private final SimHost host;
    private byte @Nullable [] snapshot;
    private int snapshotAt;
    private int delivered;
    private boolean leading;
    private boolean votes = true;
    private boolean inGroup = true;

    SimLogMember(SimLog log, SimHost host) {
        this.log = log;
        this.host = host;
    }

    public SimHost host() {
        return host;
    }

    public String name() {
        return host.name();
    }

    Coordinator address() {
        return new Coordinator(host.name(), host.name(), host.port());
    }

    boolean isResponsive() {
        return host.running() && !host.paused();
    }

    public boolean votes() {
        return votes;
    }

    /** Returns false if the member was removed. */
    public boolean inGroup() {
        return inGroup;
    }

    /**
     * Removes the member from the group, and discards its disk. Returns false if the leader reaches no majority of the
     * remaining members, which must agree.
     */
    boolean leave(SimLogMember leader) {
        inGroup = false;
        if (!log.reachesMajority(leader)) {
            inGroup = true;
            return false;
        }
        loseDisk();
        return true;
    }

    /**
     * Adds the member to the group, once the leader has brought it up to date. Returns false if the leader cannot reach
     * it.
     */
    boolean enter(SimLogMember leader) {
        if (!log.canReach(leader, this)) {
            return false;
        }
        inGroup = true;
        catchUpFrom(leader);
        return true;
    }

    /** Whether the member believes that it is the leader, which it does until it learns otherwise or restarts. */
    boolean believesItLeads() {
        return leading;
    }

    public boolean isLeading() {
        return leading && host.running();
    }

    /** The state of the disk and of the log at one moment. The log must have a single member. */
    public record Copy(List<byte[]> committed, byte @Nullable [] snapshot, int snapshotAt) {}

    public Copy copy() {
        return new Copy(List.copyOf(log.committed()), snapshot, snapshotAt);
    }

    /** Restores an old copy. No process may be running. */
    public void restore(Copy copy) {
        log.wipe();
        log.committed().addAll(copy.committed);
        snapshot = copy.snapshot;
        snapshotAt = copy.snapshotAt;
    }

    void forget() {
        snapshot = null;
        snapshotAt = 0;
        delivered = 0;
        leading = false;
    }

    /** Replaces the disk by an empty one, while other members keep theirs. */
    public void loseDisk() {
        forget();
        votes = false;
    }

    /**
     * Starts a process on this disk. The process gets a random prefix of the committed entries now, and the rest before
     * it becomes leader.
     */
    public void attach() {
        leading = false;
        delivered = snapshotAt;
        byte[] state = snapshot;
        if (state != null) {
            dispatch(core -> core.restored(host.clock(), state));
        }
        if (votes) {
            int known = log.committed().size() - delivered;
            deliver(delivered + log.world().network().nextInt(known + 1));
        }
        log.started(this);
    }

    void lead() {
        if (leading) {
            deposed();
        }
        deliver(log.committed().size());
        leading = true;
        dispatch(core -> core.leading(host.clock(), true));
    }

    void deposed() {
        leading = false;
        dispatch(core -> core.leading(host.clock(), false));
    }

    /** Brings the member up to date when the leader reaches it, from a snapshot if its disk was lost. */
    void catchUpFrom(SimLogMember leader) {
        if (!inGroup) {
            return;
        }
        if (!votes) {
            votes = true;
            leader.host.deliver(core -> snapshot = ((LogEvents) core).snapshot());
            snapshotAt = leader.delivered;
            delivered = snapshotAt;
            byte[] state = snapshot;
            if (state != null) {
                dispatch(core -> core.restored(host.clock(), state));
            }
        } else if (leader != this && log.world().network().nextInt(3) == 0) {
            deliver(leader.delivered);
        }
    }

    /** Delivers entries some time after their commit, unless the log was wiped meanwhile. */
    void deliverUnlessWiped(int upTo, long wipesAtCommit, long wipesNow) {
        if (wipesAtCommit == wipesNow && votes) {
            deliver(upTo);
        }
    }

    @Override
    public void append(byte[] entry) {
        log.append(this, entry);
    }

    @Override
    public String id() {
        return "sim";
    }

    @Override
    public void add(long number, LogMember member) {
        log.change(this, number, member.id(), added -> added.enter(this));
    }

    @Override
    public void remove(long number, String id) {
        log.change(this, number, id, removed -> removed.leave(this));
    }

    void changed(long number, String problem) {
        dispatch(core -> core.membersChanged(host.clock(), number, problem));
    }

    @Override
    public void transferLeadership() {
        log.loseLeader();
    }

    @Override
    public LogGroup group() {
        return log.groupAsSeenBy(this);
    }

    void deliver(int upTo) {
        while (host.running() && delivered < upTo) {
            byte[] entry = log.committed().get(delivered++);
            int through = delivered;
            dispatch(core -> {
                core.committed(host.clock(), entry);
                if (through % SNAPSHOT_EVERY == 0) {
                    snapshot = core.snapshot();
                    snapshotAt = through;
                }
            });
        }
    }

    void dispatch(Consumer<LogEvents> event) {
        host.deliver(actor -> event.accept((LogEvents) actor));
    }
}
