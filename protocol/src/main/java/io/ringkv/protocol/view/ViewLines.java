package io.ringkv.protocol.view;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Writes and reads the individual lines in the text form of a view, or of a change to a view. */
final class ViewLines {
    /**
     * The prefix of a line with the slots of databases 1–15, in saved views as on the wire.
     */
    static final String DATABASE_SLOTS_PREFIX = "unassigned - slots ";

    /** Released readers skip the line of the consistency group in the same way. */
    static final String GROUP_PREFIX = "unassigned - group ";

    private static final String EMPTY_FIELD = "-";

    private ViewLines() {}

    static void appendCluster(StringBuilder text, View view) {
        text.append("cluster ")
                .append(word(view.clusterId()))
                .append(' ')
                .append(word(view.clusterName()));
        text.append(' ').append(view.epoch()).append(' ').append(view.replicas());
        text.append(' ').append(view.virtualNodes());
        text.append(' ').append(view.format());
        // Released clients ignore further words, but would reject a new kind of line.
        if (!view.sentinels().isEmpty()) {
            text.append(view.sentinels().stream()
                    .map(Sentinel::toString)
                    .collect(Collectors.joining(",", " ", "")));
        }
        text.append('\n');
        if (view.group().exists()) {
            text.append(GROUP_PREFIX)
                    .append(view.group().since())
                    .append(view.group().isOpen() ? " open\n" : " closed\n");
        }
        if (!view.gaps().isEmpty()) {
            text.append("gaps ").append(view.gaps()).append('\n');
        }
        for (Coordinator c : view.coordinators()) {
            text.append("coordinator ").append(c.id()).append(' ').append(c.host());
            text.append(' ').append(c.port()).append('\n');
        }
    }

    static void appendMember(StringBuilder text, Member m) {
        text.append("member ").append(m.id()).append(' ').append(m.dataId()).append(' ');
        text.append(m.incarnation())
                .append(' ')
                .append(m.host())
                .append(' ')
                .append(m.port())
                .append(' ');
        text.append(word(m.zone()))
                .append(' ')
                .append(m.weight())
                .append(' ')
                .append(m.state())
                .append(' ');
        text.append(m.lostEpoch()).append(' ').append(m.suspect() ? "doubtful" : "whole");
        text.append(m.clusterPort() == 0 ? "" : " " + m.clusterPort()).append('\n');
    }

    static void appendSlots(StringBuilder text, Assignment a, SlotSet slots) {
        SlotSet hashed = slots.intersection(SlotSet.HASH_SLOTS);
        if (!hashed.isEmpty()) {
            appendSlots(text, "slots ", a, hashed);
        }
        SlotSet databases = slots.without(SlotSet.HASH_SLOTS);
        if (!databases.isEmpty()) {
            appendSlots(text, DATABASE_SLOTS_PREFIX, a, databases);
        }
    }

    private static void appendSlots(
            StringBuilder text, String prefix, Assignment a, SlotSet slots) {
        text.append(prefix)
                .append(slots)
                .append(' ')
                .append(a.term())
                .append(' ')
                .append(a.primary());
        text.append(' ')
                .append(a.primaryIncarnation())
                .append(' ')
                .append(formatVoters(a.voters()));
        text.append(' ').append(formatVoters(a.next()));
        text.append(' ').append(a.forced() ? "forced" : "sure");
        for (TermReplicaSet prior : a.priorReplicaSets()) {
            text.append(' ').append(prior);
        }
        text.append('\n');
    }

    static Coordinator coordinator(String[] f) {
        return new Coordinator(f[1], f[2], Integer.parseInt(f[3]));
    }

    static Member member(String[] f) {
        return new Member(
                f[1],
                f[2],
                Long.parseLong(f[3]),
                f[4],
                Integer.parseInt(f[5]),
                text(f[6]),
                Integer.parseInt(f[7]),
                MemberState.valueOf(f[8]),
                Long.parseLong(f[9]),
                parseChoice("doubtful", "whole", f[10]),
                f.length > 11 ? Integer.parseInt(f[11]) : 0);
    }

    static Assignment assignment(String[] f) {
        List<TermReplicaSet> prior = new ArrayList<>();
        for (int i = 8; i < f.length; i++) {
            prior.add(TermReplicaSet.parse(f[i]));
        }
        return new Assignment(
                Long.parseLong(f[2]),
                f[3],
                Long.parseLong(f[4]),
                voters(f[5]),
                voters(f[6]),
                parseChoice("forced", "sure", f[7]),
                prior);
    }

    /** Whether the word is the first of the two choices. Throws for any other word, such as a truncated one. */
    private static boolean parseChoice(String first, String second, String word) {
        if (!word.equals(first) && !word.equals(second)) {
            throw new IllegalArgumentException(
                    "not a word of a view: " + word + "; expected " + first + " or " + second);
        }
        return word.equals(first);
    }

    static String[] fields(String line, int atLeast) {
        String[] fields = line.split(" ", -1);
        if (fields.length < atLeast) {
            throw new IllegalArgumentException("a line of a view is truncated: " + line);
        }
        return fields;
    }

    private static List<Disk> voters(String text) {
        List<Disk> voters = new ArrayList<>();
        if (!text.equals(EMPTY_FIELD)) {
            for (String voter : text.split(",", -1)) {
                voters.add(Disk.parse(voter));
            }
        }
        return voters;
    }

    private static String formatVoters(List<Disk> voters) {
        if (voters.isEmpty()) {
            return EMPTY_FIELD;
        }
        StringBuilder text = new StringBuilder();
        for (Disk voter : voters) {
            text.append(text.length() == 0 ? "" : ",").append(voter);
        }
        return text.toString();
    }

    private static String word(String text) {
        return text.isEmpty() ? EMPTY_FIELD : text;
    }

    static String text(String word) {
        return word.equals(EMPTY_FIELD) ? "" : word;
    }
}
