package io.ringkv.simulation.world;

import io.ringkv.coordinator.port.LogGroup;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.simulation.settings.SimSettings;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;

/**
 * A model of the metadata log without its consensus protocol: one list of committed entries, of which each member knows
 * a prefix. Every failure that the log's contract allows can happen. A leader may be deposed at any point, the outcome
 * of an append may be unknown, an entry may be committed twice, and a process may lag until it becomes leader. Of
 * several members, one that reaches a majority is the leader. A member that has lost its majority may still believe for
 * a while that it is the leader.
 */
public final class SimLog {
    private static final long ELECTION_NANOS_MAX = 300_000_000L;
    private static final long LATE_NANOS_MAX = 2_000_000_000L;
    private static final long CHECK_INTERVAL_NANOS = 100_000_000L;
    private static final long LAG_NANOS_MAX = 300_000_000L;

    /** One process's term as leader. It lasts until the process dies or is deposed. */
    record LeaderTerm(long number, @Nullable SimLogMember member, long generation) {}

    private final World world;
    private final SimSettings settings;
    private final BiPredicate<SimHost, SimHost> cut;
    private final List<byte[]> committed = new ArrayList<>();
    private final List<SimLogMember> members = new ArrayList<>();
    private Function<byte[], AppendOutcome> outcomes;
    private IntConsumer observer = size -> {};
    private @Nullable SimLogMember leader;
    private long termNumber;
    private long lastCompletesAt;
    private long wipes;
    private boolean electing;

    /** @param cut whether messages from the first host to the second are currently blocked */
    public SimLog(World world, SimSettings settings, BiPredicate<SimHost, SimHost> cut) {
        this.world = world;
        this.settings = settings;
        this.cut = cut;
        this.outcomes = entry ->
                AppendOutcome.draw(world.machines(), settings.faults().appendFaultPercent());
    }

    /** Adds a member for the process on this host. The second member starts the periodic failure detection. */
    public SimLogMember join(SimHost host) {
        SimLogMember member = new SimLogMember(this, host);
        members.add(member);
        if (members.size() == 2) {
            scheduleFailureDetection();
        }
        return member;
    }

    /** Sets the outcomes of later appends, which are random otherwise. */
    public void setOutcomes(Function<byte[], AppendOutcome> outcomeOf) {
        outcomes = outcomeOf;
    }

    /**
     * Sets an observer of commits. It receives the number of committed entries, before any process knows of the newest.
     */
    public void whenCommitted(IntConsumer newObserver) {
        observer = newObserver;
    }

    /** Returns all members that ever joined. */
    public List<SimLogMember> members() {
        return members;
    }

    private List<SimLogMember> group() {
        return members.stream().filter(SimLogMember::inGroup).toList();
    }

    List<byte[]> committed() {
        return committed;
    }

    World world() {
        return world;
    }

    /** Commits an entry before any process has started. */
    public void startWith(byte[] entry) {
        committed.add(entry);
    }

    /** Whether no entry was ever committed. */
    public boolean isEmpty() {
        return committed.isEmpty();
    }

    private boolean hasSingleMember() {
        return members.size() == 1;
    }

    /** Removes all committed entries, as if all disks were lost. Appends in flight are dropped. */
    public void wipe() {
        termNumber++;
        leader = null;
        wipes++;
        committed.clear();
        members.forEach(SimLogMember::forget);
    }

    // ---- leaders

    /** Records that a process of this member has started. */
    void started(SimLogMember member) {
        if (hasSingleMember() || leader == member) {
            depose();
        }
        if (hasSingleMember()) {
            elect();
        }
    }

    private void depose() {
        termNumber++;
        leader = null;
    }

    private LeaderTerm currentTerm() {
        SimLogMember termLeader = leader == null && hasSingleMember() ? members.get(0) : leader;
        return new LeaderTerm(
                termNumber,
                termLeader,
                termLeader == null ? 0 : termLeader.host().generation());
    }

    private void elect() {
        electing = true;
        LeaderTerm next = currentTerm();
        long delay =
                settings.syncNanos(world.network()) + world.network().nextLong(ELECTION_NANOS_MAX);
        world.after(delay, () -> {
            electing = false;
            SimLogMember elected = next.equals(currentTerm()) ? candidate() : null;
            if (elected != null) {
                leader = elected;
                elected.lead();
            }
        });
    }

    private @Nullable SimLogMember candidate() {
        List<SimLogMember> eligible =
                group().stream().filter(this::reachesMajority).toList();
        return eligible.size() < 2
                ? eligible.stream().findFirst().orElse(null)
                : eligible.get(world.network().nextInt(eligible.size()));
    }

    /**
     * Whether the member reaches a majority, itself included. Members that lost their disks still count toward the size
     * of the group.
     */
    boolean reachesMajority(SimLogMember member) {
        List<SimLogMember> all = group();
        long reached = all.stream()
                .filter(other -> other.votes() && canReach(member, other))
                .count();
        return member.inGroup() && member.votes() && reached > all.size() / 2;
    }

    boolean canReach(SimLogMember one, SimLogMember other) {
        return one.isResponsive()
                && other.isResponsive()
                && !cut.test(one.host(), other.host())
                && !cut.test(other.host(), one.host());
    }

