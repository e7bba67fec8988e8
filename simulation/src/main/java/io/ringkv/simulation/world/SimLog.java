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
    private static final long WATCH_NANOS = 100_000_000L;
    private static final long BEHIND_NANOS_MAX = 300_000_000L;

    /** One process's term as leader. It lasts until the process dies or is deposed. */
    record Reign(long number, @Nullable SimLogMember member, long life) {}

    private final World world;
    private final SimSettings settings;
    private final BiPredicate<SimHost, SimHost> cut;
    private final List<byte[]> committed = new ArrayList<>();
    private final List<SimLogMember> members = new ArrayList<>();
    private Function<byte[], AppendFate> fates;
    private IntConsumer observer = size -> {};
    private @Nullable SimLogMember leader;
    private long reigns;
    private long lastSettles;
    private long lives;
    private boolean electing;

    /** @param cut whether messages from the first host to the second are currently blocked */
    public SimLog(World world, SimSettings settings, BiPredicate<SimHost, SimHost> cut) {
        this.world = world;
        this.settings = settings;
        this.cut = cut;
        this.fates =
                entry -> AppendFate.draw(world.machines(), settings.faults().appendFaults());
    }

    /** Adds a member for the process on this host. The second member starts the periodic failure detection. */
    public SimLogMember join(SimHost host) {
        SimLogMember member = new SimLogMember(this, host);
        members.add(member);
        if (members.size() == 2) {
            watch();
        }
        return member;
    }

    /** Sets the outcomes of later appends, which are random otherwise. */
    public void decide(Function<byte[], AppendFate> decided) {
        fates = decided;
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

    /** Whether no entry was ever committed. */
    public boolean isEmpty() {
        return committed.isEmpty();
    }

    private boolean isAlone() {
        return members.size() == 1;
    }

    /** Removes all committed entries, as if all disks were lost. Appends in flight are dropped. */
    public void wipe() {
        reigns++;
        leader = null;
        lives++;
        committed.clear();
        members.forEach(SimLogMember::forget);
    }

    // ---- leaders

    /** Records that a process of this member has started. */
    void started(SimLogMember member) {
        if (isAlone() || leader == member) {
            depose();
        }
        if (isAlone()) {
            elect();
        }
    }

    private void depose() {
        reigns++;
        leader = null;
    }

    private Reign reign() {
        SimLogMember now = leader == null && isAlone() ? members.get(0) : leader;
        return new Reign(reigns, now, now == null ? 0 : now.host().life());
    }

    private void elect() {
        electing = true;
        Reign next = reign();
        long delay =
                settings.syncNanos(world.network()) + world.network().nextLong(ELECTION_NANOS_MAX);
        world.after(delay, () -> {
            electing = false;
            SimLogMember elected = next.equals(reign()) ? candidate() : null;
            if (elected != null) {
                leader = elected;
                elected.lead();
            }
        });
    }

    private @Nullable SimLogMember candidate() {
        List<SimLogMember> able = group().stream().filter(this::reachesMajority).toList();
        return able.size() < 2
                ? able.stream().findFirst().orElse(null)
                : able.get(world.network().nextInt(able.size()));
    }

    /**
     * Whether the member reaches a majority, itself included. Members that lost their disks still count toward the size
     * of the group.
     */
    boolean reachesMajority(SimLogMember member) {
        List<SimLogMember> all = group();
        long reached = all.stream()
                .filter(other -> other.votes() && reach(member, other))
                .count();
        return member.inGroup() && member.votes() && reached > all.size() / 2;
    }

    boolean reach(SimLogMember one, SimLogMember other) {
        return one.lives()
                && other.lives()
                && !cut.test(one.host(), other.host())
                && !cut.test(other.host(), one.host());
    }

    /** Periodically detects a leader without a majority, starts elections, and updates the members. */
    private void watch() {
        world.after(WATCH_NANOS + world.network().nextLong(WATCH_NANOS), () -> {
            SimLogMember leads = leader;
            if (leads != null && !reachesMajority(leads)) {
                // The deposed member may believe for a while that it is still the leader.
                depose();
            }
            if (leader == null && !electing) {
                elect();
            }
            members.forEach(this::enlighten);
            watch();
        });
    }

    private void enlighten(SimLogMember member) {
        SimLogMember leads = leader;
        if (member.isLeading() && member != leads && world.network().nextInt(4) == 0) {
            member.deposed();
        }
        if (leads != null && leads.isLeading() && reach(leads, member)) {
            member.hearOf(leads);
        }
    }

    /** Deposes the leader. Another election follows a little later. */
    public void loseLeader() {
        SimLogMember loses = leader;
        if (loses != null && loses.believesToLead()) {
            loses.deposed();
            depose();
            elect();
        }
    }

    /** Returns the leader. If there are several members, it reaches a majority. */
    public @Nullable SimLogMember leader() {
        return leader;
    }

    LogGroup groupAsSeenBy(SimLogMember member) {
        SimLogMember leads = leader;
        boolean known = leads != null && member.inGroup() && reach(member, leads);
        String who =
                member.isLeading() ? member.name() : known && leads != null ? leads.name() : "";
        List<Coordinator> all = isAlone()
                ? List.of()
                : group().stream().map(SimLogMember::place).toList();
        List<String> away = group().stream()
                .filter(other -> member.isLeading() && !reach(member, other))
                .map(SimLogMember::name)
                .toList();
        return new LogGroup(member.name(), who, all, away);
    }

    // ---- members

    /**
     * Changes the group after a delay, if the proposer is still the leader then. The result may not reach the proposer.
     */
    void change(SimLogMember proposer, long number, String id, Predicate<SimLogMember> made) {
        long delay =
                settings.syncNanos(world.network()) + world.network().nextLong(BEHIND_NANOS_MAX);
        world.after(delay, () -> {
            boolean able = proposer == leader && proposer.isLeading() && reachesMajority(proposer);
            SimLogMember changed = members.stream()
                    .filter(member -> member.name().equals(id))
                    .findFirst()
                    .orElse(null);
            boolean isMade = able && changed != null && made.test(changed);
            boolean told = isMade && world.machines().nextInt(8) != 0;
            proposer.changed(number, told ? "" : "it was not agreed");
        });
    }

    // ---- appends

    void append(SimLogMember proposer, byte[] entry) {
        Reign mine = new Reign(reigns, proposer, proposer.host().life());
        if (!proposer.isLeading()) {
            world.after(0, () -> fail(mine));
            return;
        }
        if (proposer != leader) {
            // The append has no effect, which the proposer learns when it is deposed.
            return;
        }
        AppendFate fate = fates.apply(entry);
        // Appends complete in order.
        lastSettles = Math.max(lastSettles, world.now() + settings.syncNanos(world.network()));
        long life = lives;
        world.after(lastSettles - world.now(), () -> settle(entry, fate, mine, life));
    }

    private void settle(byte[] entry, AppendFate fate, Reign mine, long life) {
        if (fate == AppendFate.LEADER_LOST && mine.equals(reign())) {
            loseLeader();
        }
        SimLogMember leads = leader;
        if (leads != null && !isAlone() && mine.equals(reign()) && !reachesMajority(leads)) {
            depose();
        }
        boolean deposed = !mine.equals(reign());
        if (fate.isReportedAsFailed()) {
            fail(mine);
        }
        switch (fate) {
            case COMMITTED, FAILED_BUT_COMMITTED, LEADER_LOST -> {
                if (!deposed || world.machines().nextBoolean()) {
                    commit(entry, life);
                }
            }
            case COMMITTED_TWICE -> {
                commit(entry, life);
                commit(entry, life);
            }
            case FAILED_AND_COMMITTED_LATER ->
                world.after(world.machines().nextLong(LATE_NANOS_MAX), () -> commit(entry, life));
            case FAILED_AND_LOST -> {
                // No process will ever see the entry.
            }
        }
    }

    private void fail(Reign proposer) {
        SimLogMember member = proposer.member;
        if (member != null && proposer.life == member.host().life()) {
            member.tell(core -> core.appendFailed(member.host().clock()));
        }
    }

    private void commit(byte[] entry, long life) {
        if (life != lives) {
            return;
        }
        committed.add(entry);
        observer.accept(committed.size());
        SimLogMember leads = leader;
        int upTo = committed.size();
        if (leads != null && leads.isLeading()) {
            leads.deliver(upTo);
            for (SimLogMember other : members) {
                if (other != leads && reach(leads, other)) {
                    world.after(
                            world.network().nextLong(BEHIND_NANOS_MAX),
                            () -> other.hearUpTo(upTo, life, lives));
                }
            }
        }
    }

    /** Returns the number of entries that were committed since the beginning. */
    public int size() {
        return committed.size();
    }
}
