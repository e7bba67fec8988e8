package io.ringkv.coordinator.core.group;

import io.ringkv.coordinator.core.connection.Inquirer;
import io.ringkv.coordinator.core.legacy.FullStopUpgrade;
import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.actor.Network;
import io.ringkv.model.legacy.ImpliedRules;
import io.ringkv.model.settings.CrossSlot;
import io.ringkv.model.settings.Setting;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Raises the format version of the cluster once every member supports a newer one. Nodes report theirs with each
 * heartbeat. Other coordinators are queried one after the other, because they must be able to read the log as well.
 */
public final class FormatUpgrade extends Inquirer {
    private static final long QUERY_INTERVAL_NANOS = 2_000_000_000L;

    private final Metadata metadata;
    private final NodeStates nodeStates;
    private final FullStopUpgrade fullStop;
    private final Supplier<String> self;
    private final CrossSlot ownCrossSlot;

    /** The option {@code --cross-slot} of each other coordinator that supports the newest format. */
    private final Map<String, CrossSlot> coordinators = new TreeMap<>();

    private String queriedId = "";
    private long nextQueryAt;

    /**
     * @param self returns the id of this coordinator
     * @param ownCrossSlot its option {@code --cross-slot}
     */
    public FormatUpgrade(
            Network network,
            Metadata metadata,
            NodeStates nodeStates,
            FullStopUpgrade fullStop,
            Supplier<String> self,
            CrossSlot ownCrossSlot) {
        super(network);
        this.ownCrossSlot = ownCrossSlot;
        this.metadata = metadata;
        this.nodeStates = nodeStates;
        this.fullStop = fullStop;
        this.self = self;
    }

    public void becameLeader() {
        coordinators.clear();
    }

    /** Queries the next coordinator, while the cluster could use a newer format. */
    public void tickAsLeader(long now) {
        if (!isPending() || now < nextQueryAt || isInquiring()) {
            return;
        }
        // They take turns, so that one which is down hides no other.
        List<Coordinator> unknown = unknownCoordinators();
        if (!unknown.isEmpty()) {
            Coordinator other = unknown.stream()
                    .filter(each -> each.id().compareTo(queriedId) > 0)
                    .findFirst()
                    .orElse(unknown.get(0));
            nextQueryAt = now + QUERY_INTERVAL_NANOS;
            queriedId = other.id();
            // The reply to a client's HELLO has the format, and needs no login.
            inquire(
                    network.connect(other.host(), other.port()),
                    nextQueryAt,
                    List.of(Request.builder(Verb.HELLO).argument("1").build()),
                    reply -> onHelloReply(now, reply));
        }
    }

    private List<Coordinator> unknownCoordinators() {
        return metadata.view().coordinators().stream()
                .filter(other ->
                        !other.id().equals(self.get()) && !coordinators.containsKey(other.id()))
                .toList();
    }

    private boolean isPending() {
        return metadata.created() && metadata.view().format() < Formats.CURRENT;
    }

    /** Returns the records that raise the format, or none. */
    public List<MetadataRecord> upgradeRecords(long now) {
        boolean isDue = fullStop.isPending()
                ? fullStop.mayRaise(now, unknownCoordinators().isEmpty())
                : isPending() && metadata.view().formed() && outdatedMembers().isEmpty();
        if (!isDue) {
            return List.of();
        }
        List<MetadataRecord> records = new ArrayList<>();
        records.add(new MetadataRecord.FormatRaised(Formats.CURRENT));
        Catalog catalog = metadata.catalog();
        Catalog raised = ImpliedRules.raised(
                catalog.with(catalog.settings().orElse(Setting.CROSS_SLOT, crossSlot())));
        if (raised.version() != catalog.version()) {
            records.add(new MetadataRecord.CatalogChanged(raised));
        }
        return records;
    }

    /** Any coordinator may lead at that moment, so the option of one is enough. */
    private CrossSlot crossSlot() {
        return coordinators.containsValue(CrossSlot.RELAXED) ? CrossSlot.RELAXED : ownCrossSlot;
    }

    /** Returns the members that are not known to support the newest format. */
    public List<String> outdatedMembers() {
        List<String> outdatedMembers = new ArrayList<>();
        for (Member member : metadata.view().members()) {
            NodeStates.Node node = nodeStates.of(member.id());
            boolean supportsNewest =
                    node.isRegistered(member.incarnation()) && node.format >= Formats.CURRENT;
            if (member.state() != MemberState.REMOVED && !supportsNewest) {
                outdatedMembers.add(member.id());
            }
        }
        unknownCoordinators().forEach(other -> outdatedMembers.add(other.id()));
        return outdatedMembers;
    }

    /** Adds a note to the status while members of several versions run. */
    public Reply addedTo(Reply status) {
        boolean isUpgradePending = isPending() && metadata.view().formed();
        List<String> outdatedMembers = isUpgradePending ? outdatedMembers() : List.of();
        return outdatedMembers.isEmpty()
                ? status
                : status.withItem(Item.of("NOTE")
                        .withText("new features are unavailable until every member runs"
                                + " this version; not known to be upgraded: "
                                + String.join(", ", outdatedMembers)));
    }

    private void onHelloReply(long queriedAt, @Nullable Reply reply) {
        if (reply != null && reply.isOk()) {
            long format = reply.longField("format", 0);
            fullStop.onCoordinatorFormat(queriedAt, queriedId, format);
            if (format >= Formats.CURRENT) {
                coordinators.put(
                        queriedId, CrossSlot.reportedAs(reply.field("default-cross-slot")));
                nextQueryAt = 0;
            }
        }
    }
}
