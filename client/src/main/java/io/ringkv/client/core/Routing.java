package io.ringkv.client.core;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;

/**
 * Chooses the next address for a call. A redirect comes first, then the primary of the key, then the other members,
 * which forward, then the seeds. An address that just failed is skipped while there are others.
 */
final class Routing {
    /** How many times each address that refuses connections is tried before a call that was never sent fails. */
    private static final int CONNECT_ROUNDS = 3;

    private final List<Address> seeds;
    private final Links links;
    private List<Address> cachedServers = List.of();
    private View view = View.none();
    private boolean viewKnown;

    Routing(List<Address> seeds, Links links) {
        this.seeds = seeds;
        this.links = links;
    }

    /** Sets the servers cached from earlier commands. A call tries them last, after it has failed to connect. */
    void setCachedServers(List<Address> servers) {
        cachedServers = List.copyOf(servers);
    }

    View view() {
        return view;
    }

    boolean viewKnown() {
        return viewKnown;
    }

    void view(View newView) {
        view = newView;
        viewKnown = true;
    }

    /** Returns the seeds, then all members and coordinators of the view. */
    List<Address> servers() {
        Set<Address> all = new LinkedHashSet<>(seeds);
        addMembers(all, 0);
        addCoordinators(all, 0);
        return new ArrayList<>(all);
    }

    /** Returns the next address; null while no server that could serve the call can be reached. */
    @Nullable
    Address choose(long now, Call call) {
        Address best = call.failedConnects() > 0 ? null : best(call);
        if (best != null && isPreferred(now, best, call)) {
            return best;
        }
        List<Address> candidates = candidates(call);
        Address connected = call.failedConnects() > 0 ? connected(now, call, candidates) : null;
        if (connected != null) {
            return connected;
        }
        Address fallback = null;
        for (Address candidate : candidates) {
            if (isPreferred(now, candidate, call)) {
                return candidate;
            }
            if (links.usable(candidate, now)) {
                links.open(now, links.at(candidate));
                fallback = fallback == null ? candidate : fallback;
            }
        }
        return fallback;
    }

    private boolean isPreferred(long now, Address candidate, Call call) {
        return links.usable(candidate, now)
                && links.healthy(candidate)
                && !candidate.equals(call.addressToAvoid());
    }

    /** Returns the best candidate if it can be found without listing all candidates, as for nearly every call. */
    private @Nullable Address best(Call call) {
        if (call.redirect() != null) {
            return call.redirect();
        }
        Member primary = call.route().kind() == Route.Kind.PRIMARY ? primary(call) : null;
        Member nearer =
                primary == null || call.attempts() > 0 ? null : nearerReplica(call.request());
        return primary == null ? null : addressOf(nearer == null ? primary : nearer);
    }

    /** A client counts as being where the first of its servers that has answered is. */
    private @Nullable Member nearerReplica(Request request) {
        boolean mayBeStale = "one".equals(request.option(Option.LEVEL)) && !request.writes();
        Assignment assignment = mayBeStale ? view.assignment(request.slot()) : null;
        if (assignment == null) {
            return null;
        }
        for (Address seed : seeds) {
            String node = links.at(seed).node;
            Member home = node == null ? null : view.member(node);
            if (home != null) {
                return view.nearerReplica(assignment, home.zone());
            }
        }
        return null;
    }

    /** Returns the primary of the call's key, or null if the primary is unknown or DOWN. */
    private @Nullable Member primary(Call call) {
        Member primary = viewKnown ? view.primaryOf(call.request().slot()) : null;
        return primary == null || primary.state() == MemberState.DOWN ? null : primary;
    }

    /**
     * Returns a connected server, which forwards the call, because the primary's advertised address may be unreachable
     * from here. The connected server may itself be partitioned and reject every call, so retries also open a second
     * connection.
     */
    private @Nullable Address connected(long now, Call call, List<Address> candidates) {
        Address first = null;
        Address standby = null;
        for (Address candidate : candidates) {
            if (links.isOpen(candidate)) {
                boolean isNext = first == null && !candidate.equals(call.addressToAvoid());
                first = isNext ? candidate : first;
            } else if (standby == null && links.usable(candidate, now)) {
                standby = candidate;
            }
        }
        if (first != null && standby != null && call.attempts() > 0) {
            links.open(now, links.at(standby));
        }
        return first;
    }

