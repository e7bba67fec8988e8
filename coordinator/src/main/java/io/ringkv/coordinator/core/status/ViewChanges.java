package io.ringkv.coordinator.core.status;

import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import java.util.stream.Collectors;

/** Describes a change of the view for the journal. */
public final class ViewChanges {
    private static final int NAMED_MAX = 10;

    private ViewChanges() {}

    /** Returns, for example, {@code "; n2 is UP"}; empty if no member has a new state. */
    public static String newStates(View before, View after) {
        return after.members().stream()
                .filter(member -> {
                    Member old = before.member(member.id());
                    return old == null || old.state() != member.state();
                })
                .map(member -> "; " + member.node() + " is " + member.state())
                .distinct()
                .limit(NAMED_MAX)
                .collect(Collectors.joining());
    }
}
