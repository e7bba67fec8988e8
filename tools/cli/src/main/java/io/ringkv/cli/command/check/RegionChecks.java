package io.ringkv.cli.command.check;

import io.ringkv.cli.command.cluster.Servers;
import io.ringkv.hashing.Locations;
import io.ringkv.model.cluster.Majority;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What the loss of each region would do. Nodes that are down now are assumed to stay down. */
final class RegionChecks {
    private static final String SPREAD =
            "run nodes in three or more regions, with 3 or 5 replicas, and let the moves finish";

    private final View view;
    private final List<Finding> findings = new ArrayList<>();

    private RegionChecks(View view) {
        this.view = view;
    }

    /** Returns nothing for a cluster without regions. */
    static List<Finding> of(View view) {
        RegionChecks checks = new RegionChecks(view);
        List<String> regions = regionsOf(checks.members());
        if (regions.stream().anyMatch(region -> !region.isEmpty())) {
            regions.forEach(checks::check);
            view.coordinators().forEach(checks::checkKnown);
        }
        return checks.findings;
    }

    private Stream<Member> members() {
        return Servers.members(view).stream();
    }

    private static List<String> regionsOf(Stream<Member> members) {
        return members.map(member -> Locations.regionOf(member.zone()))
                .distinct()
                .sorted()
                .toList();
    }

    /** A coordinator has no region of its own, so that of the nodes on its host counts. Empty if there is no single one. */
    private String regionOf(Coordinator coordinator) {
        List<String> regions =
                regionsOf(members().filter(member -> member.host().equals(coordinator.host())));
        return regions.size() == 1 ? regions.get(0) : "";
    }

    private void checkKnown(Coordinator coordinator) {
        if (!regionOf(coordinator).isEmpty()) {
            return;
        }
        if (view.coordinators().size() < 3) {
            findings.add(Finding.wrong(
                    "coordinator " + coordinator.id(),
                    "the loss of its region would leave no majority of the coordinators, and so no failover",
                    "run coordinators in three regions"));
        } else {
            findings.add(
                    Finding.note(
                            "coordinator " + coordinator.id(),
                            "its host does not tell its region; check that no region has half of the coordinators or more"));
        }
    }

    private void check(String region) {
        if (region.isEmpty()) {
            findings.add(Finding.wrong(
                    "regions", "some nodes have no region", "restart them with --region"));
            return;
        }
        int blocked = 0;
        int atRisk = 0;
        for (View.AssignedSlots assigned : view.assignedSlots()) {
            List<Disk> voters = assigned.assignment().voters();
            int majority = Majority.of(voters.size());
            List<Disk> outside =
                    voters.stream().filter(voter -> !isIn(voter, region)).toList();
            blocked += outside.stream().filter(view::isUp).count() < majority
                    ? assigned.slots().size()
                    : 0;
            atRisk += voters.size() - outside.size() >= majority
                    ? assigned.slots().size()
                    : 0;
        }
        List<Coordinator> all = view.coordinators();
        long others =
                all.stream().filter(each -> !regionOf(each).equals(region)).count();
        String subject = "region " + region;
        if (blocked > 0) {
            findings.add(Finding.wrong(
                    subject,
                    "its loss would block the writes of " + blocked + " slots"
                            + (atRisk == 0
                                    ? ""
                                    : ", and could lose acknowledged writes of " + atRisk),
                    atRisk == 0 ? "start the nodes that are down; " + SPREAD : SPREAD));
        } else if (others < Majority.of(all.size())) {
            findings.add(Finding.wrong(
                    subject,
                    "its loss would leave no majority of the coordinators, so the writes of its primaries would be blocked",
                    "run coordinators in three regions"));
        } else {
            findings.add(Finding.fine(
                    subject, "its loss would leave every slot a majority of its replicas"));
        }
    }

    private boolean isIn(Disk voter, String region) {
        Member member = view.member(voter.node());
        return member != null && Locations.regionOf(member.zone()).equals(region);
    }
}
