package io.ringkv.node.core.service.index;

import io.ringkv.hashing.Slots;
import io.ringkv.model.index.IndexDefinition;
import io.ringkv.model.index.Indexes;
import io.ringkv.model.record.PageKeys;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.execution.serving.WritePauses;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.search.index.IndexStore;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The search indexes of this shard, one for each definition. Without any, a write costs one more comparison. */
public final class LocalIndexes implements StatsSource {
    private static final int STEPS_PER_TURN = 4;

    private final String self;
    private final IndexContext context;
    private final DurableView views;
    private final WritePauses pauses;
    private final Map<Long, LocalIndex> byRevision = new TreeMap<>();
    private final Set<LocalIndex> withWork = new LinkedHashSet<>();
    private final Set<LocalIndex> lagging = new LinkedHashSet<>();
    private List<LocalIndex> all = List.of();

    public LocalIndexes(
            NodeConfig config,
            NodePorts ports,
            StoredDocuments documents,
            DurableView views,
            ClusterClock clock,
            WritePauses pauses) {
        this.self = config.id();
        this.context = new IndexContext(ports, documents, clock);
        this.views = views;
        this.pauses = pauses;
    }

    public @Nullable LocalIndex find(long revision) {
        return byRevision.get(revision);
    }

    /** Whether the index with this id exists, in any revision. */
    public boolean has(long id) {
        return all.stream().anyMatch(index -> index.definition().id() == id);
    }

    /** Returns the slots of database 0 whose primary this shard is in its view. */
    public SlotSet ownSlots() {
        return context.ownSlots;
    }

    public void use(Indexes definitions) {
        if (definitions.isEmpty() && all.isEmpty()) {
            return;
        }
        Map<Long, IndexDefinition> added = new TreeMap<>();
        definitions.all().forEach(definition -> added.put(definition.revision(), definition));
        for (LocalIndex index : all) {
            long revision = index.definition().revision();
            if (added.remove(revision) == null) {
                byRevision.remove(revision);
                index.drop();
            }
        }
        long checkpoint =
                added.isEmpty() ? IndexStore.NO_CHECKPOINT : context.documents.checkpoint();
        added.forEach((revision, definition) -> byRevision.put(
                revision, new LocalIndex(definition, context, checkpoint, withWork::add)));
        all = List.copyOf(byRevision.values());
        context.documents.rows().watchKeys(all.isEmpty() ? null : this::changed);
        context.documents.slots().watchFlushMarks(this::flushed);
        viewAdopted();
    }

    private void changed(Key key) {
        if (key.slot() >= Slots.COUNT || PageKeys.isReserved(key.bytes())) {
            return;
        }
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).schema().covers(key.bytes())) {
                all.get(i).changed(key);
            }
        }
    }

    private void flushed(int slot) {
        if (slot < Slots.COUNT) {
            all.forEach(index -> index.flushed(slot));
        }
    }

    public void viewAdopted() {
        if (all.isEmpty()) {
            return;
        }
        SlotSet own = Primaries.slotsByPrimary(views.view(), SlotSet.HASH_SLOTS)
                .getOrDefault(self, SlotSet.NONE);
        if (!own.equals(context.ownSlots)) {
            context.ownSlots = own;
            all.forEach(LocalIndex::ownSlotsChanged);
        }
    }

    public void diskHasRoom(boolean hasRoom) {
        context.diskHasRoom(hasRoom);
        withWork.addAll(all);
    }

    private boolean mustWait(Operation write) {
        return write.slot() < Slots.COUNT
                && write.action().keys().stream()
                        .anyMatch(key -> lagging.stream()
                                .anyMatch(index -> index.schema().covers(key)));
    }

    public boolean hasPendingWork() {
        return !withWork.isEmpty() && context.mayReadSources();
    }

    /** The indexes take turns. */
    public void beginTurnEnd(long now) {
        for (int steps = Math.min(STEPS_PER_TURN, withWork.size());
                steps > 0 && hasPendingWork();
                steps--) {
            LocalIndex index = withWork.iterator().next();
            withWork.remove(index);
            if (index.step(now)) {
                withWork.add(index);
            }
            throttle(now, index);
        }
    }

    private void throttle(long now, LocalIndex index) {
        boolean wasLagging = lagging.contains(index);
        if (index.isLagging(now, wasLagging) == wasLagging) {
            return;
        }
        if (!lagging.remove(index)) {
            lagging.add(index);
        }
        pauses.throttle(lagging.isEmpty() ? null : this::mustWait);
    }

    public void tick(long now) {
        if (all.isEmpty()) {
            return;
        }
        List.copyOf(lagging).forEach(index -> throttle(now, index));
        List<LocalIndex> due =
                all.stream().filter(index -> index.isCommitDue(now)).toList();
        long checkpoint = due.isEmpty() ? IndexStore.NO_CHECKPOINT : context.documents.checkpoint();
        due.forEach(index -> index.commit(now, checkpoint));
        all.forEach(index -> index.tick(now));
    }

    /** Commits and closes all indexes, once the rows no longer change. */
    public void shutDown(long now) {
        long checkpoint = all.isEmpty() ? IndexStore.NO_CHECKPOINT : context.documents.checkpoint();
        all.forEach(index -> index.shutDown(now, checkpoint));
    }

    @Override
    public Reply addStats(Reply stats) {
        return stats.withItem(StatsSource.count("search-indexes", all.size()))
                .withItem(StatsSource.count(
                        "search-building",
                        all.stream().filter(LocalIndex::isBuilding).count()))
                .withItem(StatsSource.count(
                        "search-awaiting-disk",
                        all.stream().filter(LocalIndex::awaitsDiskSpace).count()))
                .withItem(StatsSource.count(
                        "search-backlog",
                        all.stream().mapToLong(LocalIndex::backlog).sum()))
                .withItem(StatsSource.count("search-indexed", context.indexed))
                .withItem(StatsSource.count("search-rebuilds", context.rebuilds))
                .withItem(StatsSource.count(
                        "search-disk-bytes",
                        all.stream().mapToLong(LocalIndex::diskBytes).sum()));
    }
}