    /** Returns every address that could serve the call, the best first. */
    List<Address> candidates(Call call) {
        Set<Address> all = new LinkedHashSet<>();
        Address redirect = call.redirect();
        if (redirect != null) {
            all.add(redirect);
        }
        Address address = call.route().address();
        switch (call.route().kind()) {
            case ADDRESS -> {
                if (address != null) {
                    all.add(address);
                }
            }
            case PRIMARY -> addForKey(all, call);
            case NODE -> {
                addMembers(all, call.attempts());
                addSeeds(all, call, Link.Role.COORDINATOR);
            }
            case COORDINATOR -> {
                addSeeds(all, call, Link.Role.NODE);
                addCoordinators(all, call.attempts());
            }
            case ANY_SERVER -> {
                addSeeds(all, call, null);
                addMembers(all, call.attempts());
                addCoordinators(all, call.attempts());
            }
        }
        if (call.failedConnects() > 0 && address == null) {
            for (Address known : cachedServers) {
                if (links.role(known) != call.route().roleThatCannotServe()) {
                    all.add(known);
                }
            }
        }
        return new ArrayList<>(all);
    }

    private void addForKey(Set<Address> all, Call call) {
        if (!viewKnown) {
            return;
        }
        Member primary = primary(call);
        if (primary != null) {
            all.add(addressOf(primary));
        }
        addMembers(all, call.attempts());
        addSeeds(all, call, Link.Role.COORDINATOR);
    }

    private void addMembers(Set<Address> all, int from) {
        List<Member> members = view.members();
        for (int pass = 0; pass < 2; pass++) {
            for (int i = 0; i < members.size(); i++) {
                Member member = members.get((from + i) % members.size());
                if (member.isUp() == (pass == 0) && member.state() != MemberState.REMOVED) {
                    all.add(addressOf(member));
                }
            }
        }
    }

    private void addCoordinators(Set<Address> all, int from) {
        List<Coordinator> coordinators = view.coordinators();
        for (int i = 0; i < coordinators.size(); i++) {
            all.add(addressOf(coordinators.get((from + i) % coordinators.size())));
        }
    }

    private void addSeeds(Set<Address> all, Call call, Link.@Nullable Role excludedRole) {
        for (int i = 0; i < seeds.size(); i++) {
            Address seed = seeds.get((call.attempts() + i) % seeds.size());
            if (links.role(seed) != excludedRole) {
                all.add(seed);
            }
        }
    }

    static Address addressOf(Member member) {
        return new Address(member.host(), member.port());
    }

    private static Address addressOf(Coordinator coordinator) {
        return new Address(coordinator.host(), coordinator.port());
    }

    /**
     * Whether every address has refused connections often enough, or no server has the required role. A server that may
     * only be slow gets the call's whole timeout.
     */
    boolean shouldGiveUp(Call call) {
        Address only = call.route().address();
        if (only != null) {
            Link link = links.at(only);
            return call.failedConnects() > 0
                    && link.failures >= CONNECT_ROUNDS
                    && !link.maybeSlow();
        }
        int known = candidates(call).size();
        if (known == 0 && viewKnown && call.route().kind() == Route.Kind.COORDINATOR) {
            return true;
        }
        return call.failedConnects() >= CONNECT_ROUNDS * Math.max(seeds.size(), known)
                && addressesToTry(call).stream()
                        .noneMatch(address -> links.at(address).maybeSlow());
    }

    /** Returns the candidates, preceded by the seeds if the call still needs to fetch a view from them. */
    private Set<Address> addressesToTry(Call call) {
        List<Address> candidates = candidates(call);
        boolean needsSeeds = call.route().address() == null && (!viewKnown || candidates.isEmpty());
        Set<Address> all = new LinkedHashSet<>(needsSeeds ? seeds : List.of());
        all.addAll(candidates);
        return all;
    }

    /** Returns, for each address, why it cannot be reached. */
    String unreachableReason(Call call) {
        if (candidates(call).isEmpty() && call.route().kind() == Route.Kind.COORDINATOR) {
            return "none of the given servers is a coordinator, and only coordinators answer "
                    + call.request().verb() + "; name one with --server";
        }
        StringJoiner text = new StringJoiner(", nor ", "cannot reach ", "");
        for (Address address : addressesToTry(call)) {
            text.add(describe(address) + " (" + links.at(address).unreachableReason() + ")");
        }
        return text.toString();
    }

    private String describe(Address address) {
        for (Member member : view.members()) {
            if (addressOf(member).equals(address)) {
                return member.id() + " at " + address;
            }
        }
        for (Coordinator coordinator : view.coordinators()) {
            if (addressOf(coordinator).equals(address)) {
                return "coordinator " + coordinator.id() + " at " + address;
            }
        }
        return cachedServers.contains(address) && !seeds.contains(address)
                ? address + ", remembered from an earlier command"
                : address.toString();
    }
}
