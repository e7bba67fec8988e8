package io.ringkv.node.core;

import io.ringkv.hashing.Ring;
import io.ringkv.hashing.RingMember;
import io.ringkv.hashing.RingSettings;
import io.ringkv.model.cluster.StartPhase;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.cluster.coordinator.HeartbeatContent;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.execution.serving.RequestPath;
import io.ringkv.node.core.replication.primary.Follower;
import io.ringkv.node.core.replication.primary.GroupRole;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.replication.replica.GroupReplica;
import io.ringkv.node.core.replication.replica.SuspectSlots;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.LaggingSlots;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.core.storage.slot.SlotTotals;
import io.ringkv.node.core.storage.slot.StoreCapacity;
import io.ringkv.node.port.NodeDisk;
import io.ringkv.node.port.Percentiles;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import java.util.ArrayList;
import java.util.List;

/** Describes this node: its counters, its replica of one key, and its health for heartbeats. */
final class NodeInfo {
    private final NodeConfig config;
    private final SlotTable slots;
    private final SlotTotals totals;
    private final GroupReplica group;
    private final RoleTable roles;
    private final Rows rows;
    private final StoreCapacity capacity;
    private final DurableView views;
    private final RequestPath requests;
    private final SuspectSlots suspectSlots;
    private final LaggingSlots laggingSlots;
    private final NodeDisk disk;
    private final List<StatsSource> statsSources;

    /** @param statsSources add their counters to {@code STATS}, in this order */
    NodeInfo(
            NodeConfig config,
            LocalSlots storage,
            GroupReplica group,
            DurableView views,
            RequestPath requests,
            SuspectSlots suspectSlots,
            NodeDisk disk,
            List<StatsSource> statsSources) {
        this.capacity = storage.capacity();
        this.rows = storage.rows();
        this.roles = storage.roles();
        this.totals = storage.totals();
        this.slots = storage.slots();
        this.config = config;
        this.group = group;
        this.views = views;
        this.requests = requests;
        this.suspectSlots = suspectSlots;
        this.laggingSlots = new LaggingSlots(config.disk(), slots);
        this.disk = disk;
        this.statsSources = statsSources;
    }

    /** {@code STATS} and {@code INFO}. */
    Reply stats() {
        SlotTotals.Stored stored = totals.stored();
        SlotSet held = laggingSlots.held(views.view());
        int heldInDatabase0 = held.intersection(SlotSet.HASH_SLOTS).size();
        Reply stats = Reply.ok()
                .with("node", config.node())
                .with("phase", phase().name())
                .withItem(Item.of("node", config.node()))
                .withItem(StatsSource.count("epoch", views.epoch()))
                .withItem(StatsSource.count("keys", stored.keys()))
                .withItem(StatsSource.count("keys-primary", stored.primaryKeys()))
                .withItem(StatsSource.count("flushed-keys", stored.flushedKeys()))
                .withItem(StatsSource.count("pages", stored.pages()))
                .withItem(StatsSource.count("page-deltas", rows.deltasWritten()))
                .withItem(StatsSource.count("tombstones", stored.tombstones()))
                .withItem(StatsSource.count("bytes-on-disk", rows.bytesOnDisk()))
                .withItem(StatsSource.count("index-bytes", rows.indexBytes()))
                .withItem(StatsSource.count("slots-held", heldInDatabase0))
                .withItem(StatsSource.count("databases-held", held.size() - heldInDatabase0));
        // Adding an item to a reply copies the earlier ones.
        List<Item> items = new ArrayList<>(stats.items());
        for (StatsSource part : statsSources) {
            items.addAll(part.addStats(Reply.ok()).items());
        }
        Percentiles fsync = disk.latency();
        items.add(StatsSource.count("fsyncs", fsync.count()));
        items.add(StatsSource.count("fsync-p50-us", fsync.p50Micros()));
        items.add(StatsSource.count("fsync-p99-us", fsync.p99Micros()));
        items.add(StatsSource.count("fsync-max-us", fsync.maxMicros()));
        return stats.withItems(items);
    }

    /** A node that lags for lack of space is ready, because deletes must reach it. */
    private StartPhase phase() {
        SlotSet ofGroup =
                requests.writes.admission.full() ? SlotSet.NONE : group.laggingSlots(config.disk());
        return StartPhase.of(
                views.view(),
                config.disk(),
                config.incarnation(),
                laggingSlots.in(views.view()).union(ofGroup));
    }

    /**
     * {@code EXPLAIN key} on a node: this replica's version of the key, and the walk over the ring that places its
     * slot.
     */
    Reply explain(Request request) {
        int number = request.slot();
        Slot slot = slots.get(number);
        PrimaryRole role = roles.of(number);
        Row row = rows.find(new Key(number, request.key()));
        Assignment assignment = views.view().assignment(number);
        String version = row == null
                ? "none"
                : row.version() + (row.isTombstone() || row.isFlushed() ? " (deleted)" : "");
        return Reply.ok()
                .withItems(walk(number))
                .with("node", config.node())
                .with("slot", number)
                .with(
                        "role",
                        role == null
                                ? "replica"
                                : "primary-"
                                        + role.phase().name().toLowerCase(java.util.Locale.ROOT))
                .with("term", assignment == null ? 0 : assignment.term())
                .with("synced-term", slot.syncedTerm())
                .with("position", slot.position())
                .with("digest", Long.toHexString(slot.digest()))
                .with("v", version);
    }

    /** Walks the ring of the view's members as a coordinator does. */
    private List<Item> walk(int slot) {
        View view = views.view();
        if (view.members().isEmpty()) {
            return List.of();
        }
        List<RingMember> members = view.members().stream()
                .map(member -> new RingMember(member.id(), member.weight(), member.zone()))
                .toList();
        RingSettings settings = new RingSettings(
                view.replicas(), view.virtualNodes(), RingSettings.DEFAULT.loadBound());
        List<Item> items = new ArrayList<>();
        for (Ring.VirtualNode step : Ring.of(members, settings).walk(slot)) {
            items.add(Item.of("WALK", step.node())
                    .with("token", Long.toHexString(step.token()))
                    .with("virtual", step.index()));
        }
        return items;
    }

    /** The state of a slot on this node, and of its followers where this node is the primary; for traces. */
    String describe(int slot) {
        Slot here = slots.get(slot);
        StringBuilder text = new StringBuilder(here.report().toString());
        PrimaryRole role = roles.of(slot);
        if (role != null) {
            text.append(" primary ")
                    .append(role.phase())
                    .append(" last ")
                    .append(role.lastSequence());
            for (Follower follower : role.followers()) {
                text.append("; ").append(follower.voter()).append(' ').append(follower.state());
                text.append(follower.reachable() ? "" : " unreachable");
            }
        }
        return text.toString();
    }

    HeartbeatContent.Health health() {
        GroupRole ownGroup = roles.group();
        return new HeartbeatContent.Health(
                requests.writes.committer.count(),
                suspectSlots.storeState(),
                requests.writes.admission.full(),
                ownGroup != null && ownGroup.awaitsReplica(),
                laggingSlots
                        .includingRefused(views.view())
                        .union(group.laggingSlots(config.disk())),
                requests.load.lastSecond(),
                capacity.estimate());
    }
}
