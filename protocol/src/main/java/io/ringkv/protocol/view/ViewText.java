package io.ringkv.protocol.view;

import io.ringkv.protocol.legacy.OldFormats;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Parses the lines of a view, or of a change to a view. */
final class ViewText {
    private final List<Coordinator> coordinators = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();
    private final List<View.AssignedSlots> assignedSlots = new ArrayList<>();
    private final List<String> removedMembers = new ArrayList<>();
    private SlotSet unassigned = SlotSet.NONE;
    private EpochGaps gaps = EpochGaps.NONE;
    private String[] cluster = {};
    private ConsistencyGroup group = ConsistencyGroup.NONE;
    private boolean isChange;
    private long baseEpoch;

    /** Throws IllegalArgumentException if the bytes are neither a view nor a change. */
    ViewText(byte[] bytes) {
        for (String line : new String(bytes, StandardCharsets.UTF_8).split("\n", -1)) {
            if (!line.isEmpty()) {
                read(line);
            }
        }
        if (cluster.length == 0) {
            throw new IllegalArgumentException("a view has no line that names its cluster");
        }
    }

    private void read(String line) {
        if (line.startsWith(ViewLines.DATABASE_SLOTS_PREFIX)) {
            read(line.substring(line.indexOf("slots")));
            return;
        }
        if (line.startsWith(ViewLines.GROUP_PREFIX)) {
            String[] fields = ViewLines.fields(line, 5);
            group = new ConsistencyGroup(Long.parseLong(fields[3]), fields[4].equals("open"));
            return;
        }
        switch (line.substring(0, Math.max(0, line.indexOf(' ')))) {
            case "change" -> {
                isChange = true;
                baseEpoch = Long.parseLong(ViewLines.fields(line, 2)[1]);
            }
            case "cluster" -> cluster = ViewLines.fields(line, 6);
            case "gaps" -> gaps = EpochGaps.parse(ViewLines.fields(line, 2)[1]);
            case "coordinator" ->
                coordinators.add(ViewLines.coordinator(ViewLines.fields(line, 4)));
            case "member" -> members.add(ViewLines.member(ViewLines.fields(line, 11)));
            case "gone" -> removedMembers.add(ViewLines.fields(line, 2)[1]);
            case "slots" -> {
                String[] fields = ViewLines.fields(line, 8);
                assignedSlots.add(new View.AssignedSlots(
                        ViewLines.assignment(fields), SlotSet.parse(fields[1])));
            }
            case "unassigned" -> unassigned = SlotSet.parse(ViewLines.fields(line, 2)[1]);
            default -> throw new IllegalArgumentException("not a line of a view: " + line);
        }
    }

    View toFullView() {
        if (isChange) {
            throw new IllegalArgumentException(
                    "a change of the view of epoch " + baseEpoch + ", where a full view is needed");
        }
        return view(members, Assignments.of(assignedSlots));
    }

    View applyTo(View before) {
        boolean isOtherCluster = !before.clusterId().isEmpty()
                && !before.clusterId().equals(ViewLines.text(cluster[1]));
        if (!isChange || baseEpoch != before.epoch() || isOtherCluster) {
            throw new IllegalArgumentException(
                    "not a change of the view of epoch " + before.epoch());
        }
        return view(membersAfter(before), before.assignments().after(assignedSlots, unassigned));
    }

    private List<Member> membersAfter(View before) {
        Map<String, Member> known = new TreeMap<>();
        before.members().forEach(member -> known.put(member.id(), member));
        members.forEach(member -> known.put(member.id(), member));
        removedMembers.forEach(known::remove);
        return List.copyOf(known.values());
    }

    private View view(List<Member> allMembers, Assignments assignments) {
        return new View(
                ViewLines.text(cluster[1]),
                ViewLines.text(cluster[2]),
                Long.parseLong(cluster[3]),
                Integer.parseInt(cluster[4]),
                Integer.parseInt(cluster[5]),
                allMembers,
                assignments,
                gaps,
                coordinators,
                cluster.length > 6 ? Integer.parseInt(cluster[6]) : OldFormats.FIRST,
                cluster.length > 7
                        ? Stream.of(cluster[7].split(",", -1))
                                .map(Sentinel::parse)
                                .toList()
                        : List.of(),
                group);
    }
}
