package io.ringkv.protocol.view;

import java.nio.charset.StandardCharsets;

/**
 * The text form of a view, and of a change (delta) to a view. {@code GET_VIEW} sends a view and nodes keep it on disk;
 * subscribers get changes. The text has one line each for the cluster, its epoch gaps, a coordinator, a member, and a
 * set of slots with the same assignment. It is readable in telnet, and takes a few kilobytes for a small cluster. A
 * change starts with {@code change EPOCH}, the epoch of its base view. Then follow the cluster, its gaps, all
 * coordinators, and the lines that are new.
 */
public final class ViewCodec {
    private ViewCodec() {}

    /** Returns the same array each time; callers must not change it. */
    public static byte[] encode(View view) {
        byte[] cached = view.encoded();
        if (cached == null) {
            cached = text(view);
            view.encoded(cached);
        }
        return cached;
    }

    private static byte[] text(View view) {
        StringBuilder text = new StringBuilder(4096);
        ViewLines.appendCluster(text, view);
        for (Member member : view.members()) {
            ViewLines.appendMember(text, member);
        }
        view.assignedSlots()
                .forEach(assigned ->
                        ViewLines.appendSlots(text, assigned.assignment(), assigned.slots()));
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Throws IllegalArgumentException if the bytes are not a complete view. */
    public static View decode(byte[] bytes) {
        return new ViewText(bytes).toFullView();
    }

    /** Returns the differences between a view and an earlier one of the same cluster. */
    public static byte[] encodeChange(View before, View view) {
        StringBuilder text = new StringBuilder();
        text.append("change ").append(before.epoch()).append('\n');
        ViewLines.appendCluster(text, view);
        for (Member member : view.members()) {
            if (!member.equals(before.member(member.id()))) {
                ViewLines.appendMember(text, member);
            }
        }
        for (Member member : before.members()) {
            if (view.member(member.id()) == null) {
                text.append("gone ").append(member.id()).append('\n');
            }
        }
        appendChangedSlots(text, view, view.changedSince(before));
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void appendChangedSlots(StringBuilder text, View view, SlotSet changed) {
        SlotSet rest = changed;
        for (View.AssignedSlots assigned : view.assignedSlots()) {
            if (assigned.slots().intersects(changed)) {
                SlotSet changedSlots = assigned.slots().intersection(changed);
                ViewLines.appendSlots(text, assigned.assignment(), changedSlots);
                rest = rest.without(changedSlots);
            }
        }
        if (!rest.isEmpty()) {
            text.append("unassigned ").append(rest).append('\n');
        }
    }

    /** Throws IllegalArgumentException if the bytes are not a change to exactly this view. */
    public static View decodeChange(View before, byte[] change) {
        return new ViewText(change).applyTo(before);
    }
}
