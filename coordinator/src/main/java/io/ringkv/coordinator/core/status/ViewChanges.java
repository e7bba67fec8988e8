package io.ringkv.coordinator.core.status;

import io.ringkv.coordinator.core.metadata.LogEntry;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.hashing.Shards;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes a change of the view to operators, for the log and the console. */
public final class ViewChanges {
    private static final int NAMED_MAX = 10;

    private final View before;
    private final View after;
    private final Set<String> phrases = new LinkedHashSet<>();
    private final Map<String, Integer> slotsByAction = new LinkedHashMap<>();

    private ViewChanges(View before, View after) {
        this.before = before;
        this.after = after;
    }

    /** Returns, for example, {@code "n2 is DOWN; failover of 5251 slots"}. */
    public static String describe(LogEntry entry, View before, View after) {
        ViewChanges changes = new ViewChanges(before, after);
        entry.records().forEach(changes::add);
        Stream<String> actions = changes.slotsByAction.entrySet().stream()
                .map(action -> action.getKey() + " " + action.getValue()
                        + (action.getValue() == 1 ? " slot" : " slots"));
        return Stream.concat(changes.phrases.stream().limit(NAMED_MAX), actions)
                .collect(Collectors.joining("; "));
    }

    private void add(MetadataRecord record) {
        if (record instanceof MetadataRecord.PrimariesChanged changed) {
            changed.newPrimaries().forEach(each -> count(kindOfNewTerm(each), each.slots()));
        } else if (record instanceof MetadataRecord.SlotsAssigned assigned) {
            assigned.groups().forEach(each -> count("new replica sets for", each.slots()));
        } else if (record instanceof MetadataRecord.MoveBegun move) {
            count("started moving", move.slots());
        } else {
            phrases.add(phrase(record));
        }
    }

    private void count(String action, SlotSet slots) {
        slotsByAction.merge(action, slots.size(), Integer::sum);
    }

    private String kindOfNewTerm(MetadataRecord.PrimariesChanged.NewPrimary change) {
        Member old = change.slots().isEmpty()
                ? null
                : before.primaryOf(change.slots().first());
        if (old == null || old.id().equals(change.node())) {
            return "new term for";
        }
        Member current = after.member(old.id());
        boolean isAlive =
                current != null && current.isUp() && current.incarnation() == old.incarnation();
        return isAlive ? "new primaries for" : "failover of";
    }

    private String registration(Member member) {
        Member old = before.member(member.id());
        if (old == null || old.state() != member.state()) {
            return member.node() + " is " + member.state();
        }
        return old.incarnation() == member.incarnation()
                ? "node settings updated"
                : member.node() + " has restarted";
    }

    private String phrase(MetadataRecord record) {
        if (record instanceof MetadataRecord.MemberRegistered registered) {
            return registration(registered.member());
        }
        if (record instanceof MetadataRecord.MemberStateChanged changed) {
            return Shards.nodeOf(changed.id()) + " is " + changed.state();
        }
        if (record instanceof MetadataRecord.SuspectStoreChanged store) {
            return "the store of " + store.id()
                    + (store.suspect() ? " may have lost writes" : " is in sync");
        }
        if (record instanceof MetadataRecord.FormatRaised raised) {
            return "data format " + raised.format() + " enabled";
        }
        if (record instanceof MetadataRecord.SentinelsChanged changed
                && !changed.sentinels().isEmpty()) {
            return "Sentinel clients use " + changed.sentinels().get(0).node();
        }
        if (record instanceof MetadataRecord.TargetSet) {
            return "rebalancing plan updated";
        }
        // The names of the others say enough, such as "cluster created".
        return record.getClass()
                .getSimpleName()
                .replaceAll("\\B(?=[A-Z])", " ")
                .toLowerCase(Locale.ROOT);
    }
}
