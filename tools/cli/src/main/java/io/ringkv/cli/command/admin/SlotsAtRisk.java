package io.ringkv.cli.command.admin;

import io.ringkv.cli.command.output.Report;
import io.ringkv.cli.command.output.Sizes;
import io.ringkv.protocol.Reply;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The slots that may lose writes when a node is removed by force, grouped by the nodes that still hold their data.
 *
 * @param bytes the approximate size of their data; 0 if unknown
 * @param blockedSlots the number of slots that are blocked by other down nodes, with or without the removal
 */
record SlotsAtRisk(long slots, long bytes, long blockedSlots, long epoch, List<Group> groups) {
    private static final int SHOWN_MAX = 60;

    /** @param survivors the nodes that still have data, comma-separated; {@code -} for none */
    record Group(String survivors, String slots) {
        private String text() {
            String shownSlots = slots.length() > SHOWN_MAX
                    ? slots.substring(0, slots.lastIndexOf(',', SHOWN_MAX)) + ",..."
                    : slots;
            return survivors.equals("-")
                    ? "no data is left: " + shownSlots
                    : "the data of " + survivors + " is left: " + shownSlots;
        }
    }

    static SlotsAtRisk of(Reply reply) {
        byte[] block = reply.block();
        List<Group> groups = new ArrayList<>();
        if (block != null) {
            new String(block, StandardCharsets.US_ASCII).lines().forEach(line -> {
                String[] words = line.split(" ", 2);
                groups.add(new Group(words[0], words[1]));
            });
        }
        return new SlotsAtRisk(
                reply.longField("at-risk", 0),
                reply.longField("at-risk-bytes", 0),
                reply.longField("waiting", 0),
                reply.longField("read", 0),
                List.copyOf(groups));
    }

    boolean isNone() {
        return slots == 0;
    }

    /** Whether both have the same slots with the same remaining data, whatever else has changed. */
    boolean isSameAs(SlotsAtRisk other) {
        return slots == other.slots && groups.equals(other.groups);
    }

    /** Returns the warning that is shown before the confirmation. */
    String warning(String node) {
        StringBuilder text = new StringBuilder(node + " and its disk are permanently abandoned. "
                + slots + " slots" + sizeText()
                + " have lost a majority of their stores, and with it every write that only the "
                + "lost stores had:\n");
        groups.forEach(group -> text.append("  ").append(group.text()).append('\n'));
        return text.append("These slots continue with the remaining data. The node's process must "
                        + "have exited: with one replica, or if its machine is only paused, it may serve requests "
                        + "briefly when it resumes")
                .toString();
    }

    private String sizeText() {
        return bytes == 0 ? "" : " with about " + Sizes.text(bytes);
    }

    /** Adds the slots to a report, as fields and as text. */
    void addedTo(Report report) {
        report.field("at-risk", slots).field("at-risk-bytes", bytes).field("waiting", blockedSlots);
        groups.forEach(group -> report.field("left-" + group.survivors, group.slots));
        report.footer(
                slots == 0
                        ? "no slot loses its majority, so nothing that was acknowledged is lost"
                        : slots + " slots" + sizeText()
                                + " may lose writes; --output json names them all");
        groups.forEach(group -> report.footer("  " + group.text()));
        if (blockedSlots > 0) {
            report.footer(blocked(blockedSlots) + ", which may lose writes that only those had");
        }
    }

    /** Describes the slots that are blocked by nodes other than the removed one. */
    static String blocked(long slots) {
        return slots + " slots are blocked until other nodes that are down come back, or are "
                + "removed by force as well";
    }
}
