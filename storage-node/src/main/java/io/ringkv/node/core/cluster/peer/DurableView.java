package io.ringkv.node.core.cluster.peer;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.storage.rows.DurableEffects;
import io.ringkv.node.port.NodeDisk;
import io.ringkv.node.shared.SharedEpoch;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.legacy.OldFormats;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * The view on which this node acts. A view is durable before it is adopted. Adopting it is a promise to reject lower
 * terms, for every slot at once, and the promise survives a crash (rules E3 and E4). After a restart, the node first
 * has to register and to hold a view at least as new as any that it adopted before.
 */
public final class DurableView {
    /** Is notified of each adopted view, in the order of registration. */
    public interface Listener {
        void adopted(long now, View before, View view);
    }

    private final NodeDisk disk;
    private final SharedEpoch epochOfNode;
    private final String savedCluster;
    private final Rules rules;
    private final List<Listener> listeners = new ArrayList<>();
    private final List<View> pendingSaves = new ArrayList<>();
    private View view = View.none();
    private View startupView = View.none();
    private long neededEpoch;
    private long refusedEpoch;
    private boolean registered;

    /** Set while the store must be synced before a view is saved. */
    private @Nullable DurableEffects unsyncedStore;

    /**
     * @param savedCluster the cluster that the disk belonged to when the process started; empty for none
     * @param savedEpoch the epoch of the newest view on the disk at that time
     */
    public DurableView(
            NodeDisk disk,
            SharedEpoch epochOfNode,
            String savedCluster,
            long savedEpoch,
            Rules rules) {
        this.disk = disk;
        this.epochOfNode = epochOfNode;
        this.savedCluster = savedCluster;
        this.neededEpoch = savedEpoch;
        this.rules = rules;
        epochOfNode.raise(savedEpoch);
    }

    public void listen(Listener listener) {
        listeners.add(listener);
    }

    public View view() {
        return view;
    }

    /** Whether operations on several slots of database 0 may commit in one phase. */
    public boolean hasConsistencyGroup() {
        return accepting()
                && (view.group().isOpen() || view.group().exists() && !rules.isEnabled(Rule.S8));
    }

    /** Whether one primary executes all ordered requests of the slot's database: as the consistency group, or as its only slot. */
    public boolean hasOnePrimary(int slot) {
        return slot < Slots.COUNT
                ? hasConsistencyGroup()
                : accepting() && view().format() >= Formats.RUNS;
    }

    public long epoch() {
        return view.epoch();
    }

    /**
     * Keeps the view that was on disk at startup. The node never acts on this view; it is for coordinators that have
     * lost their metadata.
     */
    public void setStartupView(View saved) {
        startupView = saved;
        if (!rules.isEnabled(Rule.E3)) {
            view = saved;
            registered = true;
        }
    }

    /** Returns the newest view that survives a crash of this process. */
    public View durableView() {
        return view.epoch() >= startupView.epoch() ? view : startupView;
    }

    /** Records the epoch in which the coordinator admitted this incarnation. */
    public void registered(long epoch) {
        if (!registered) {
            registered = true;
            neededEpoch = Math.max(neededEpoch, epoch);
        }
    }

    /** Returns false until this incarnation may take part in replication and serve requests (rule E3). */
    public boolean accepting() {
        return registered && view.epoch() > 0 && view.epoch() >= neededEpoch;
    }

    /** Whether no shard of this node has promised a later epoch. Earlier processes cannot have, once this one has registered. */
    public boolean isNewestOfNode() {
        return accepting() && epochOfNode.get() <= view.epoch();
    }

    /** Returns the newest epoch that is adopted or being saved. */
    long newestEpoch() {
        return pendingSaves.isEmpty()
                ? view.epoch()
                : pendingSaves.get(pendingSaves.size() - 1).epoch();
    }

    /**
     * Whether the history of a received view lacks an epoch that this node has seen. Such a view comes from an old copy
     * of a coordinator's disk.
     */
    public boolean isOutdated(View received) {
        return received.gaps().contains(Math.max(newestEpoch(), neededEpoch));
    }

    /** Returns the cluster of this disk; empty before it has joined one. */
    public String clusterId() {
        return view.epoch() > 0 ? view.clusterId() : savedCluster;
    }

    public boolean isForeign(View received) {
        return !clusterId().isEmpty() && !clusterId().equals(received.clusterId());
    }

    /**
     * Saves a received view, to be adopted afterwards. Older views are ignored, and so are views from an old copy of
     * the metadata (rule M4). A view of a format that is too old is never adopted, so the node does not serve in it.
     */
    public void offer(View received) {
        if (isOutdated(received)) {
            refusedEpoch = Math.max(refusedEpoch, received.epoch());
        } else if (received.epoch() > newestEpoch() && !OldFormats.isTooOld(received)) {
            pendingSaves.add(received);
            save(received);
        }
    }

    private void save(View received) {
        if (unsyncedStore == null) {
            disk.saveView(received);
            return;
        }
        unsyncedStore.afterSync(() -> {
            unsyncedStore = received.epoch() == newestEpoch() ? null : unsyncedStore;
            disk.saveView(received);
        });
    }

    /** Whether a view has arrived that is not adopted yet. */
    public boolean isChanging() {
        return !pendingSaves.isEmpty();
    }

    /** Makes the views that arrive from now on wait until all writes so far are on disk. */
    public void syncBeforeNextView(DurableEffects store) {
        unsyncedStore = store;
    }

    public void saved(long now, long epoch) {
        while (!pendingSaves.isEmpty() && pendingSaves.get(0).epoch() <= epoch) {
            View next = pendingSaves.remove(0);
            View before = view;
            epochOfNode.raise(next.epoch());
            view = next;

            for (Listener listener : listeners) {
                listener.adopted(now, before, next);
            }
        }
    }

    /** Whether an epoch that another process has reported is newer than all received views. */
    public boolean needsEpoch(long epoch) {
        return epoch > Math.max(newestEpoch(), refusedEpoch);
    }
}