    /** Periodically detects a leader without a majority, starts elections, and updates the members. */
    private void scheduleFailureDetection() {
        world.after(CHECK_INTERVAL_NANOS + world.network().nextLong(CHECK_INTERVAL_NANOS), () -> {
            SimLogMember currentLeader = leader;
            if (currentLeader != null && !reachesMajority(currentLeader)) {
                // The deposed member may believe for a while that it is still the leader.
                depose();
            }
            if (leader == null && !electing) {
                elect();
            }
            members.forEach(this::informOfLeader);
            scheduleFailureDetection();
        });
    }

    private void informOfLeader(SimLogMember member) {
        SimLogMember currentLeader = leader;
        if (member.isLeading() && member != currentLeader && world.network().nextInt(4) == 0) {
            member.deposed();
        }
        if (currentLeader != null && currentLeader.isLeading() && canReach(currentLeader, member)) {
            member.catchUpFrom(currentLeader);
        }
    }

    /** Deposes the leader. Another election follows a little later. */
    public void loseLeader() {
        SimLogMember oldLeader = leader;
        if (oldLeader != null && oldLeader.believesItLeads()) {
            oldLeader.deposed();
            depose();
            elect();
        }
    }

    /** Returns the leader. If there are several members, it reaches a majority. */
    public @Nullable SimLogMember leader() {
        return leader;
    }

    LogGroup groupAsSeenBy(SimLogMember member) {
        SimLogMember currentLeader = leader;
        boolean known =
                currentLeader != null && member.inGroup() && canReach(member, currentLeader);
        String leaderName = member.isLeading()
                ? member.name()
                : known && currentLeader != null ? currentLeader.name() : "";
        List<Coordinator> all = hasSingleMember()
                ? List.of()
                : group().stream().map(SimLogMember::address).toList();
        List<String> unreachable = group().stream()
                .filter(other -> member.isLeading() && !canReach(member, other))
                .map(SimLogMember::name)
                .toList();
        return new LogGroup(member.name(), leaderName, all, unreachable);
    }

    // ---- members

    /**
     * Changes the group after a delay, if the proposer is still the leader then. The result may not reach the proposer.
     */
    void change(
            SimLogMember proposer, long number, String id, Predicate<SimLogMember> modification) {
        long delay = settings.syncNanos(world.network()) + world.network().nextLong(LAG_NANOS_MAX);
        world.after(delay, () -> {
            boolean eligible =
                    proposer == leader && proposer.isLeading() && reachesMajority(proposer);
            SimLogMember changed = members.stream()
                    .filter(member -> member.name().equals(id))
                    .findFirst()
                    .orElse(null);
            boolean isApplied = eligible && changed != null && modification.test(changed);
            boolean isReported = isApplied && world.machines().nextInt(8) != 0;
            proposer.changed(number, isReported ? "" : "it was not agreed");
        });
    }

    // ---- appends

    void append(SimLogMember proposer, byte[] entry) {
        LeaderTerm proposerTerm =
                new LeaderTerm(termNumber, proposer, proposer.host().generation());
        if (!proposer.isLeading()) {
            world.after(0, () -> fail(proposerTerm));
            return;
        }
        if (proposer != leader) {
            // The append has no effect, which the proposer learns when it is deposed.
            return;
        }
        AppendOutcome outcome = outcomes.apply(entry);
        // Appends complete in order.
        lastCompletesAt =
                Math.max(lastCompletesAt, world.now() + settings.syncNanos(world.network()));
        long generation = wipes;
        world.after(
                lastCompletesAt - world.now(),
                () -> complete(entry, outcome, proposerTerm, generation));
    }

    private void complete(
            byte[] entry, AppendOutcome outcome, LeaderTerm proposerTerm, long generation) {
        if (outcome == AppendOutcome.LEADER_LOST && proposerTerm.equals(currentTerm())) {
            loseLeader();
        }
        SimLogMember currentLeader = leader;
        if (currentLeader != null
                && !hasSingleMember()
                && proposerTerm.equals(currentTerm())
                && !reachesMajority(currentLeader)) {
            depose();
        }
        boolean deposed = !proposerTerm.equals(currentTerm());
        if (outcome.isReportedAsFailed()) {
            fail(proposerTerm);
        }
        switch (outcome) {
            case COMMITTED, FAILED_BUT_COMMITTED, LEADER_LOST -> {
                if (!deposed || world.machines().nextBoolean()) {
                    commit(entry, generation);
                }
            }
            case COMMITTED_TWICE -> {
                commit(entry, generation);
                commit(entry, generation);
            }
            case FAILED_AND_COMMITTED_LATER ->
                world.after(
                        world.machines().nextLong(LATE_NANOS_MAX), () -> commit(entry, generation));
            case FAILED_AND_LOST -> {
                // No process will ever see the entry.
            }
        }
    }

    private void fail(LeaderTerm proposer) {
        SimLogMember member = proposer.member;
        if (member != null && proposer.generation == member.host().generation()) {
            member.dispatch(core -> core.appendFailed(member.host().clock()));
        }
    }

    private void commit(byte[] entry, long generation) {
        if (generation != wipes) {
            return;
        }
        committed.add(entry);
        observer.accept(committed.size());
        SimLogMember currentLeader = leader;
        int upTo = committed.size();
        if (currentLeader != null && currentLeader.isLeading()) {
            currentLeader.deliver(upTo);
            for (SimLogMember other : members) {
                if (other != currentLeader && canReach(currentLeader, other)) {
                    world.after(
                            world.network().nextLong(LAG_NANOS_MAX),
                            () -> other.deliverUnlessWiped(upTo, generation, wipes));
                }
            }
        }
    }

    /** Returns the number of entries that were committed since the beginning. */
    public int size() {
        return committed.size();
    }
}
